package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.MissingCount;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.privatedata.TransactionSets;
import dev.grapevine.ledger.pvtstore.rows.MissingNote;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.PushWriter;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.PrivateValues;
import dev.grapevine.ledger.statedb.StateSnapshot;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.PrivateStateAudit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.hyperledger.fabric.protos.gossip.PvtDataPayload;
import org.hyperledger.fabric.protos.ledger.rwset.TxPvtReadWriteSet;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/**
 * The private data of a channel: the sets that wait for their transactions, the sets of committed blocks, the values, and the list of missing
 * sets. Methods with a parameter {@code done} never block, and tell it on a thread of the ledger. The others read from disk: any thread may
 * call them, the node's loop should not.
 */
public final class ChannelPrivateData implements PrivateLedger, AutoCloseable {
    private final PrivateTables tables;
    private final Supplier<CurrentState> state;
    private final MissingScan scan;
    private final PrivateIntake intake;
    private final PushWriter writer;
    private final Executor readers;
    private final CopyProof copyProof;
    final PrivateUpkeep upkeep;

    /**
     * @param height number of blocks that are here, also where the state is behind
     * @param readers may wait for the disk
     */
    public ChannelPrivateData(
            PrivateTables tables,
            Supplier<CurrentState> state,
            LongSupplier height,
            Scheduler clock,
            Executor readers) {
        this.readers = readers;
        this.tables = tables;
        this.state = state;
        this.scan = new MissingScan(tables, state);
        this.intake = new PrivateIntake(tables, state, height, scan);
        this.writer = new PushWriter(tables.channel.name(), tables.chain::laterSync);
        tables.deferred.tryFinish();
        this.copyProof =
                new CopyProof(tables, task -> new CopySurvey(tables, state.get(), intake, this::importPush, task));
        this.upkeep = new PrivateUpkeep(tables, scan, state, clock, copyProof);
    }

    private boolean importPush(PrivateWriteSet set) {
        CompletableFuture<Boolean> isKept = new CompletableFuture<>();
        keepImported(
                List.of(set),
                (verdicts, failure) ->
                        isKept.complete(verdicts != null && verdicts.getFirst().isAccepted()));
        return isKept.join();
    }

    @Override
    public void keep(
            PrivateWriteSet set, ByteString sender, BiConsumer<@Nullable Verdict<Kept>, @Nullable Throwable> done) {
        writer.add(() -> intake.push(set, sender, false), true, done);
    }

    @Override
    public void keepEndorsed(PrivateWriteSet set, BiConsumer<@Nullable Verdict<Kept>, @Nullable Throwable> done) {
        writer.add(() -> intake.push(set, TransientStore.SELF, true), true, done);
    }

    /** As {@link #keepEndorsed}, for the transient store of a Go peer that ran here before. No quota applies to these sets. */
    public void keepImported(
            List<PrivateWriteSet> sets, BiConsumer<@Nullable List<Verdict<Kept>>, @Nullable Throwable> done) {
        writer.add(
                () -> sets.stream()
                        .map(set -> intake.push(set, TransientStore.IMPORTED, true))
                        .toList(),
                true,
                done);
    }

    @Override
    public void prepare(
            Block block,
            List<ByteString> attached,
            ByteString sender,
            BiConsumer<@Nullable List<MissingSet>, @Nullable Throwable> done) {
        writer.add(() -> intake.prepare(block, attached, sender), false, done);
    }

