package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.blockstore.TransactionPosition;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.privatedata.TransactionSets;
import dev.grapevine.ledger.pvtstore.rows.MissingNote;
import dev.grapevine.ledger.pvtstore.rows.PurgeHeights;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;

/**
 * Takes sets from other peers, whether pushed, asked for, or sent with a block. A set whose block is still to come goes into the transient
 * store, where the commit claims it. A set that is missing from a committed block is applied in a batch of its own. One thread at a time.
 */
final class PrivateIntake {
    /** Sets of verified blocks that are remembered until their commit. */
    private static final int MAX_UPCOMING = 4096;

    private final PrivateTables tables;
    private final Supplier<CurrentState> state;
    private final LongSupplier height;
    private final MissingScan scan;
    private final ConcurrentNavigableMap<SetId, Upcoming> upcoming = new ConcurrentSkipListMap<>();
    private int upcomingCount;

    private record Upcoming(ByteString transaction, ByteString hash) {}

    /** @param height number of blocks that are here, also where the state is behind */
    PrivateIntake(PrivateTables tables, Supplier<CurrentState> state, LongSupplier height, MissingScan scan) {
        this.tables = tables;
        this.state = state;
        this.height = height;
        this.scan = scan;
    }

    /** @param endorsed whether this peer, or the Go peer before it, may have made the set itself */
    Verdict<Kept> push(PrivateWriteSet set, ByteString sender, boolean endorsed) {
        CurrentState now = state.get();
        if (now.obstacle() != null) {
            return Verdict.rejected("no-state", "private data is not stored in a channel that is not validated");
        }
        if (PrivateSet.read(set.writes()).isEmpty()) {
            return Verdict.rejected("malformed-private-data", "not a KVRWSet");
        }
        Optional<Definition.Collection> collection = now.definition(set.collection());
        boolean isBehind = Long.compareUnsigned(now.height(), set.height()) < 0;
        if (!endorsed
                && !isBehind
                && collection.filter(defined -> !tables.keeps(defined)).isPresent()) {
            return Verdict.rejected(
                    "not-a-member", tables.settings.organisation() + " is not in collection " + set.collection());
        }
        // Stored first and looked up afterwards: either the commit finds the push, or the push finds the commit.
        Verdict<Boolean> fresh = tables.pushed.add(set, sender, tables.now(), height.getAsLong());
        Optional<TransactionPosition> committed = now.store()
                .betweenCommits(() ->
                        tables.chain.positionOf(set.transaction()).filter(place -> now.isCommitted(place.block())));
        if (committed.isEmpty()) {
            if (!fresh.isAccepted()) {
                tables.pushed.recordRefusal(sender, tables.now());
            } else if (sender.equals(TransientStore.IMPORTED)) {
                eraseIfPurged(set, set.height());
            }
            return fresh.map(isFresh -> Kept.of(isFresh, collection));
        }
        removePushes(set.transaction());
        eraseIfPurged(set, committed.get().block());
        SetId id = new SetId(new Height(committed.get().block(), committed.get().index()), set.collection());
        return applyLate(now, id, List.of(set.writes())) == Receipt.MISMATCH
                ? Verdict.rejected("mismatch", "the committed transaction has other private data")
                : Verdict.accepted(Kept.of(false, collection));
    }

    /** A Go peer's transient store keeps write sets whose keys were purged long ago, and a push may arrive after the purge. */
    private void eraseIfPurged(PrivateWriteSet set, long fromBlock) {
        Set<ByteString> keys = PrivateSet.read(set.writes()).orElseThrow().keyHashes();
        tables.write(changes -> {
            if (!changes.purgedSince(set.collection(), keys, Height.ofBlock(fromBlock))
                    .isEmpty()) {
                Erasure.order(changes);
                Optional<PurgeHeights> heights = PurgeHeights.read(changes.open.db());
                if (heights.isPresent()) {
                    tables.record(
                            changes,
                            new PurgeHeights(
                                    heights.get().purged(),
                                    Math.min(heights.get().erased(), fromBlock)));
                }
            }
        });
    }

    /**
     * Looks at a block that has been verified.
     *
     * @param attached serialised gossip.PvtDataPayloads that came with the block; those that do not parse or match are ignored
     * @return the sets of the block that are ours and not at hand, unless the block is committed by now
     */
    List<MissingSet> prepare(Block block, List<ByteString> attached, ByteString sender) {
        CurrentState now = state.get();
        long number = block.getHeader().getNumber();
        forgetCommitted(now);
        if (now.obstacle() != null || (attached.isEmpty() && now.isCommitted(number))) {
            return List.of();
        }
        Map<SetId, ByteString> offered = TransactionSets.attached(number, attached);
        CollectionLookup collections = new CollectionLookup(tables.chain, now);
        List<MissingSet> wanted = new ArrayList<>();
        for (HashedSet set : HashedSet.of(block, index -> true)) {
            SetId id = set.in(number);
            Optional<Definition.Collection> collection = collections.today(id.collection());
            // While this peer catches up, the block that defines the collection may not be committed yet.
            boolean mayBeOurs = collection.map(tables::keeps).orElse(offered.containsKey(id));
            if (mayBeOurs && !isAtHand(now, id, set, offered.get(id), sender)) {
                collection
                        .filter(defined -> upcoming.containsKey(id))
                        .ifPresent(defined -> wanted.add(set.missingIn(number, defined, tables.now())));
            }
        }
        return now.isCommitted(number) ? List.of() : wanted;
    }

