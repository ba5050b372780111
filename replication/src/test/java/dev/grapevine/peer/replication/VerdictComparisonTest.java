package dev.grapevine.peer.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockVerification;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MemoryBudget;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RecordingMeters;
import dev.grapevine.proto.RejectionLog;
import dev.grapevine.proto.SharedBytes;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.time.VirtualTime;
import dev.grapevine.state.ChannelPeers;
import dev.grapevine.state.Ledger;
import dev.grapevine.state.StateContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;
import org.hyperledger.fabric.protos.gossip.RemoteStateResponse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class VerdictComparisonTest {
    private static final ChannelId CHANNEL = new ChannelId("mychannel");
    private static final PkiId FOREIGN = new PkiId(ByteString.copyFromUtf8("foreign"));
    private static final PkiId OWN = new PkiId(ByteString.copyFromUtf8("own"));

    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node node = time.newNode();
    private final RecordingMeters meters = new RecordingMeters();
    private final List<GossipMessage> asked = new ArrayList<>();
    private final List<ByteString> chain = new ArrayList<>();
    private final VerdictComparison comparison = new VerdictComparison(
            new StateContext(
                    CHANNEL,
                    node,
                    new BlockVerification(node, node, new ModelledCrypto(new MspId("Org1MSP"))::verifyBlock),
                    new SharedBytes(MemoryBudget.AMPLE),
                    meters,
                    new RejectionLog(node, Meters.NONE)),
            node,
            new Blocks(),
            new Peers(),
            peer -> "Org2MSP peer0:7051");

    private boolean comparableHashes = true;

    /** Blocks with a verdict of one transaction. */
    private static ByteString block(int number, int code, String hash) {
        Block.Builder block = Block.newBuilder();
        block.getHeaderBuilder().setNumber(number);
        for (int slot = 0; slot <= BlockMetadataIndex.COMMIT_HASH_VALUE; slot++) {
            block.getMetadataBuilder().addMetadata(ByteString.EMPTY);
        }
        block.getMetadataBuilder()
                .setMetadata(
                        BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE, ByteString.copyFrom(new byte[] {(byte) code}));
        if (!hash.isEmpty()) {
            ByteString value = ByteString.copyFromUtf8(hash.repeat(32));
            block.getMetadataBuilder()
                    .setMetadata(
                            BlockMetadataIndex.COMMIT_HASH_VALUE,
                            Metadata.newBuilder().setValue(value).build().toByteString());
        }
        return block.build().toByteString();
    }

    private void haveBlocks(String lastHash) {
        chain.addAll(List.of(block(0, 0, ""), block(1, 0, "a"), block(2, 0, lastHash)));
        comparison.start();
        time.runFor(VerdictComparison.BETWEEN.plusSeconds(1));
    }

    private boolean answer(PkiId sender, ByteString block) {
        GossipMessage question = asked.get(asked.size() - 1);
        boolean taken = comparison.takes(
                sender,
                GossipMessage.newBuilder()
                        .setNonce(question.getNonce())
                        .setStateResponse(RemoteStateResponse.newBuilder()
                                .addPayloads(Payload.newBuilder().setSeqNum(2).setData(block)))
                        .build());
        time.runFor(Duration.ofSeconds(1));
        return taken;
    }

    @Test
    void asksAnotherOrganisationForTheNewestCommonBlock() {
        haveBlocks("b");

        assertThat(asked).singleElement().satisfies(question -> {
            assertThat(question.getStateRequest().getStartSeqNum()).isEqualTo(2);
            assertThat(question.getStateRequest().getEndSeqNum()).isEqualTo(2);
        });
        assertThat(answer(OWN, block(2, 9, "c"))).as("not asked").isFalse();
        assertThat(answer(FOREIGN, block(2, 0, "b"))).isTrue();
        assertThat(answer(FOREIGN, block(2, 9, "c"))).as("answered already").isFalse();
        assertThat(meters.value("ledger_peer_verdict_differences")).isZero();
    }

    @Test
    void countsADifferenceWithThePeersName() {
        haveBlocks("b");

        answer(FOREIGN, block(2, 0, "c"));

        assertThat(meters.value("ledger_peer_verdict_differences", "mychannel", "Org2MSP peer0:7051"))
                .isEqualTo(1);
    }

    @Test
    void countsOnlyDifferentCodesWhereHealthyPeersMayHaveDifferentHashes() {
        comparableHashes = false;
        haveBlocks("b");
        answer(FOREIGN, block(2, 0, "c"));
        time.runFor(VerdictComparison.BETWEEN);
        answer(FOREIGN, block(2, 11, "c"));

        assertThat(meters.value("ledger_peer_verdict_differences", "mychannel", "Org2MSP peer0:7051"))
                .isEqualTo(1);
    }

    @Test
    void asksNobodyWithoutAVerdictOfItsOwn() {
        haveBlocks("");

        assertThat(asked).isEmpty();
    }

    private final class Peers implements ChannelPeers {
        @Override
        public List<Candidate> peers() {
            return List.of(new Candidate(OWN, 9, 0, true, 1), new Candidate(FOREIGN, 7, 0, false, 0));
        }

        @Override
        public void send(SignedGossipMessage message, PkiId peer) {
            assertThat(peer).isEqualTo(FOREIGN);
            asked.add(message.message());
        }
    }

    private final class Blocks implements Ledger {
        @Override
        public long height() {
            return chain.size();
        }

        @Override
        public ByteString lastHash() {
            return ByteString.EMPTY;
        }

        @Override
        public boolean hasComparableCommitHashes() {
            return comparableHashes;
        }

        @Override
        public void append(VerifiedBlock block, Consumer<@Nullable Throwable> done) {
            throw new AssertionError("nothing is to be written");
        }

        @Override
        public void read(
                long first,
                long last,
                long maxBytes,
                BiConsumer<@Nullable List<ByteString>, @Nullable Throwable> done) {
            node.execute(() -> done.accept(chain.subList((int) first, (int) last + 1), null));
        }
    }
}