    @Override
    public void offer(
            Map<SetId, List<ByteString>> sets,
            ByteString sender,
            BiConsumer<@Nullable Map<SetId, Receipt>, @Nullable Throwable> done) {
        writer.add(
                () -> sets.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, set -> intake.offer(set.getKey(), set.getValue(), sender))),
                true,
                done);
    }

    /** Stores those of some values whose hashes the state has, with or without their write sets. The result is their number. */
    public void recover(List<PlainValue> values, BiConsumer<@Nullable Long, @Nullable Throwable> done) {
        writer.add(() -> values.stream().filter(value -> value.recover(tables)).count(), true, done);
    }

    /** Compares the values with their hashes, as {@link ValueAudit#run} does. */
    public PrivateStateAudit audit(LongConsumer read) {
        return ValueAudit.of(tables, state.get()).run(read);
    }

    public PrivateRemedies remedies() {
        return new PrivateRemedies(tables, state);
    }

    public ChannelErasure erasure() {
        return upkeep.purges;
    }

    public CopyProof copyProof() {
        return copyProof;
    }

    public ImportRecord importRecord() {
        return new ImportRecord(tables);
    }

    /** Tells the listeners that the import of a Go peer's private data has ended. */
    public void announceImport() {
        tables.tell(PrivateDataListener::listChanged);
    }

    @Override
    public <T> void read(Supplier<T> query, BiConsumer<@Nullable T, @Nullable Throwable> done) {
        var unused = CompletableFuture.supplyAsync(query, readers)
                .whenComplete((result, failure) -> done.accept(result, failure == null ? null : failure.getCause()));
    }

    @Override
    public long height() {
        return state.get().height();
    }

    @Override
    public List<PvtDataElement> find(List<PvtDataDigest> wanted, Predicate<Policy> mayHave, long maxBytes) {
        long height = state.get().height();
        List<PvtDataElement> found = search(mayHave).find(wanted, maxBytes, intake::expectedHash);
        // A commit during the search moves sets out of the transient store, where the search may have missed them.
        boolean overtaken = state.get()
                .store()
                .betweenCommits(() -> wanted.stream()
                        .map(PvtDataDigest::getBlockSeq)
                        .anyMatch(block -> Long.compareUnsigned(block, height) >= 0
                                && state.get().isCommitted(block)));
        return overtaken ? search(mayHave).find(wanted, maxBytes, intake::expectedHash) : found;
    }

    private PrivateSearch search(Predicate<Policy> mayHave) {
        return new PrivateSearch(tables, state.get(), mayHave);
    }

    @Override
    public List<List<ByteString>> attachments(long first, int count, Predicate<Policy> mayHave, long maxBytes) {
        PrivateSearch search = search(mayHave);
        List<List<ByteString>> blocks = new ArrayList<>();
        long room = maxBytes;
        for (int index = 0; index < count; index++) {
            List<ByteString> payloads = TransactionSets.join(search.forPeer(first + index, room)).entrySet().stream()
                    .map(sets -> PvtDataPayload.newBuilder()
                            .setTxSeqInBlock(sets.getKey())
                            .setPayload(sets.getValue().toByteString())
                            .build()
                            .toByteString())
                    .toList();
            room -= payloads.stream().mapToLong(ByteString::size).sum();
            blocks.add(payloads);
        }
        return blocks;
    }

    /**
     * The sets of a block that a client may have, by the positions of their transactions.
     *
     * @param mayHave whether the client satisfies the member policy of a collection
     * @param implicitForAll whether every reader gets the implicit collections of this organisation, as on a Go peer
     */
    public Map<Long, TxPvtReadWriteSet> forClient(long block, Predicate<Policy> mayHave, boolean implicitForAll) {
        PrivateSearch search = search(mayHave);
        return TransactionSets.join(search.ofBlock(block, Long.MAX_VALUE, search.forClient(implicitForAll)));
    }

    /**
     * As {@link #forClient}, for a client that must get all write sets of the block.
     *
     * @param content returns the block with its validation codes
     * @throws ReadRefusedException if one of them is missing and its loss is not accepted, or if the peer cannot tell
     */
    public Map<Long, TxPvtReadWriteSet> allForClient(
            long block, Supplier<Block> content, Predicate<Policy> mayHave, boolean implicitForAll) {
        requireKnown(block);
        // The check comes first, because a write set may arrive between the two reads.
        deliveryCheck(block, mayHave, implicitForAll).require(content);
        Map<Long, TxPvtReadWriteSet> sets = forClient(block, mayHave, implicitForAll);
        // A rebuild may have dropped the definitions meanwhile.
        requireKnown(block);
        return sets;
    }

    private void requireKnown(long block) {
        if (!state.get().isCommitted(block) || isPending(block)) {
            throw new ReadRefusedException(
                    Simulator.NOT_AVAILABLE + ": this peer cannot tell which write sets block " + block + " has");
        }
    }

    private DeliveryCheck deliveryCheck(long block, Predicate<Policy> mayHave, boolean implicitForAll) {
        return new DeliveryCheck(tables, state.get(), search(mayHave), implicitForAll, block);
    }

    /** Since when a set of a block is missing that {@link #forClient} would give; empty if there is none, or if its loss was accepted. */
    public Optional<Instant> missingSince(long block, Predicate<Policy> mayHave, boolean implicitForAll) {
        if (!state.get().isCommitted(block)) {
            return Optional.empty();
        }
        return deliveryCheck(block, mayHave, implicitForAll)
                .listed()
                .flatMap(set -> tables.note(set).stream())
                .map(note -> Instant.ofEpochSecond(note.since()))
                .findFirst();
    }

    /**
     * Whether it is too early to say which write sets a block has: the state has yet to reach the block, as during a rebuild, a Go peer's
     * private data is being imported, or the search for missing write sets has yet to reach the block.
     */
    public boolean isPending(long block) {
        CurrentState now = state.get();
        return (now.obstacle() == null && !now.isCommitted(block))
                || tables.chain.conditions().has(Condition.IMPORTING)
                || (tables.chain.conditions().has(Condition.SCANNING) && !scan.hasPassed(block));
    }

    /** Whether any write set of this or a later block is stored. */
    public boolean hasSetsFrom(long block) {
        return tables.chain.use(open -> {
            try (RocksIterator rows = open.db().newIterator(open.of(Table.PRIVATE_SETS))) {
                rows.seek(Keys.number(block));
                rows.status();
                return rows.isValid();
            }
        });
    }

    /** Whether a collection is defined. */
    public boolean exists(Space collection) {
        return state.get().definition(collection).isPresent();
    }

    /** Whether somebody is a member of a collection today; {@code satisfies} judges the member policy. */
    public boolean isMember(Space collection, Predicate<Policy> satisfies) {
        return search(satisfies).isMemberOf(collection);
    }

    /** The private data that a committed transaction wrote to a collection, without purged keys; empty if it is not here or has expired. */
    public Optional<ByteString> set(Height place, Space collection) {
        return state.get().isCommitted(place.block()) ? tables.set(new SetId(place, collection)) : Optional.empty();
    }

    /** The entry of a private key with its plain value; empty if the key does not exist or its value is not here. */
    public Optional<StateEntry> value(Space collection, ByteString key) {
        try (StateSnapshot snapshot = tables.state.snapshot()) {
            return new StoredPrivateValues(tables, snapshot, state.get()).stored(collection, key);
        }
    }

    @Override
    public List<MissingSet> missing(@Nullable SetId after, int limit) {
        CurrentState now = state.get();
        Predicate<SetId> complete = scan.complete();
        Map<SetId, MissingNote> notes = new LinkedHashMap<>();
        tables.chain.run(open -> {
            try (RocksIterator rows = open.db().newIterator(open.of(Table.PRIVATE_MISSING))) {
                rows.seekForPrev(after == null ? Keys.number(now.height()) : PrivateRows.set(after));
                for (;
                        rows.isValid() && notes.size() < limit && complete.test(PrivateRows.set(rows.key()));
                        rows.prev()) {
                    SetId id = PrivateRows.set(rows.key());
                    if (!id.equals(after)) {
                        notes.put(id, MissingNote.parse(rows.value()).expecting(ExpectedSet.NOTHING));
                    }
                }
                rows.status();
            }
        });
        CollectionLookup collections = new CollectionLookup(tables.chain, now);
        List<MissingSet> page = new ArrayList<>();
        notes.forEach((id, note) -> page.add(new MissingSet(
                id,
                note.transaction(),
                Instant.ofEpochSecond(note.since()),
                note.expiry(),
                collections.members(id),
                Set.of())));
        return page;
    }

    /** The private values of a snapshot, for one simulation. */
    public PrivateValues values(StateSnapshot snapshot) {
        return new StoredPrivateValues(tables, snapshot, state.get());
    }

    @Override
    public List<MissingCount> missingCounts() {
        return tables.counts.list();
    }

    @Override
    public Runnable listen(PrivateDataListener listener) {
        return tables.listen(listener);
    }

    @Override
    public void close() {
        upkeep.close();
        writer.close();
    }
}
