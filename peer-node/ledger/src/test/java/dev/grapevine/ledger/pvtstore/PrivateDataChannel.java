package dev.grapevine.ledger.pvtstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.MissingCount;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.snapshot.SnapshotLoader;
import dev.grapevine.ledger.snapshot.SnapshotWriter;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RecordingMeters;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/**
 * A channel whose private data Org1, which is ours, keeps on disk. Chaincode {@code basic}, defined in block 1, has the collections {@code ours} of
 * Org1 and Org2, {@code theirs} of Org2 and Org3, and {@code short} of Org1 and Org2, whose keys live for three blocks.
 */
final class PrivateDataChannel implements AutoCloseable {
    static final String ORG1 = "Org1MSP";
    static final String ORG2 = "Org2MSP";
    static final String ORG3 = "Org3MSP";
    static final KVRWSet SECRET = set("k1", "secret");

    private static final long MAX_BYTES = 32 << 20;

    final BlockStore chain;
    final RocksStateStore store;
    final ChannelPrivateData data;
    final RecordingMeters meters = new RecordingMeters();
    /** The transactions of each block that was committed since the channel was opened. */
    final List<Envelope[]> blocks = new ArrayList<>();

    private HandmadeChannel channel;
    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node clock = time.newNode();
    private long definitions;

    /** Begins the channel, or goes on with what is in the folder: the same transactions then have the same ids. */
    PrivateDataChannel(Path folder, int retention) {
        this(folder, retention, Duration.ZERO);
    }

    /** The same at a later time. */
    PrivateDataChannel(Path folder, int retention, Duration later) {
        this(folder, new PrivateDataSettings(new MspId(ORG1), retention), true, later);
    }

    /** @param notes false for a ledger as the versions wrote it that kept no private data */
    PrivateDataChannel(Path folder, PrivateDataSettings settings, boolean notes) {
        this(folder, settings, notes, Duration.ZERO);
    }

    private PrivateDataChannel(Path folder, PrivateDataSettings settings, boolean notes, Duration later) {
        time.runFor(later);
        chain = BlockStore.open(HandmadeChannel.NAME, folder.resolve("chain"));
        store = new RocksStateStore(chain);
        PrivateTables tables = new PrivateTables(HandmadeChannel.NAME, store, settings, meters, clock::wallTime);
        if (notes) {
            store.register(tables);
        }
        channel = new HandmadeChannel(store, StateDatabase.LEVELDB);
        data = new ChannelPrivateData(
                tables, () -> new CurrentState(store, channel.config(), null), this::height, clock, Runnable::run);
        data.upkeep.await();
        Envelope definition = definition(
                collection("ours", ORG1, ORG2).setMemberOnlyRead(true),
                collection("theirs", ORG2, ORG3),
                collection("short", ORG1, ORG2).setBlockToLive(3));
        if (height() == 1) {
            commit(definition);
        }
    }

    static StaticCollectionConfig.Builder collection(String name, String... members) {
        return Policies.collection(name)
                .setMemberOrgsPolicy(CollectionPolicyConfig.newBuilder()
                        .setSignaturePolicy(SignaturePolicy.outOf(
                                1,
                                List.of(members).stream()
                                        .map(member -> SignaturePolicy.role(member, MSPRoleType.MEMBER))
                                        .toList())));
    }

    /** Defines the collections anew, in a block of its own. */
    void define(StaticCollectionConfig.Builder... collections) {
        commit(definition(collections));
        data.upkeep.await();
    }

    Envelope definition(StaticCollectionConfig.Builder... collections) {
        CollectionConfigPackage all = Policies.collections(collections);
        return channel.endorsed(
                DefinitionChanges.LIFECYCLE,
                DefinitionChanges.define("basic", ++definitions, HandmadeChannel.MAJORITY.toByteString(), all));
    }

    /** Private writes, of pairs of keys and values; no value is a deletion. */
    static KVRWSet set(String... writes) {
        KVRWSet.Builder set = KVRWSet.newBuilder();
        for (int index = 0; index < writes.length; index += 2) {
            KVWrite.Builder write = set.addWritesBuilder().setKey(writes[index]);
            if (writes[index + 1].isEmpty()) {
                write.setIsDelete(true);
            } else {
                write.setValue(ByteString.copyFromUtf8(writes[index + 1]));
            }
        }
        return set.build();
    }

    static ChaincodeChanges basic() {
        return ChaincodeChanges.of("basic");
    }

    /** A transaction before it is ordered. */
    record Proposed(String id, Envelope envelope) {}

