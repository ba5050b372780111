package dev.grapevine.services.gateway.ordering;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Checkout;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.services.VisiblePeer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.junit.jupiter.api.Test;

class SecondCopyTest {
    private static final List<VisiblePeer> GRAPEVINE = List.of(peer("Org1MSP", 1), peer("Org2MSP", 1));
    private static final List<VisiblePeer> MIXED = List.of(peer("Org1MSP", 1), peer("Org2MSP", 0));

    @Test
    void aPrivateWriteIsSentTwiceOnlyAmongGrapevinePeers() throws IOException {
        assertThat(recorded(true)).isNotEmpty().allSatisfy(transaction -> {
            assertThat(isAllowed(transaction, GRAPEVINE, 2)).isTrue();
            assertThat(isAllowed(transaction, GRAPEVINE, 3)).isFalse();
            assertThat(isAllowed(transaction, MIXED, 2)).isFalse();
        });
    }

    @Test
    void anyOtherTransactionMayAlwaysBeSentTwice() throws IOException {
        assertThat(recorded(false)).isNotEmpty().allMatch(transaction -> isAllowed(transaction, MIXED, 3));
    }

    private static List<Envelope> recorded(boolean withPrivateWrites) throws IOException {
        List<Envelope> transactions = new ArrayList<>();
        try (ZipFile blocks = new ZipFile(
                Checkout.path("testing/test-data/private-data/blocks.zip").toFile())) {
            for (ZipEntry entry : Collections.list(blocks.entries())) {
                Block block = Block.parseFrom(blocks.getInputStream(entry));
                if (HashedSet.of(block, index -> index == 0).isEmpty() != withPrivateWrites) {
                    transactions.add(Envelope.parseFrom(block.getData().getData(0)));
                }
            }
        }
        return transactions;
    }

    private static VisiblePeer peer(String organisation, int revision) {
        NetworkMember member = new NetworkMember(
                new PkiId(ByteString.copyFromUtf8(organisation)), "peer:7051", "", ByteString.EMPTY, revision);
        return new VisiblePeer(member, new MspId(organisation), 1, List.of(), Peer.getDefaultInstance());
    }

    private static boolean isAllowed(Envelope transaction, List<VisiblePeer> peers, int organisations) {
        return SecondCopy.of(transaction, () -> CompletableFuture.completedFuture(peers), organisations)
                .permits(true)
                .join();
    }
}
