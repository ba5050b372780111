package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.CommConfig;
import dev.grapevine.peer.config.CoreYaml;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A large request that installs no package. */
@Tag("system")
class LargeRequestTest {
    private static final SignedProposal MALFORMED = SignedProposal.newBuilder()
            .setProposalBytes(ByteString.copyFrom(new byte[40 << 20]))
            .build();

    @TempDir
    Path directory;

    @Test
    void reachesTheEndorserWhereTheLimitIsRaisedAndIsToldTheLimitElsewhere() throws Exception {
        try (TestNetwork network = new TestNetwork(directory)) {
            String raised = send(network, 0, Map.of("CORE_PEER_LIMITS_INCOMPLETEREQUESTBYTES", "120000000"));
            assertThat(raised).contains("unmarshal");
            assertThat(network.refusals("too-much-unfinished")).isZero();

            assertThat(send(network, 1, Map.of())).contains("RESOURCE_EXHAUSTED", "peer.limits.incompleteRequestBytes");
            assertThat(send(network, 2, Map.of("CORE_PEER_MAXRECVMSGSIZE", "1000000")))
                    .contains("RESOURCE_EXHAUSTED", "1000000 bytes (peer.maxRecvMsgSize)");
            eventually(() -> assertThat(network.refusals("too-much-unfinished")).isPositive());
        }
    }

    private String send(TestNetwork network, int peer, Map<String, String> variables) throws Exception {
        Files.createDirectories(directory.resolve("msp"));
        Path file = Files.writeString(
                directory.resolve("core.yaml"),
                "peer: {address: 'peer0:7051', localMspId: Org1MSP, tls: {enabled: false}}");
        CommConfig comm = CoreYaml.read(file, variables).settings().comm();
        String address = TestNetwork.freeAddress();
        network.start(network.options(peer, address).withSettings(settings -> settings.withComm(comm)));
        ManagedChannel connection = network.connect(address);
        try {
            return catchThrowableOfType(
                            StatusRuntimeException.class,
                            () -> EndorserGrpc.newBlockingStub(connection).processProposal(MALFORMED))
                    .getMessage();
        } finally {
            connection.shutdownNow();
        }
    }
}
