package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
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
            String raised = send(network, 0, Map.of("peer.limits.incompleteRequestBytes", "120000000"));
            assertThat(raised).contains("unmarshal");
            assertThat(network.refusals("too-much-unfinished")).isZero();

            assertThat(send(network, 1, Map.of())).contains("RESOURCE_EXHAUSTED", "peer.limits.incompleteRequestBytes");
            assertThat(send(network, 2, Map.of("peer.maxRecvMsgSize", "1000000")))
                    .contains("RESOURCE_EXHAUSTED", "1000000 bytes (peer.maxRecvMsgSize)");
            eventually(() -> assertThat(network.refusals("too-much-unfinished")).isPositive());
        }
    }

    private String send(TestNetwork network, int peer, Map<String, String> keys) throws Exception {
        String address = TestNetwork.freeAddress();
        network.start(network.options(peer, address).with(keys));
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
