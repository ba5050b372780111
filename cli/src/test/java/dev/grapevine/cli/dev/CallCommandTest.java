package dev.grapevine.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.junit.jupiter.api.Test;

class CallCommandTest {
    private static CallCommand command(ChaincodeInput input, Map<String, ByteString> transientData) {
        return new CallCommand(
                "localhost:7051",
                true,
                new MemberFiles(new MspId("Org1MSP"), Path.of("my user")),
                "trade",
                new GatewayClient.Call("shop", input, transientData));
    }

    private static ChaincodeInput input(String... words) {
        return GatewayClient.Call.of("shop", List.of(words)).input();
    }

    @Test
    void theShellExpandsNothing() throws IOException {
        assertThat(command(input("put", "-5", "", "it's $HOME", "~"), Map.of()).query())
                .isEqualTo(
                        "grapevine chaincode query -c trade -n shop --peer=localhost:7051 --msp-id=Org1MSP '--identity=my user' -- put -5 '' 'it'\\''s $HOME' '~'");
    }

    @Test
    void controlCharactersAndEscapesTakeFabricsJsonForms() throws IOException {
        Map<String, ByteString> hidden =
                new TreeMap<>(Map.of("key", ByteString.fromHex("ff00"), "price", ByteString.copyFromUtf8("10")));
        assertThat(command(input("put", "\0é\0", "\\u0000"), hidden).invoke(List.of("Org2MSP")))
                .endsWith(
                        "--endorsing-orgs=Org2MSP '--transient={\"key\":\"/wA=\"}' --transient=price=10 -- '{\"Args\":[\"put\",\"\\u0000\\u00E9\\u0000\",\"\\\\u0000\"]}'");
    }

    @Test
    void aBinaryArgumentIsRefused() {
        CallCommand binary = command(
                input("put").toBuilder().addArgs(ByteString.fromHex("ff")).build(), Map.of());
        assertThatIllegalArgumentException().isThrownBy(binary::query).withMessageContaining("not UTF-8");
    }
}
