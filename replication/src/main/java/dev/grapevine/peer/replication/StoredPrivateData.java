package dev.grapevine.peer.replication;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.pvtstore.PushedSet;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.privdata.PrivateLedger;
import dev.grapevine.privdata.SetName;
import dev.grapevine.privdata.WantedSet;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.time.Scheduler;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.jspecify.annotations.Nullable;

/** The private data of a ledger, for the node's loop. */
public final class StoredPrivateData implements PrivateLedger {
    private final RocksLedger ledger;
    private final ChannelPrivateData data;
    private final Scheduler loop;

    public StoredPrivateData(RocksLedger ledger, Scheduler loop) {
        this.ledger = ledger;
        this.data = ledger.privateData().orElseThrow();
        this.loop = loop;
    }

    @Override
    public void keep(
            PrivatePayload set,
            PkiId sender,
            Instant arrival,
            BiConsumer<@Nullable Verdict<Kept>, @Nullable Throwable> done) {
        PushedSet pushed = new PushedSet(
                set.getTxIdBytes(),
                new Space(set.getNamespaceBytes(), set.getCollectionNameBytes()),
                set.getPrivateRwset(),
                set.getPrivateSimHeight(),
                sender.bytes(),
                arrival);
        data.keep(
                pushed,
                (verdict, failure) -> loop.execute(
                        () -> done.accept(verdict == null ? null : verdict.map(StoredPrivateData::kept), failure)));
    }

    private static Kept kept(ChannelPrivateData.Kept kept) {
        return kept.collection()
                .map(collection ->
                        new Kept(kept.fresh(), members(collection), collection.blocksToLive(), collection.copies()))
                .orElseGet(() -> new Kept(kept.fresh(), Policy.missing("members of an unknown collection"), 0, 0));
    }

    private static Policy members(Definition.Collection collection) {
        return SignaturePolicy.compile(collection.membership())
                .<Policy>map(policy -> policy)
                .accepted()
                .orElseGet(() -> Policy.missing("members of a collection"));
    }

    @Override
    public long height() {
        return ledger.validatedHeight();
    }

    @Override
    public List<Shortage> shortages() {
        return data.missingCounts().stream()
                .map(count -> new Shortage(
                        count.collection().namespace().toStringUtf8(),
                        count.collection().collection().toStringUtf8(),
                        count.sets(),
                        count.since()))
                .toList();
    }

    @Override
    public void listen(Listener listener) {
        Runnable unused = data.listen(new PrivateDataListener() {
            @Override
            public void missing(List<MissingSet> sets) {
                loop.execute(() -> listener.missing(wanted(sets)));
            }

            @Override
            public void arrived(SetId set, List<ByteString> keys) {
                loop.execute(() -> listener.arrived(name(set)));
            }

            @Override
            public void listChanged() {
                loop.execute(listener::listChanged);
            }
        });
    }

    @Override
    public void attachments(
            long first,
            int count,
            Predicate<Policy> mayHave,
            long maxBytes,
            BiConsumer<@Nullable List<List<ByteString>>, @Nullable Throwable> done) {
        ledger.ask(() -> data.attachments(first, count, mayHave, maxBytes), done);
    }

    @Override
    public void prepare(
            Block block,
            List<ByteString> attached,
            ByteString sender,
            BiConsumer<@Nullable List<WantedSet>, @Nullable Throwable> done) {
        data.prepare(
                block,
                attached,
                sender,
                (sets, failure) -> loop.execute(() -> done.accept(sets == null ? null : wanted(sets), failure)));
    }

    @Override
    public void offer(
            Map<SetName, List<ByteString>> sets,
            PkiId sender,
            BiConsumer<@Nullable Map<SetName, Receipt>, @Nullable Throwable> done) {
        Map<SetId, List<ByteString>> offered =
                sets.entrySet().stream().collect(Collectors.toMap(set -> id(set.getKey()), Map.Entry::getValue));
        data.offer(
                offered,
                sender.bytes(),
                (receipts, failure) -> loop.execute(() -> done.accept(
                        receipts == null
                                ? null
                                : receipts.entrySet().stream()
                                        .collect(Collectors.toMap(
                                                set -> name(set.getKey()),
                                                set -> Receipt.valueOf(
                                                        set.getValue().name()))),
                        failure)));
    }

    @Override
    public void missing(
            @Nullable SetName after, int limit, BiConsumer<@Nullable List<WantedSet>, @Nullable Throwable> done) {
        ledger.ask(() -> wanted(data.missing(after == null ? null : id(after), limit)), done);
    }

    private static List<WantedSet> wanted(List<MissingSet> sets) {
        return sets.stream()
                .map(set -> new WantedSet(
                        name(set.id()),
                        set.transaction().toStringUtf8(),
                        set.since(),
                        set.expiry(),
                        set.members(),
                        set.endorsers()))
                .toList();
    }

    private static SetName name(SetId set) {
        return new SetName(
                set.place().block(),
                set.place().transaction(),
                set.collection().namespace().toStringUtf8(),
                set.collection().collection().toStringUtf8());
    }

    private static SetId id(SetName set) {
        return new SetId(
                new Height(set.block(), set.position()),
                new Space(ByteString.copyFromUtf8(set.chaincode()), ByteString.copyFromUtf8(set.collection())));
    }

    @Override
    public void find(
            List<PvtDataDigest> wanted,
            Predicate<Policy> mayHave,
            long maxBytes,
            BiConsumer<@Nullable List<PvtDataElement>, @Nullable Throwable> done) {
        ledger.ask(() -> data.find(wanted, mayHave, maxBytes), done);
    }
}
