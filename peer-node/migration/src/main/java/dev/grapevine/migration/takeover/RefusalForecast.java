package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * Finds the reads of a channel that a Go peer serves incompletely, and that Grapevine will refuse in its place. It writes nothing, so the Go peer
 * may be running. The Go peer's lists of missing write sets also have invalid, expired and purged ones, which fail no read.
 */
public final class RefusalForecast {
    /** Reading on is cheaper than a new search in the block files for up to so many blocks. */
    private static final int NEAR = 10_000;

    private final GoPeerFolder goPeer;
    private final ChannelId channel;
    private final Optional<MspId> organisation;
    private final Map<Space, List<Definition.Collection>> definitions;
    private final NavigableSet<SetId> candidates = new TreeSet<>();
    private final Map<RenewedKeys.Key, Height> purges = new HashMap<>();
    private final SortedMap<Space, SetId> lacking = new TreeMap<>();

    /**
     * A kind of read that will fail.
     *
     * @param collection empty for the history of keys
     * @param key the configuration key that accepts incomplete results
     */
    public record Refusal(Optional<Space> collection, String reads, String key, String remedy) {}

    private RefusalForecast(GoPeerFolder goPeer, ChannelId channel, Optional<MspId> organisation) throws IOException {
        this.goPeer = goPeer;
        this.channel = channel;
        this.organisation = organisation;
        this.definitions = goPeer.collectionHistory(channel);
    }

    /**
     * Returns the history's refusal, if there is one, and one for each collection.
     *
     * @param organisation the Go peer's. Without it, only the collections count of which the Go peer considers itself a member
     */
    public static List<Refusal> of(GoPeerChains chains, ChannelId channel, Optional<MspId> organisation)
            throws IOException {
        GoPeerFolder goPeer = new GoPeerFolder(chains.root());
        List<Refusal> refusals = new ArrayList<>();
        if (Takeover.genesis(goPeer, channel).isEmpty()) {
            refusals.add(ofHistory(channel));
        }
        RefusalForecast forecast = new RefusalForecast(goPeer, channel, organisation);
        forecast.search();
        forecast.lacking.values().forEach(set -> refusals.add(forecast.describe(set)));
        return refusals;
    }

    /** The refusal in a channel whose ledger begins with a snapshot. */
    public static Refusal ofHistory(ChannelId channel) {
        String key = LedgerKeys.ACCEPT_INCOMPLETE_HISTORY.name();
        return new Refusal(
                Optional.empty(),
                "queries of a key's history in channel " + channel
                        + " will fail, because its ledger begins with a snapshot",
                key,
                "List the chaincodes that can do without the changes before the snapshot in " + key
                        + ", or * for all. Keep a peer with the genesis block for the others.");
    }

    private void search() throws IOException {
        goPeer.readMissingSetsOfMember(channel, candidates::add);
        for (var collection : definitions.entrySet()) {
            if (collection.getValue().stream().anyMatch(this::namesUs)) {
                goPeer.readWithheldSets(channel, collection.getKey(), candidates::add);
            }
        }
        if (candidates.isEmpty()) {
            return;
        }
        long height = goPeer.height(channel);
        long first = goPeer.firstBlock(channel);
        candidates.removeIf(set -> set.block() >= height || hasExpired(set, height));
        goPeer.readPurges(
                channel,
                (purge, hash) -> purges.merge(
                        new RenewedKeys.Key(purge.collection(), hash),
                        purge.place(),
                        (one, other) -> one.compareTo(other) > 0 ? one : other));
        // The write sets before a snapshot are listed for the hashes in that snapshot.
        candidates.stream()
                .filter(set -> set.block() < first)
                .forEach(set -> lacking.putIfAbsent(set.collection(), set));
        while (dropDecided()) {
            checkFrom(candidates.first().block());
        }
    }

    /** One write set is enough for a collection. Returns whether any candidate is left. */
    private boolean dropDecided() {
        while (!candidates.isEmpty() && lacking.containsKey(candidates.first().collection())) {
            candidates.removeFirst();
        }
        return !candidates.isEmpty();
    }

    private void checkFrom(long start) throws IOException {
        try (BlockFiles blocks = goPeer.blocks(channel, start)) {
            for (long number = start; dropDecided() && candidates.first().block() - number < NEAR; number++) {
                Optional<Block> block = blocks.next();
                if (block.isEmpty()) {
                    // The copy stops at damaged block files, which the survey reports.
                    candidates.clear();
                } else if (candidates.first().block() == number) {
                    check(block.get(), number);
                }
            }
        }
    }

    private void check(Block block, long number) {
        ByteString codes = ChainReview.codes(block);
        for (HashedSet set :
                HashedSet.of(block, at -> at < codes.size() && codes.byteAt(at) == TxValidationCode.VALID_VALUE)) {
            SetId id = set.in(number);
            if (candidates.contains(id)
                    && !ExpectedSet.of(set.hashes()).keys().stream().allMatch(hash -> isPurged(id, hash))) {
                lacking.putIfAbsent(id.collection(), id);
            }
        }
        while (!candidates.isEmpty() && candidates.first().block() == number) {
            candidates.removeFirst();
        }
    }

    private boolean isPurged(SetId set, ByteString hash) {
        Height purge = purges.get(new RenewedKeys.Key(set.collection(), hash));
        return purge != null && purge.compareTo(set.place()) >= 0;
    }

    private boolean namesUs(Definition.Collection definition) {
        return organisation.filter(definition::names).isPresent();
    }

    /** An implicit collection has no definition. */
    private Optional<Definition.Collection> newest(Space collection) {
        return definitions.getOrDefault(collection, List.of()).stream().findFirst();
    }

    private boolean hasExpired(SetId set, long height) {
        long expiry = newest(set.collection())
                .map(definition -> definition.expiry(set.block()))
                .orElse(0L);
        return expiry != 0 && Long.compareUnsigned(expiry, height) < 0;
    }

    private Refusal describe(SetId set) {
        Space collection = set.collection();
        String key = PrivateDataKeys.ACCEPT_LOSS.name();
        String name = Printable.of(collection.namespace().toStringUtf8() + "/"
                + collection.collection().toStringUtf8());
        String where = "collection " + name + " in channel " + channel;
        boolean isRemoved = organisation.isPresent()
                && newest(collection).filter(today -> !namesUs(today)).isPresent();
        String acceptance = "To let reads omit the data, as on the Go peer, list " + channel + "/" + name + " in " + key
                + ", or run 'grapevine ledger missing --accept-loss' after the replacement.";
        return isRemoved
                ? new Refusal(
                        Optional.of(collection),
                        "queries of " + where + " may fail, because the organisation is no longer a member, and the Go"
                                + " peer lacks the private data of transaction " + set.place(),
                        key,
                        acceptance)
                : new Refusal(
                        Optional.of(collection),
                        "queries of " + where + " and replays with private data will fail, because the Go peer lacks"
                                + " the private data of transaction " + set.place(),
                        key,
                        "Let the Go peer reconcile it with a member's peer that has it. " + acceptance);
    }
}
