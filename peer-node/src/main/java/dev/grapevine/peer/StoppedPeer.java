package dev.grapevine.peer;

import static dev.grapevine.ledger.lifecycle.Operation.ROLLBACK;

import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.audit.AuditText;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.Restore;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.BlockSupply;
import dev.grapevine.ledger.repair.LedgerRepair;
import dev.grapevine.ledger.repair.RepairOutcome;
import dev.grapevine.ledger.rocks.ChannelMarks.Mark;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.takeover.GoPeerLock;
import dev.grapevine.ledger.takeover.GoPeerSurvey;
import dev.grapevine.ledger.takeover.HandBack;
import dev.grapevine.ledger.takeover.Takeover;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.node.storage.FolderLock;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.config.ServiceSettings;
import dev.grapevine.peer.replication.PeerSettings;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.VerifiedLedger;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ForkJoinPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the data directory of a peer that is not running, as Fabric's offline {@code peer node} commands do and with
 * their error texts. It is the offline counterpart of {@link GossipPeer#admin}, and its methods block.
 *
 * <p>Each operation can be killed and repeated. The operations also apply to a Go peer's channels that have not been
 * taken over yet, but only {@code handBack} writes into the Go peer's directories.
 */
@PublicApi
public final class StoppedPeer {
    private static final Logger LOG = LoggerFactory.getLogger(StoppedPeer.class);
    private static final String BUSY = "as another peer node command is executing, wait for that command to complete"
            + " its execution or terminate it before retrying: ";

    private final FolderLock lock;
    private final LedgerDirectory ledgers;
    private final ValidationSettings validation;

    /** Only a repair validates blocks and touches private data. */
    private final ValidationSettings repairing;

    private final Takeover takeover;

    /** Works on a stopped peer. */
    @FunctionalInterface
    public interface Operation {
        void run(StoppedPeer peer) throws IOException;
    }

    /** The directory is missing or has no channel, so it is probably not the one that the operator means. */
    public static final class NoLedgersException extends IOException {
        private static final long serialVersionUID = 1L;

        private NoLedgersException(Path directory) {
            super(directory.toAbsolutePath() + (Files.exists(directory) ? " contains no ledger" : " does not exist")
                    + "; check peer.fileSystemPath");
        }
    }

    private StoppedPeer(
            Path directory, Path snapshots, ValidationSettings validation, FolderLock lock, LedgerDirectory ledgers) {
        this.lock = lock;
        this.ledgers = ledgers;
        this.repairing = validation;
        this.validation = new ValidationSettings(validation.database(), validation.provider(), Runnable::run)
                .withHistory(validation.history());
        this.takeover = new Takeover(directory, snapshots, ledgers, this.validation);
    }

    /**
     * Restores the backup of this number from the directory {@code backups}. A peer can then start on {@code target}.
     * Private values that the backup lacks, and that no other peer can send, are logged.
     *
     * @throws IOException if the target is in use or not empty, or the backup is missing or damaged
     */
    public static void restore(Path backups, long number, Path target, Progress progress) throws IOException {
        BackupDirectory directory = new BackupDirectory(backups);
        for (VerifiedLedger ledger : new Restore(directory, directory.read(number)).into(target, progress)) {
            new AuditText(ledger.getPrivateState()).logFaults(LOG, new ChannelId(ledger.getChannel()));
            if (ledger.getDamageCount() > 0) {
                throw new IOException(
                        "backup " + number + " is restored, but its ledger of channel " + ledger.getChannel()
                                + " is damaged: " + ledger.getDamage(0) + "; run 'grapevine ledger repair'");
            }
        }
    }

    /**
     * Runs an operation while the peer's data directory is locked.
     *
     * @throws IOException if a peer or another command is using the directory, or the operation fails
     */
    public static void change(PeerOptions options, Operation operation) throws IOException {
        change(
                options.nodeOptions().storage(),
                options.nodeOptions().identity().mspId(),
                options.settings(),
                options.serviceSettings(),
                operation);
    }

    /** The same without the peer's identity, which no operation needs: as in Fabric, the commands work in a shell that is set up for a client. */
    @Internal
    public static void change(PeerConfiguration configuration, Operation operation) throws IOException {
        change(
                configuration.node().fileSystemPath(),
                configuration.node().localMspId(),
                configuration.settings(),
                configuration.services(),
                operation);
    }

    private static void change(
            Path directory, MspId organisation, PeerSettings settings, ServiceSettings services, Operation operation)
            throws IOException {
        Path snapshots = PeerOptions.snapshots(directory, services);
        if (!Files.isDirectory(LedgerFile.rootIn(directory)) && !Files.isDirectory(directory.resolve("ledgersData"))) {
            throw new NoLedgersException(directory);
        }
        try (FolderLock lock = FolderLock.tryTake(directory, FolderFormat.CURRENT)
                        .orElseThrow(() -> new IOException(
                                BUSY + "lock is already acquired on file " + directory.resolve("lock")));
                GoPeerLock goPeer = GoPeerLock.take(directory);
                LedgerDirectory ledgers = LedgerDirectory.open(LedgerFile.rootIn(directory), snapshots, Meters.NONE)) {
            ValidationSettings validation = PeerParts.validation(
                    organisation, settings, services, SignatureProvider.bouncyCastle(), ForkJoinPool.commonPool());
            operation.run(new StoppedPeer(directory, snapshots, validation, lock, ledgers));
        } catch (GoPeerLock.HeldException e) {
            throw new IOException(BUSY + e.getMessage(), e);
        }
    }

    /** Makes the peer start without a channel, and refuse to join it, until the channel is resumed. */
    public void pause(String name) throws IOException {
        ChannelId channel = existing(name, "");
        lock.claim();
        ledgers.pause(channel);
        LOG.info("The channel [{}] has been successfully paused", channel);
    }

    /** Makes the peer open a channel again that it or the Go peer has paused, or that it has left. */
    public void resume(String name) throws IOException {
        ChannelId channel = existing(name, "");
        lock.claim();
        if (takeover.offers(channel)) {
            ledgers.marks().set(channel, Mark.RESUMED);
        }
        ledgers.resume(channel);
        LOG.info("The channel [{}] has been successfully resumed", channel);
    }

    /** Deletes a channel's blocks, state and private data. The channel can be joined again, and then begins at block 0. */
    public void unjoin(String name) throws IOException {
        ChannelId channel = existing(name, "unjoin channel [" + name + "]: ");
        lock.claim();
        // The pause keeps a half-removed channel closed, and lets a repeated command find it.
        ledgers.pause(channel);
        if (takeover.offers(channel)) {
            ledgers.marks().set(channel, Mark.UNJOINED);
            LOG.warn("The Go peer's files still contain the channel's blocks and private data: channel={}", channel);
        }
        ledgers.remove(channel);
        ledgers.marks().clear(channel, Mark.PAUSED);
        LOG.info("The channel [{}] has been successfully unjoined", channel);
    }

    /** Drops the state, history and indexes of all channels, which the next start rebuilds. A damaged ledger is repaired and rebuilt at once. */
    public void rebuildDatabases() throws IOException {
        requireWholeChains("rebuild databases", activeAndPaused());
        each("rebuild databases", ledgers.joined(), channel -> {
            RepairOutcome outcome = repair(channel, Long.MAX_VALUE);
            // Results can differ if this command has other settings than the peer, which then has to compute them.
            if (!outcome.rebuilt() || outcome.changesResults()) {
                orderAudit(channel);
                ledgers.clearState(channel, validation);
                LOG.info("Dropped the state, which the next start rebuilds: channel={}", channel);
            }
            AuditText audit = new AuditText(outcome.privateData().audit());
            if (outcome.rebuilt() && audit.hasFailed()) {
                throw new IOException("its damaged ledger is repaired, but " + String.join("\n", audit.lines()));
            }
        });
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
        RepairOutcome outcome = new LedgerRepair(channel, ledgers.database(channel), repairing, BlockSupply.NONE)
                .run(Beginning.GENESIS, neededHeight, Progress.announcing(LOG::warn));
        outcome.deviation()
                .ifPresent(how -> LOG.warn("A repair has changed the results: channel={} reason={}", channel, how));
        new AuditText(outcome.privateData().audit()).logFaults(LOG, channel);
        Repairs.finish(ledgers, channel, Repairs.describe(channel, outcome), outcome.rebuilt());
        return outcome;
    }

    /** The ledgers, for an operation that changes them. */
    LedgerDirectory claimLedgers() throws IOException {
        lock.claim();
        return ledgers;
    }

    /**
     * Removes a channel's blocks after {@code block}, and drops its state. The private data stays. The next start fetches the blocks again, and
     * endorses nothing until it has them all.
     *
     * @param block unsigned
     */
    public void rollback(String name, long block) throws IOException {
        ChannelId channel = find(name).orElseThrow(() -> absent("ledgerID [" + name + "]"));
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

    /** Rolls all channels back to their genesis blocks. */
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
        orderAudit(channel);
        ledgers.truncate(channel, height, validation);
    }

    /** The state is rebuilt only when the peer runs, so its next scheduled check has to audit the result. */
    private void orderAudit(ChannelId channel) throws IOException {
        Files.deleteIfExists(LedgerFile.VERIFIED.in(takeover.folder(), channel));
    }

    /** The height that a channel would have at the next start. */
    private long height(ChannelId channel) throws IOException {
        return Math.max(storedHeight(channel), takeover.offeredHeight(channel));
    }

    private long storedHeight(ChannelId channel) {
        return ledgers.contains(channel) ? ledgers.height(channel) : 0;
    }

    private SortedSet<ChannelId> activeAndPaused() throws IOException {
        SortedSet<ChannelId> channels = new TreeSet<>(ledgers.joined());
        channels.addAll(takeover.pending());
        return channels;
    }

    /** Claims the directory first, since opening a ledger upgrades it. */
    private void requireWholeChains(String action, Set<ChannelId> channels) throws IOException {
        if (channels.isEmpty()) {
            throw new NoLedgersException(takeover.folder());
        }
        lock.claim();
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

    private Optional<ChannelId> find(String name) throws IOException {
        if (!ChannelId.isLegal(name)) {
            return Optional.empty();
        }
        ChannelId channel = new ChannelId(name);
        return ledgers.contains(channel) || takeover.offers(channel) ? Optional.of(channel) : Optional.empty();
    }

    /** Prepares to hand private data back to the Go peer. The result is valid only while the operation runs. */
    @Internal
    public HandBack handBack() throws IOException {
        MspId organisation = Objects.requireNonNull(repairing.privateData()).organisation();
        HandBack handBack = new HandBack(takeover.folder(), channel -> {
            StoredForks.report(ledgers, channel, organisation);
            return ledgers.lifecycles().of(channel).conditions().has(Condition.FORKED);
        });
        lock.claim();
        return handBack;
    }

    /** Whether the Go peer's ledgers have the data format of Fabric v1, which only a Go peer can upgrade. */
    @Internal
    public boolean hasFormatOfV1() throws IOException {
        return GoPeerSurvey.hasFormatOfV1(takeover.folder());
    }

    private ChannelId existing(String name, String context) throws IOException {
        if (ChannelId.isLegal(name) && ledgers.marks().has(new ChannelId(name), Mark.PAUSED)) {
            return new ChannelId(name);
        }
        return find(name).orElseThrow(() -> absent(context + "cannot update ledger status, ledger [" + name + "]"));
    }

    private IOException absent(String ledger) {
        return new IOException(
                ledger + " does not exist in " + takeover.folder().toAbsolutePath());
    }
}