    Proposed propose(ChaincodeChanges changes) {
        TransactionDraft draft = channel.draft("basic", changes);
        return new Proposed(
                draft.channelHeader().getTxId(),
                draft.endorsedBy(List.of(HandmadeChannel.PEER1, HandmadeChannel.PEER2)));
    }

    /** Proposes a transaction that writes to a collection, has an endorser push what it writes, and commits it. */
    Height write(String collection, KVRWSet set) {
        Proposed transaction = propose(basic().writePrivate(collection, set));
        push(transaction.id(), collection, set.toByteString());
        return commit(transaction);
    }

    Height commit(Proposed transaction) {
        return commit(transaction.envelope());
    }

    /** Commits a block and gives the place of its first transaction. */
    Height commit(Envelope... transactions) {
        blocks.add(transactions);
        return new Height(channel.commit(transactions).number(), 0);
    }

    /** Commits blocks that have nothing to do with private data, up to this one. */
    void passUntil(long block) {
        while (channel.height() <= block) {
            commit(propose(basic()));
        }
    }

    ChannelConfig config() {
        return channel.config();
    }

    long height() {
        return channel.height();
    }

    Verdict<Kept> push(String transaction, String collection, ByteString set) {
        return push("peer0", transaction, collection, set, height());
    }

    Verdict<Kept> push(String sender, String transaction, String collection, ByteString set, long height) {
        return await(done -> data.keep(
                new PrivateWriteSet(
                        ByteString.copyFromUtf8(transaction), space(collection), set, height, Optional.empty()),
                ByteString.copyFromUtf8(sender),
                done));
    }

    static Space space(String collection) {
        return new Space(ByteString.copyFromUtf8("basic"), ByteString.copyFromUtf8(collection));
    }

    static PvtDataDigest.Builder digest(String collection, Height place) {
        return PvtDataDigest.newBuilder()
                .setNamespace("basic")
                .setCollection(collection)
                .setBlockSeq(place.block())
                .setSeqInBlock(place.transaction());
    }

    /** Has a peer of an organisation ask. */
    List<PvtDataElement> ask(String organisation, PvtDataDigest.Builder... digests) {
        return data.find(
                List.of(digests).stream().map(PvtDataDigest.Builder::build).toList(),
                policy -> satisfies(organisation, policy),
                MAX_BYTES);
    }

    static boolean satisfies(String organisation, Policy policy) {
        Signatory peer = principal -> SignaturePolicy.organisation(principal)
                .filter(new MspId(organisation)::equals)
                .isPresent();
        return policy.evaluate(List.of(peer)).isEmpty();
    }

    /** The set that a transaction of a committed block wrote to a collection, as Org2 gets it; empty if it gets none. */
    Optional<KVRWSet> given(String collection, Height place) throws Exception {
        List<PvtDataElement> elements = ask(ORG2, digest(collection, place));
        return elements.isEmpty()
                ? Optional.empty()
                : Optional.of(KVRWSet.parseFrom(elements.get(0).getPayload(0)));
    }

    /** The value of a private key and its version, such as {@code secret@7:0}; empty if it is not readable. */
    String read(String collection, String key) {
        Optional<StateEntry> entry = data.value(space(collection), ByteString.copyFromUtf8(key));
        return entry.map(found -> found.value().toStringUtf8() + "@" + found.version())
                .orElse("");
    }

    /** Commits a transaction whose set nobody has pushed. */
    Height writeWithout(String collection, KVRWSet set) {
        return commit(propose(basic().writePrivate(collection, set)));
    }

    /** Writes a set in which some of the deleted keys are purged. */
    static ChaincodeChanges purging(String collection, KVRWSet set, String... keys) {
        ChaincodeChanges changes = basic().writePrivate(collection, set);
        for (int index = 0; index < set.getWritesCount(); index++) {
            changes.hashes(collection)
                    .getHashedWritesBuilder(index)
                    .setIsPurge(List.of(keys).contains(set.getWrites(index).getKey()));
        }
        return changes;
    }

    /** Commits a transaction that purges a key, without any push. */
    Height purge(String collection, String key) {
        return commit(propose(purging(collection, set(key, ""), key)));
    }

    /** Commits a transaction that changes only a key's metadata, which gives the key a new version and a new life. */
    Height renew(String collection, String key) {
        Proposed transaction = propose(renewing(collection, key));
        push(transaction.id(), collection, renewal(key).toByteString());
        return commit(transaction);
    }

