package dev.grapevine.peer.replication;

import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.chain.ChannelPrivateData;
import dev.grapevine.ledger.chain.PushedSet;
import dev.grapevine.ledger.chain.RocksLedger;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.privdata.PrivateLedger;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.time.Scheduler;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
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
    public void find(
            List<PvtDataDigest> wanted,
            Predicate<Policy> mayHave,
            long maxBytes,
            BiConsumer<@Nullable List<PvtDataElement>, @Nullable Throwable> done) {
        ledger.ask(() -> data.find(wanted, mayHave, maxBytes), done);
    }
}
