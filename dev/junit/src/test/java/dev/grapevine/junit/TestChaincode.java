package dev.grapevine.junit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.hyperledger.fabric.shim.Chaincode;
import org.hyperledger.fabric.shim.ChaincodeBase;
import org.hyperledger.fabric.shim.ChaincodeStub;
import org.hyperledger.fabric.shim.ResponseUtils;

/** A chaincode on Fabric's Java shim. The resource {@code /version} stands for its code, and the version "broken" cannot start. */
public final class TestChaincode extends ChaincodeBase {
    private final String version;

    TestChaincode(String version) {
        this.version = version;
    }

    public static void main(String[] arguments) throws IOException {
        try (InputStream resource = TestChaincode.class.getResourceAsStream("/version")) {
            String version = resource == null ? "" : new String(resource.readAllBytes(), StandardCharsets.UTF_8);
            if (version.equals("broken")) {
                throw new IllegalStateException("this version cannot start");
            }
            new TestChaincode(version).start(arguments);
        }
    }

    @Override
    public Chaincode.Response init(ChaincodeStub stub) {
        stub.putStringState("initialised", String.join(" ", stub.getStringArgs()));
        return ResponseUtils.newSuccessResponse();
    }

    @Override
    public Chaincode.Response invoke(ChaincodeStub stub) {
        List<String> arguments = stub.getParameters();
        String result = "";
        switch (stub.getFunction()) {
            case "version" -> result = version;
            case "get" -> result = stub.getStringState(arguments.get(0));
            case "getPrivate" -> result = stub.getPrivateDataUTF8("secrets", arguments.get(0));
            case "putPrivate" -> stub.putPrivateData("secrets", arguments.get(0), arguments.get(1));
            case "putOrganisation" -> stub.putStringState(arguments.get(0), stub.getMspId());
            case "first" ->
                result = stub.getQueryResult(arguments.get(0)).iterator().next().getKey();
            case "putRandom" -> {
                System.out.println("drawing a number");
                stub.putStringState(arguments.get(0), Double.toString(Math.random()));
            }
            case "putSecond" -> stub.putStringState(arguments.get(0), Long.toString(System.currentTimeMillis() / 1000));
            case "crash" -> Runtime.getRuntime().halt(7);
            case "swap" -> {
                result = stub.getStringState(arguments.get(0));
                stub.putStringState(arguments.get(0), arguments.get(1));
            }
            default -> {
                return ResponseUtils.newErrorResponse("unknown function " + stub.getFunction());
            }
        }
        return ResponseUtils.newSuccessResponse(result.getBytes(StandardCharsets.UTF_8));
    }
}