    /** Renews a key as {@link #renew} does, but the peer does not get the write set. */
    Height renewWithout(String collection, String key) {
        return commit(propose(renewing(collection, key)));
    }

    static ChaincodeChanges renewing(String collection, String key) {
        ChaincodeChanges changes = basic().writePrivate(collection, renewal(key));
        changes.hashes(collection).addMetadataWritesBuilder().setKeyHash(Sha256.of(ByteString.copyFromUtf8(key)));
        return changes;
    }

    static KVRWSet renewal(String key) {
        return KVRWSet.newBuilder()
                .addMetadataWrites(KVMetadataWrite.newBuilder().setKey(key))
                .build();
    }

    static <T> T await(Consumer<BiConsumer<T, Throwable>> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        call.accept((answer, failure) -> {
            if (failure == null) {
                result.complete(answer);
            } else {
                result.completeExceptionally(failure);
            }
        });
        return result.join();
    }

    /** Has a peer answer a request for a set. */
    Receipt offer(String collection, Height place, KVRWSet... payloads) {
        SetId id = new SetId(place, space(collection));
        List<ByteString> bytes = Stream.of(payloads).map(KVRWSet::toByteString).toList();
        return PrivateDataChannel.<Map<SetId, Receipt>>await(
                        done -> data.offer(Map.of(id, bytes), ByteString.copyFromUtf8("peer"), done))
                .get(id);
    }

    /** The next block is verified, with this transaction and this private data; returns the sets to ask for. */
    List<MissingSet> verify(Proposed transaction, ByteString... attached) {
        Block block = Block.newBuilder()
                .setHeader(BlockHeader.newBuilder().setNumber(height()))
                .setData(BlockData.newBuilder().addData(transaction.envelope().toByteString()))
                .build();
        return await(done -> data.prepare(block, List.of(attached), ByteString.copyFromUtf8("peer"), done));
    }

    /** The places of the missing sets, the newest first. The counts must agree with the list. */
    List<Height> missing() {
        List<Height> places = data.missing(null, Integer.MAX_VALUE).stream()
                .map(set -> set.id().place())
                .toList();
        assertThat(data.missingCounts().stream().mapToLong(MissingCount::sets).sum())
                .isEqualTo(places.size());
        return places;
    }

    /** Gives the transactions to come other ids than those of an earlier life. */
    PrivateDataChannel skipping(int transactions) {
        IntStream.range(0, transactions).forEach(skipped -> channel.draft("basic", basic()));
        definitions += transactions;
        return this;
    }

    /** Computes the state anew, from so many of the blocks after the genesis block. */
    void rebuild(int count) {
        store.clear(0);
        channel = new HandmadeChannel(store, StateDatabase.LEVELDB);
        blocks.subList(0, count).forEach(channel::commit);
        data.upkeep.await();
    }

    /** Removes the blocks from a height on, and computes the state anew. The transactions to come have new ids. */
    void rollBack(long height) {
        chain.truncate(height);
        blocks.subList((int) height - 1, blocks.size()).clear();
        rebuild(blocks.size());
        skipping(100);
    }

    /** Writes the snapshot after the last block, and returns its hash. */
    String snapshot(Path folder) throws IOException {
        ByteString hash = Sha256.of(ByteString.EMPTY);
        try (StoreView view = store.view()) {
            return SnapshotWriter.write(
                    folder,
                    HandmadeChannel.NAME,
                    new LastBlock(height() - 1, hash, hash),
                    view,
                    StateDatabase.LEVELDB,
                    FabricRules.ORIGINAL);
        }
    }

    static PrivateDataChannel joinedWith(Path snapshot, Path folder) throws IOException {
        Snapshot opened = Snapshot.open(snapshot);
        try (BlockStore begun = BlockStore.open(
                HandmadeChannel.NAME, Files.createDirectories(folder).resolve("chain"))) {
            begun.begin(opened.metadata().last());
            SnapshotLoader.load(opened, new RocksStateStore(begun), SignatureProvider.fastest());
            begun.sync();
        }
        return new PrivateDataChannel(folder, 1000).skipping(2000);
    }

    Instant now() {
        return clock.wallTime();
    }

    void pass(Duration duration) {
        time.runFor(duration);
        data.upkeep.await();
    }

    @Override
    public void close() {
        data.close();
        chain.close();
    }

    /** The one payload of an answer with one element. */
    static ByteString only(List<PvtDataElement> elements) {
        assertThat(elements).hasSize(1);
        assertThat(elements.get(0).getPayloadList()).hasSize(1);
        return elements.get(0).getPayload(0);
    }
}
