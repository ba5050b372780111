package dev.grapevine.ledger.pvtstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.privatedata.TransactionSets;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.proto.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxPvtReadWriteSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What endorsers of both releases of Fabric have pushed to a peer, and what a Go peer of the same organisation kept of it. */
class RecordedPrivateDataTest {
    private static final ChannelId CHANNEL = new ChannelId("lab");
    private static final Pattern PUSH = Pattern.compile(
            "\"kind\":\"push\".*\"to\":\"peer2.org1\".*\"at\":\\[\"(\\d+:\\d+)\"].*\"message\":\"([^\"]+)\"");
    private static final Pattern MESSAGE =
            Pattern.compile("\"n\":(\\d+).*\"case\":\"([^\"]+)\".*\"from\":\"([^\"]+)\".*\"message\":\"([^\"]+)\"");
    private static final ValidationSettings SETTINGS = new ValidationSettings(
            StateDatabase.LEVELDB,
            SignatureProvider.fastest(),
            ForkJoinPool.commonPool(),
            new PrivateDataSettings(new MspId("Org1MSP"), 20_000));
    private static final Pattern KEPT = Pattern.compile(
            "\"organisation\":\"Org1MSP\",\"block\":(\\d+),\"transaction\":(\\d+),\"data\":\"([^\"]+)\"");

    private static List<MatchResult> lines(String file, Pattern pattern) throws Exception {
        return Files.readAllLines(RecordedNetwork.path("private-data/" + file)).stream()
                .flatMap(line -> pattern.matcher(line).results())
                .toList();
    }

    private static PrivatePayload push(MatchResult line) throws Exception {
        Envelope envelope = Envelope.parseFrom(Base64.getDecoder().decode(line.group(2)));
        return GossipMessage.parseFrom(envelope.getPayload()).getPrivateData().getPayload();
    }

    @Test
    void isKeptAsAGoPeerKeepsIt(@TempDir Path root) throws Exception {
        RecordedNetwork.unpack("private-data/blocks.zip", root);

        EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);

