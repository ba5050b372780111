package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.grapevine.chaincode.deploy.LifecycleFunctions;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.ledger.simulator.Simulator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.lifecycle.GetInstalledChaincodePackageArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.GetInstalledChaincodePackageResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionsResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionsResult.ApprovedChaincodeDefinition;

/** Installs, approves and commits chaincodes at a peer. */
public record LifecycleClient(Connection connection, String channel) implements LifecycleFunctions {
    private static final String LIFECYCLE = "_lifecycle";

    @Override
    public String mspId() {
        return connection.mspId();
    }

    @Override
    public <T> T ask(String inChannel, String function, MessageLite arguments, Parser<T> result) {
        ByteString answer = new PeerClient(connection).query(inChannel, LIFECYCLE, function, arguments.toByteString());
        return PeerClient.parse(answer, result);
    }

    @Override
    public <T> Optional<T> ifAnswered(String function, MessageLite arguments, Parser<T> result) {
        return Optional.of(new PeerClient(connection).respond(channel, LIFECYCLE, function, arguments.toByteString()))
                .filter(response -> response.getStatus() == PeerClient.OK)
                .map(response -> PeerClient.parse(response.getPayload(), result));
    }

    /** Returns an installed package; empty if the peer does not have it. */
    public Optional<ByteString> installedPackage(String id) {
        if (!installed().contains(id)) {
            return Optional.empty();
        }
        var arguments =
                GetInstalledChaincodePackageArgs.newBuilder().setPackageId(id).build();
        var result = ask("", "GetInstalledChaincodePackage", arguments, GetInstalledChaincodePackageResult.parser());
        return Optional.of(result.getChaincodeInstallPackage());
    }

    /**
     * All that the caller's organisation has approved; none from a Go peer of v2, which lacks this function.
     *
     * @throws CommandFailure if the peer lacks the private data of an approval
     */
    public List<ApprovedChaincodeDefinition> approved() {
        Response response = new PeerClient(connection)
                .respond(channel, LIFECYCLE, "QueryApprovedChaincodeDefinitions", ByteString.EMPTY);
        if (response.getMessage().contains(Simulator.NOT_AVAILABLE)) {
            PeerClient.requireSuccess(response);
        }
        return response.getStatus() == PeerClient.OK
                ? PeerClient.parse(response.getPayload(), QueryApprovedChaincodeDefinitionsResult.parser())
                        .getApprovedChaincodeDefinitionsList()
                : List.of();
    }

    @Override
    public void submit(String function, MessageLite arguments, List<String> organisations) {
        GatewayClient gateway = new GatewayClient(connection, channel);
        ChaincodeInput input = ChaincodeInput.newBuilder()
                .addArgs(ByteString.copyFromUtf8(function))
                .addArgs(arguments.toByteString())
                .build();
        long unused =
                gateway.commit(gateway.endorse(new GatewayClient.Call(LIFECYCLE, input, Map.of()), organisations));
    }
}
