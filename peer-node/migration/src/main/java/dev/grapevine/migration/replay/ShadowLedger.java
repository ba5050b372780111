package dev.grapevine.migration.replay;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.BlockValidator;
import dev.grapevine.ledger.ValidationRun;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ChainInfo;
import dev.grapevine.ledger.blockstore.GoResults;
import dev.grapevine.ledger.commit.ChannelStores;
import dev.grapevine.ledger.commit.RuleHistory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.pvtstore.CurrentState;
import dev.grapevine.ledger.pvtstore.PrivateTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.snapshot.StateComparison;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.shadow.Tally;
import dev.grapevine.proto.shadow.TallyOrBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;

/**
 * A ledger that is filled with a Go peer's blocks, and counts how the two peers' results compare. It has the format of a peer's ledger, so
 * that a takeover can adopt it. It is used by one thread.
 */
public final class ShadowLedger implements AutoCloseable {
    private static final byte[] TALLY = "shadow-tally".getBytes(StandardCharsets.UTF_8);
    private static final int SCAN_STEPS = 100;

    private final BlockStore store;
    private final ChannelStores stores;
    private final Chain chain;
    private final BlockValidator validator;
    private final ValidationRun run;
    private final BlockComparison comparison;
    private final Tally.Builder tally;
    private ChainInfo added;
    private ChainInfo decided;

    private ShadowLedger(ChannelId channel, BlockStore store, ValidationSettings settings, Differences differences)
            throws IOException {
        this.store = store;
        this.chain = new Chain(store);
        this.added = chain.info();
        this.decided = added;
        this.tally = tallyOf(store).toBuilder();
        this.stores = ChannelStores.open(channel, store, settings, Meters.NONE, Instant::now);
        stores.state()
                .register(write -> write.batch()
                        .put(write.open().of(Table.NOTES), TALLY, tally.build().toByteArray()));
        this.validator = stores.validator(
                channel, settings, RuleHistory.resume(store, settings.releases().named(channel)));
        this.run = new ValidationRun(validator, settings.workers());
        this.comparison = new BlockComparison(validator, new GoResults(store), settings.database(), differences, tally);
        if (stores.state().savepoint().height() == 0) {
            validator.commit(validator.rules().examine(store.load(0)));
        }
    }

    /** Opens a ledger that has at least a genesis block or a snapshot. */
    public static ShadowLedger open(
            ChannelId channel, Path database, ValidationSettings settings, Differences differences) throws IOException {
        BlockStore store = BlockStore.open(channel, database);
        try {
            return new ShadowLedger(channel, store, settings, differences);
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    public static Tally tallyOf(BlockStore store) {
        try {
            return Tally.parseFrom(store.get(Table.NOTES, TALLY).orElse(new byte[0]));
        } catch (InvalidProtocolBufferException e) {
            throw store.damaged("the shadow's counts do not parse", e);
        }
    }

    /** The number of the next block to add. */
    public long next() {
        return added.height();
    }

    /**
     * Adds the next block, which is compared by the next {@link #finish} at the latest.
     *
     * @throws BrokenChainException if the block is damaged, does not continue the chain, or has no validation codes
     * @throws UndecidableException if a block cannot be applied. The ledger then takes no further block
     */
    public void add(Block block) throws BrokenChainException {
        BlockHeader header = block.getHeader();
        if (header.getNumber() != added.height() || !header.getPreviousHash().equals(added.currentHash())) {
            throw new BrokenChainException(
                    "the Go peer's block " + added.height() + " does not continue the shadow's chain; either"
                            + " the block is damaged, or the shadow has followed another network with a channel of this name");
        }
        if (!header.getDataHash().equals(BlockHash.ofData(block))) {
            throw new BrokenChainException("the Go peer's block " + added.height()
                    + " is damaged: its data does not have the hash in its header");
        }
        if (GoResults.in(block).isEmpty()) {
            throw new BrokenChainException("the Go peer's block " + added.height() + " lacks validation codes");
        }
        while (!run.hasRoom()) {
            decideNext();
        }
        run.add(block);
        added = ChainInfo.after(header);
    }

    /** Compares the blocks that were added, and makes them durable. It fails as {@link #add} does. */
    public void finish() {
        while (run.size() > 0) {
            decideNext();
        }
        sync();
    }

    private void decideNext() {
        try {
            BlockHeader header = run.decide(comparison::decide).block().getHeader();
            decided = ChainInfo.after(header);
        } catch (UndecidableException e) {
            sync();
            throw e;
        }
    }

    private void sync() {
        if (decided.height() > chain.height()) {
            store.sync();
            chain.advance(decided);
        }
    }

    /** Whether a snapshot after the last added block would tell anything new. The first difference is kept. */
    public boolean wantsSnapshot() {
        boolean isLoaded = chain.first() > 0 && next() == firstDecided(tally, decided.height());
        return !isLoaded
                && (!tally.hasState()
                        || (tally.getState().getDifferentKeys() == 0
                                && tally.getState().getBlock() < next() - 1));
    }

    /** Returns the first block that the shadow has decided itself. The earlier ones are the genesis block, or lie before a snapshot. */
    public static long firstDecided(TallyOrBuilder tally, long height) {
        return height
                - tally.getComparedBlocks()
                - tally.getTrustedList().stream()
                        .mapToLong(Tally.Trusted::getBlocks)
                        .sum();
    }

    /** Compares the state with the Go peer's snapshot of the last finished block, and stores the result in the tally. */
    public void compareState(Snapshot snapshot, Path scratch) throws IOException {
        long block = chain.height() - 1;
        StateComparison.Result result;
        try (StoreView view = stores.state().view()) {
            result = StateComparison.of(snapshot, view, store.lastBlock(block), scratch);
        }
        tally.setState(Tally.State.newBuilder()
                .setBlock(block)
                .setKeys(result.keys())
                .setDifferentKeys(result.differentKeys())
                .addAllDifferences(result.differences()));
        stores.state().write(onlyTheTally -> {});
        store.sync();
    }

    /** The state after the last finished block. */
    public WorldState state() {
        return stores.state();
    }

    /** Records the time that transactions have taken, for the speed in the report. */
    public void addTiming(long transactions, long nanos) {
        tally.setTimedTransactions(tally.getTimedTransactions() + transactions)
                .setTimedNanos(tally.getTimedNanos() + nanos);
        stores.state().write(onlyTheTally -> {});
    }

    /** Goes on listing the private data that a peer would lack, so that its takeover need not read old blocks. Returns false if the list is complete. */
    public boolean listMissingPrivateData() {
        PrivateTables tables = stores.privateTables();
        CurrentState now = new CurrentState(stores.state(), validator.rules().config(), null);
        int steps = 0;
        while (tables != null && steps < SCAN_STEPS && tables.scanForMissing(now)) {
            steps++;
        }
        return steps > 0;
    }

    public Tally tally() {
        return tally.build();
    }

    /** The blocks that are compared and durable. */
    public Chain chain() {
        return chain;
    }

    @Override
    public void close() {
        stores.indexes().close();
        store.close();
    }
}
