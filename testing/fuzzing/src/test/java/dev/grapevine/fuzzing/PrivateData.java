package dev.grapevine.fuzzing;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.privatedata.TransactionSets;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;

/** Private data as other peers send it. The seeds are recorded messages of Go peers. */
final class PrivateData {
    private static final ChannelId CHANNEL = new ChannelId("lab");
    private static final ByteString SENDER = ByteString.copyFromUtf8("a peer");
    private static final int HEIGHT = 12;

    private PrivateData() {}

    private static List<GossipMessage> recorded() throws IOException {
        List<GossipMessage> messages = new ArrayList<>();
        ObjectMapper json = new ObjectMapper();
        for (String line : Files.readAllLines(RecordedNetwork.path("private-data/messages.jsonl"))) {
            messages.add(GossipMessage.parseFrom(
                    Envelope.parseFrom(json.readTree(line).path("message").binaryValue())
                            .getPayload()));
        }
        return messages;
    }

    /** A set that passes the check of its whole hash, and then loses a key to a purge. */
    static Target set() throws IOException {
        List<ByteString> seeds = recorded().stream()
                .filter(GossipMessage::hasPrivateData)
                .map(message -> message.getPrivateData().getPayload().getPrivateRwset())
                .distinct()
                .toList();
        return new Target(
                seeds,
                input -> PrivateSet.read(input).ifPresent(set -> {
                    Map<ByteString, ByteString> writes = new HashMap<>();
                    set.writes()
                            .forEach(write -> writes.put(
                                    write.keyHash(), write.value().isEmpty() ? ByteString.EMPTY : write.valueHash()));
                    ExpectedSet whole = new ExpectedSet(Sha256.of(input), writes, Set.of());
                    for (ByteString purged : set.keyHashes().stream().limit(1).toList()) {
                        ExpectedSet rest = whole.without(purged::equals);
                        if (writes.containsKey(purged)
                                && rest.match(input)
                                        .filter(kept -> kept.keyHashes().contains(purged))
                                        .isPresent()) {
                            throw new AssertionError("a purged key is kept");
                        }
                    }
                }));
    }

    private static Stream<Payload> blocks() throws IOException {
        return recorded().stream().flatMap(message -> message.getStateResponse().getPayloadsList().stream());
    }

    /** An entry of the field {@code private_data} beside a block. */
    static Target attachment() throws IOException {
        return new Target(
                blocks().flatMap(payload -> payload.getPrivateDataList().stream())
                        .distinct()
                        .toList(),
                input -> TransactionSets.join(new TreeMap<>(TransactionSets.attached(1, List.of(input)))));
    }

    /** A transaction of a verified block, searched for sets. */
    static Target transaction() throws IOException {
        ByteString block = blocks().findFirst().orElseThrow().getData();
        return new Target(
                Block.parseFrom(block).getData().getDataList(),
                input -> HashedSet.of(
                                Block.newBuilder()
                                        .setData(BlockData.newBuilder().addData(input))
                                        .build(),
                                index -> true)
                        .forEach(set -> set.in(1)));
    }

    /** Pushes, requests and answers for a ledger on disk that lacks sets. */
    static Target message() throws IOException {
        ChannelPrivateData data =
                ledger(Files.createTempDirectory("private-data")).privateData().orElseThrow();
        List<ByteString> seeds = recorded().stream()
                .filter(message -> !message.hasStateResponse())
                .map(GossipMessage::toByteString)
                .toList();
        return new Target(seeds, input -> {
            try {
                handle(data, GossipMessage.parseFrom(input));
            } catch (InvalidProtocolBufferException e) {
                // The link refuses such a frame.
            }
        });
    }

    private static void handle(ChannelPrivateData data, GossipMessage message) {
        data.find(message.getPrivateReq().getDigestsList(), members -> true, 1 << 20);
        PrivatePayload push = message.getPrivateData().getPayload();
        if (message.hasPrivateData()) {
            PrivateData.<Verdict<Kept>>await(done -> data.keep(PrivateWriteSet.of(push), SENDER, done));
        }
        for (PvtDataElement element : message.getPrivateRes().getElementsList()) {
            PvtDataDigest digest = element.getDigest();
            SetId id = SetId.of(digest);
            PrivateData.<Map<SetId, Receipt>>await(
                    done -> data.offer(Map.of(id, element.getPayloadList()), SENDER, done));
        }
    }

    private static <T> void await(Consumer<BiConsumer<T, Throwable>> call) {
        CompletableFuture<Throwable> outcome = new CompletableFuture<>();
        call.accept((answer, failure) -> outcome.complete(failure));
        if (outcome.join() != null) {
            throw new AssertionError(outcome.join());
        }
    }

    private static RocksLedger ledger(Path folder) throws IOException {
        RecordedNetwork.unpack("private-data/blocks.zip", folder);
        LedgerDirectory directory = LedgerDirectory.open(folder.resolve("ledgers"), Meters.NONE);
        directory.create(CHANNEL, RecordedNetwork.bytes(folder.resolve("0.block")));
        RocksLedger ledger = directory.open(
                CHANNEL,
                new EventLoop("ledger", Runnable::run, Throwable::printStackTrace),
                new ValidationSettings(
                        StateDatabase.LEVELDB,
                        MadeNetwork.PROVIDER,
                        Runnable::run,
                        new PrivateDataSettings(new MspId("Org1MSP"), 1000)));
        for (int number = 1; number < HEIGHT; number++) {
            VerifiedBlock block = new TestChain(CHANNEL)
                    .signed(Block.parseFrom(RecordedNetwork.bytes(folder.resolve(number + ".block"))));
            PrivateData.<Boolean>await(done -> ledger.append(block, failure -> done.accept(true, failure)));
        }
        return ledger;
    }
}
