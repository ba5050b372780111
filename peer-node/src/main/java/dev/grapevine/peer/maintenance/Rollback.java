package dev.grapevine.peer.maintenance;

import static dev.grapevine.ledger.lifecycle.Operation.ROLLBACK;

import dev.grapevine.base.Printable;
import dev.grapevine.ledger.audit.AuditText;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.BlockSupply;
import dev.grapevine.ledger.repair.LedgerRepair;
import dev.grapevine.ledger.repair.RepairOutcome;
import dev.grapevine.migration.takeover.Takeover;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops a stopped peer's state, and also its newest blocks in a rollback or a reset. The next start rebuilds the state,
 * and audits it.
 *
 * <p>The audit is part of the scheduled verification, which begins within ten minutes after the rebuild and logs any
 * fault.
 */
public final class Rollback {
    private static final Logger LOG = LoggerFactory.getLogger(Rollback.class);

    private final StoppedLedgers stopped;
    private final LedgerDirectory ledgers;
    private final Takeover takeover;

    public Rollback(StoppedLedgers stopped) {
        this.stopped = stopped;
        this.ledgers = stopped.ledgers();
        this.takeover = stopped.takeover();
    }

    public void rebuildDatabases() throws IOException {
        requireWholeChains("rebuild databases", activeAndPaused());
        each("rebuild databases", ledgers.joined(), channel -> {
            RepairOutcome outcome = repair(channel, Long.MAX_VALUE);
            // Results can differ if this command has other settings than the peer, which then has to compute them.
            if (!outcome.rebuilt() || outcome.changesResults()) {
                PeerVerification.order(takeover.folder(), channel);
                ledgers.clearState(channel, stopped.validation());
                LOG.info("Dropped the state, which the next start rebuilds: channel={}", channel);
            }
            AuditText audit = new AuditText(outcome.privateData().audit());
            if (outcome.rebuilt() && audit.hasFailed()) {
                throw new IOException("its damaged ledger is repaired, but " + String.join("\n", audit.lines()));
            }
        });
    }

    public void rollback(String name, long block) throws IOException {
        ChannelId channel = stopped.find(name).orElseThrow(() -> stopped.absent("ledgerID [" + name + "]"));
        SortedSet<ChannelId> channels = activeAndPaused();
        channels.add(channel);
        requireWholeChains("rollback any channel", channels);
        if (ledgers.contains(channel)) {
            repair(channel, block < 0 || block == Long.MAX_VALUE ? Long.MAX_VALUE : block + 1);
        }
        long last = height(channel) - 1;
        // The command succeeds again if it was killed after its last write.
        boolean isRepeated = block == last && ledgers.preResetHeight(channel).read() > last + 1;
        if (!isRepeated && (last < 0 || Long.compareUnsigned(block, last) >= 0)) {
            throw new IOException("target block number [" + Long.toUnsignedString(block)
                    + "] should be less than the biggest block number [" + Math.max(last, 0) + "]");
        }
        shorten(channel, block + 1);
        LOG.info("The channel [{}] has been successfully rolled back to the block number [{}]", channel, block);
    }

    public void reset() throws IOException {
        SortedSet<ChannelId> channels = activeAndPaused();
        requireWholeChains("reset channels", channels);
        each("reset the ledger", channels, channel -> {
            if (ledgers.contains(channel)) {
                repair(channel, 1);
            }
            shorten(channel, 1);
        });
        LOG.info("All channel ledgers have been successfully reset to the genesis block");
    }

    private interface ChannelStep {
        void run(ChannelId channel) throws IOException;
    }

    /** A channel that fails does not keep the others from their turn. */
    private static void each(String action, Collection<ChannelId> channels, ChannelStep step) throws IOException {
        List<String> failures = new ArrayList<>();
        for (ChannelId channel : channels) {
            try {
                step.run(channel);
            } catch (IOException | LedgerException e) {
                failures.add("channel [" + channel + "]: " + Printable.reason(e));
            }
        }
        if (!failures.isEmpty()) {
            throw new IOException("cannot " + action + " of " + String.join("; ", failures)
                    + (failures.size() < channels.size() ? ". The other channels are done" : ""));
        }
    }

    /** Damaged files would outlast the operation, so it begins with a check, and with a repair that calls no other node. */
    private RepairOutcome repair(ChannelId channel, long neededHeight) throws IOException {
        LedgerRepair repair =
                new LedgerRepair(channel, ledgers.database(channel), stopped.repairing(), BlockSupply.NONE);
        Progress progress = Progress.announcing(LOG::warn);
        RepairOutcome outcome = repair.run(Beginning.GENESIS, neededHeight, progress);
        outcome.deviation()
                .ifPresent(how -> LOG.warn("A repair has changed the results: channel={} reason={}", channel, how));
        new AuditText(outcome.privateData().audit()).logFaults(LOG, channel);
        Repairs.cleanUp(repair, outcome, progress);
        Repairs.report(ledgers, channel, Repairs.describe(channel, outcome));
        return outcome;
    }

    /** Whichever step a kill interrupts, the peer has either its old blocks or the record of its old height. */
    private void shorten(ChannelId channel, long height) throws IOException {
        long former = height(channel);
        if (storedHeight(channel) < height) {
            takeover.copyBelow(channel, height);
        }
        if (former > height) {
            ledgers.preResetHeight(channel).raise(former);
            takeover.ignoreBlocks(channel);
        }
        PeerVerification.order(takeover.folder(), channel);
        ledgers.truncate(channel, height, stopped.validation());
    }

    /** The height that a channel would have at the next start. */
    private long height(ChannelId channel) throws IOException {
        return Math.max(storedHeight(channel), takeover.offeredHeight(channel));
    }

    private long storedHeight(ChannelId channel) {
        return ledgers.contains(channel) ? ledgers.height(channel) : 0;
    }

    public SortedSet<ChannelId> activeAndPaused() throws IOException {
        SortedSet<ChannelId> channels = new TreeSet<>(ledgers.joined());
        channels.addAll(takeover.pending());
        return channels;
    }

    /** Claims the directory first, since opening a ledger upgrades it. */
    private void requireWholeChains(String action, Set<ChannelId> channels) throws IOException {
        stopped.lock().claim();
        List<String> partial = new ArrayList<>();
        for (ChannelId channel : channels) {
            if (ledgers.contains(channel) ? refusesRollback(channel) : !takeover.hasGenesis(channel)) {
                partial.add(channel.name());
            }
        }
        if (!partial.isEmpty()) {
            throw new IOException("cannot " + action + " because the peer contains channel(s) ["
                    + String.join(" ", partial) + "] that were bootstrapped from snapshot or pruned");
        }
    }

    /** A ledger that is too damaged to tell must not block the other channels. Its own repair refuses if it lacks its first blocks. */
    private boolean refusesRollback(ChannelId channel) {
        try (BlockStore store = ledgers.openStore(channel)) {
            return store.conditions().rule(ROLLBACK).refuses();
        } catch (LedgerException e) {
            if (e.damage().isEmpty()) {
                throw e;
            }
            return false;
        }
    }
}