        try (LedgerDirectory directory = LedgerDirectory.open(root.resolve("ledgers"), Meters.NONE)) {
            directory.create(CHANNEL, block(root, 0));
            try (RocksLedger ledger = directory.open(CHANNEL, loop, SETTINGS)) {
                ChannelPrivateData data = ledger.privateData().orElseThrow();
                List<MatchResult> pushes = lines("messages.jsonl", PUSH);
                for (MatchResult push : pushes) {
                    assertThat(keep(data, push(push)).isAccepted()).isTrue();
                }
                append(ledger, root, 14);

                assertThat(ledger.validatedHeight()).isEqualTo(14);
                for (MatchResult push : pushes) {
                    PrivatePayload set = push(push);
                    assertThat(data.set(Height.parse(push.group(1)), space(set)))
                            .as("%s in %s", set.getCollectionName(), push.group(1))
                            .contains(kept(push.group(1), set));
                }
            }
        } finally {
            loop.close();
        }
    }

    /** A line of the recording. */
    private record Recorded(int number, String situation, String from, GossipMessage message) {
        MspId organisation() {
            return new MspId(from.endsWith("org1") ? "Org1MSP" : "Org2MSP");
        }

        boolean mayHave(Policy policy) {
            return PrivateDataChannel.satisfies(organisation().name(), policy);
        }
    }

    private static List<Recorded> messages() throws Exception {
        List<Recorded> all = new ArrayList<>();
        for (MatchResult line : lines("messages.jsonl", MESSAGE)) {
            Envelope envelope = Envelope.parseFrom(Base64.getDecoder().decode(line.group(4)));
            all.add(new Recorded(
                    Integer.parseInt(line.group(1)),
                    line.group(2),
                    line.group(3),
                    GossipMessage.parseFrom(envelope.getPayload())));
        }
        return all;
    }

    /**
     * A ledger of Org1 follows the recording: it takes the pushes, the sets that were given in answers or with blocks, and the blocks. Whatever a peer of Org1
     * answered truthfully, it must answer too, but for the elements without a payload by which it says "no". Message 84 holds
     * a set that is in no push of the recording.
     */
    @Test
    void requestsAndStateTransferAreAnsweredAsRecorded(@TempDir Path root) throws Exception {
        RecordedNetwork.unpack("private-data/blocks.zip", root);
        List<Recorded> all = messages();
        EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
        int compared = 0;
        try (LedgerDirectory directory = LedgerDirectory.open(root.resolve("ledgers"), Meters.NONE)) {
            directory.create(CHANNEL, block(root, 0));
            try (RocksLedger ledger = directory.open(CHANNEL, loop, SETTINGS)) {
                ChannelPrivateData data = ledger.privateData().orElseThrow();
                all.stream()
                        .filter(line -> !line.message()
                                .getPrivateData()
                                .getPayload()
                                .getPrivateRwset()
                                .isEmpty())
                        .forEach(line ->
                                keep(data, line.message().getPrivateData().getPayload()));
                append(ledger, root, 12);
                assertThat(data.missing(null, 100))
                        .as("the sets that nobody pushed")
                        .isNotEmpty();
                all.stream()
                        .flatMap(line -> line.message().getPrivateRes().getElementsList().stream())
                        .forEach(element -> offer(data, element));
                for (Payload payload : all.get(91).message().getStateResponse().getPayloadsList()) {
                    Block block = Block.parseFrom(payload.getData());
                    PrivateDataChannel.<List<MissingSet>>await(
                            done -> data.prepare(block, payload.getPrivateDataList(), ByteString.EMPTY, done));
                }
                assertThat(data.missing(null, 100)).isEmpty();
                for (int index = 1; index < all.size(); index++) {
                    append(ledger, root, all.get(index).situation().contains("purged") ? 14 : 0);
                    compared += compare(data, all.get(index - 1), all.get(index)) ? 1 : 0;
                }
            }
        } finally {
            loop.close();
        }
        assertThat(all).hasSize(96);
        assertThat(compared).isEqualTo(18);
    }

    private static void append(RocksLedger ledger, Path root, int height) throws Exception {
        for (int number = (int) ledger.height(); number < height; number++) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            ledger.append(
                    new TestChain(CHANNEL).signed(Block.parseFrom(block(root, number))),
                    failure -> done.complete(null));
            done.join();
        }
    }

    private static void offer(ChannelPrivateData data, PvtDataElement element) {
        PvtDataDigest digest = element.getDigest();
        SetId id = new SetId(
                new Height(digest.getBlockSeq(), digest.getSeqInBlock()),
                new Space(digest.getNamespaceBytes(), digest.getCollectionBytes()));
        PrivateDataChannel.<Map<SetId, Receipt>>await(
                done -> data.offer(Map.of(id, element.getPayloadList()), ByteString.EMPTY, done));
    }

    private static boolean compare(ChannelPrivateData data, Recorded question, Recorded answer) {
        if (!answer.from().endsWith("org1")
                || answer.situation().matches(".*(has nothing|does not fit|not committed)")) {
            return false;
        }
        if (answer.message().hasPrivateRes()) {
            assertThat(data.find(question.message().getPrivateReq().getDigestsList(), question::mayHave, 1 << 20))
                    .as("message %d", answer.number())
                    .filteredOn(element -> element.getPayloadCount() > 0)
                    .containsExactlyInAnyOrderElementsOf(
                            answer.message().getPrivateRes().getElementsList());
        }
        for (Payload payload : answer.message().getStateResponse().getPayloadsList()) {
            long block = payload.getSeqNum();
            assertThat(TransactionSets.attached(
                            block,
                            data.attachments(block, 1, question::mayHave, 1 << 20)
                                    .get(0)))
                    .as("message %d", answer.number())
                    .isEqualTo(TransactionSets.attached(block, payload.getPrivateDataList()));
        }
        return answer.message().hasPrivateRes() || answer.message().hasStateResponse();
    }

    private static ByteString block(Path root, int number) {
        return RecordedNetwork.bytes(root.resolve(number + ".block"));
    }

    private static Space space(PrivatePayload set) {
        return new Space(set.getNamespaceBytes(), set.getCollectionNameBytes());
    }

    private static Verdict<Kept> keep(ChannelPrivateData data, PrivatePayload set) {
        CompletableFuture<Verdict<Kept>> kept = new CompletableFuture<>();
        data.keep(
                PrivateWriteSet.of(set),
                ByteString.copyFromUtf8("endorser"),
                (verdict, failure) -> kept.complete(verdict));
        return kept.join();
    }

    /** The set that the Go peer has in the end. */
    private static ByteString kept(String place, PrivatePayload pushed) throws Exception {
        for (MatchResult line : lines("private-data.jsonl", KEPT)) {
            if (place.equals(line.group(1) + ":" + line.group(2))) {
                for (NsPvtReadWriteSet chaincode : TxPvtReadWriteSet.parseFrom(
                                Base64.getDecoder().decode(line.group(3)))
                        .getNsPvtRwsetList()) {
                    for (CollectionPvtReadWriteSet set : chaincode.getCollectionPvtRwsetList()) {
                        if (chaincode.getNamespace().equals(pushed.getNamespace())
                                && set.getCollectionName().equals(pushed.getCollectionName())) {
                            return set.getRwset();
                        }
                    }
                }
            }
        }
        throw new AssertionError("the Go peer has nothing of " + place);
    }
}