    private void forgetCommitted(CurrentState now) {
        while (!upcoming.isEmpty()
                && now.isCommitted(upcoming.firstKey().place().block())) {
            upcoming.pollFirstEntry();
            upcomingCount--;
        }
    }

    private boolean isAtHand(
            CurrentState now, SetId id, HashedSet set, @Nullable ByteString offered, ByteString sender) {
        Upcoming expected = new Upcoming(
                HashedSet.copy(set.id()), HashedSet.copy(set.hashes().privateHash()));
        // A repeated transaction has no sets of its own.
        if (tables.chain
                .positionOf(set.id())
                .filter(first -> first.block() < id.place().block())
                .isPresent()) {
            return true;
        }
        if (upcomingCount < MAX_UPCOMING && upcoming.put(id, expected) == null) {
            upcomingCount++;
        }
        return offered == null
                ? tables.pushed.has(expected.transaction(), id.collection(), expected.hash())
                : offer(now, id, expected, List.of(offered), sender).isSettled();
    }

    /** The hash of a set whose block is verified and not committed. From any thread. */
    Optional<ByteString> expectedHash(SetId set) {
        return Optional.ofNullable(upcoming.get(set)).map(Upcoming::hash);
    }

    /** Takes the first of some payloads that matches a set. */
    Receipt offer(SetId id, List<ByteString> payloads, ByteString sender) {
        return offer(state.get(), id, upcoming.get(id), payloads, sender);
    }

    private Receipt offer(
            CurrentState now, SetId id, @Nullable Upcoming expected, List<ByteString> payloads, ByteString sender) {
        long block = id.place().block();
        if (expected == null || now.isCommitted(block)) {
            return now.isCommitted(block) ? applyLate(now, id, payloads) : Receipt.TOO_EARLY;
        }
        Optional<ByteString> set = payloads.stream()
                .filter(payload -> Sha256.of(payload).equals(expected.hash()))
                .findFirst();
        boolean stored = set.isPresent()
                && tables.pushed
                        .add(
                                new PrivateWriteSet(
                                        expected.transaction(), id.collection(), set.get(), block, Optional.empty()),
                                sender,
                                tables.now(),
                                height.getAsLong())
                        .isAccepted();
        if (now.store().betweenCommits(() -> now.isCommitted(block))) {
            removePushes(expected.transaction());
            return applyLate(now, id, payloads);
        }
        if (set.isEmpty()) {
            return Receipt.MISMATCH;
        }
        return stored ? Receipt.TAKEN : Receipt.TOO_EARLY;
    }

    private void removePushes(ByteString transaction) {
        tables.deferred.finish();
        tables.write(changes -> tables.pushed.remove(changes.open, changes.batch, transaction));
    }

    /** Hashes and parses outside the lock, so that no commit waits for a large set; only a purge in between makes that count for nothing. From any thread. */
    Receipt applyLate(CurrentState now, SetId id, List<ByteString> payloads) {
        while (true) {
            // In this order, since the scan may note the set between the two reads.
            boolean scanned = scan.hasPassed(id.block());
            Optional<MissingNote> note = tables.note(id);
            if (note.isEmpty()) {
                return scanned || tables.set(id).isPresent() ? Receipt.NOT_NEEDED : Receipt.TOO_EARLY;
            }
            if (!scan.complete().test(id)) {
                return Receipt.TOO_EARLY;
            }
            Optional<PrivateSet> set = payloads.stream()
                    .flatMap(payload -> note.get().expected().match(payload).stream())
                    .findFirst();
            if (set.isEmpty()) {
                return Receipt.MISMATCH;
            }
            if (now.store()
                    .betweenCommits(() -> note.equals(tables.note(id))
                            && apply(now, id, set.get(), note.get().expiry()))) {
                return Receipt.TAKEN;
            }
        }
    }

    private boolean apply(CurrentState now, SetId id, PrivateSet set, long expiry) {
        List<ByteString> keys = new ArrayList<>();
        tables.write(changes -> {
            changes.store(id, set, expiry);
            keys.addAll(
                    changes.putValues(id.collection(), set, key -> now.store().get(id.collection(), key)));
        });
        tables.late.increment();
        tables.tell(listener -> listener.arrived(id, keys));
        return true;
    }
}
