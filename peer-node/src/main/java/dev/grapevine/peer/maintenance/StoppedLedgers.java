package dev.grapevine.peer.maintenance;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.lock.DirectoryOwner;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.rocks.ChannelMarks.Mark;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.migration.takeover.GoPeerLock;
import dev.grapevine.migration.takeover.HandBack;
import dev.grapevine.migration.takeover.Takeover;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.node.storage.FolderLock;
import dev.grapevine.peer.config.LedgerSettings;
import dev.grapevine.peer.config.LoadedOptions;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.setup.SetupMarks;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The locked directory of a peer that is not running. It also pauses, resumes and unjoins channels, as {@code StoppedPeer} describes.
 *
 * @param lock must be claimed before a change, which raises the directory's format
 * @param repairing the settings for a repair, which alone validates blocks and touches private data
 */
public record StoppedLedgers(
        FolderLock lock,
        LedgerDirectory ledgers,
        ValidationSettings validation,
        ValidationSettings repairing,
        Takeover takeover) {
    private static final Logger LOG = LoggerFactory.getLogger(StoppedLedgers.class);
    private static final String BUSY = "as another peer node command is executing, wait for that command to complete"
            + " its execution or terminate it before retrying: ";

    /** A peer's settings without its identity. */
    public record Settings(Path directory, MspId organisation, SettingValues values) {
        public static Settings of(LoadedOptions options) {
            return new Settings(
                    options.nodeOptions().storage(),
                    options.nodeOptions().identity().mspId(),
                    options.settings());
        }

        public static Settings of(PeerConfiguration configuration) {
            return new Settings(
                    configuration.node().fileSystemPath(), configuration.node().localMspId(), configuration.settings());
        }

        /** Whether Grapevine or a Go peer has created its directory of ledgers. */
        public boolean hasLedgers() throws IOException {
            return FileLookup.isDirectory(LedgerFile.rootIn(directory))
                    || FileLookup.isDirectory(directory.resolve("ledgersData"));
        }
    }

    /** Runs while the directory is locked. */
    public interface Work<T> {
        T run(StoppedLedgers stopped) throws IOException;
    }

    /** Locks the directory against Grapevine and against a Go peer. */
    public static <T> T change(Settings settings, Work<T> work) throws IOException {
        Path directory = settings.directory();
        return open(settings, true, BUSY + "lock is already acquired on file " + directory.resolve("lock"), work);
    }

    /** Leaves a Go peer's lock and the configured directory of snapshots alone. */
    static <T> T read(Settings settings, Work<T> work) throws IOException {
        Path directory = settings.directory();
        if (!FileLookup.exists(directory.resolve("format"))) {
            throw new IOException(directory + " is not the directory of a Grapevine peer: it has no file 'format'");
        }
        return open(
                settings,
                false,
                "another process is using " + directory + "; leave out --stopped if the peer is running",
                work);
    }

    private static <T> T open(Settings settings, boolean changes, String busy, Work<T> work) throws IOException {
        Path directory = settings.directory();
        Path root = LedgerFile.rootIn(directory);
        Path snapshots = LedgerSettings.snapshots(directory, settings.values());
        new DirectoryOwner(directory).requireOwnerOrRoot();
        try (FolderLock lock =
                        FolderLock.tryTake(directory, FolderFormat.CURRENT).orElseThrow(() -> new IOException(busy));
                GoPeerLock goPeer = changes ? GoPeerLock.take(directory) : null;
                LedgerDirectory ledgers = changes
                        ? LedgerDirectory.open(root, snapshots, Meters.NONE)
                        : LedgerDirectory.open(root, Meters.NONE)) {
            ValidationSettings repairing = LedgerSettings.validation(
                    settings.organisation(),
                    settings.values(),
                    SignatureProvider.bouncyCastle(),
                    ForkJoinPool.commonPool());
            ValidationSettings validation = new ValidationSettings(
                            repairing.database(), repairing.provider(), Runnable::run)
                    .withHistory(repairing.history())
                    .with(repairing.releases());
            return work.run(new StoppedLedgers(
                    lock, ledgers, validation, repairing, new Takeover(directory, snapshots, ledgers, validation)));
        } catch (GoPeerLock.HeldException e) {
            throw new IOException(BUSY + e.getMessage(), e);
        }
    }

    public void pause(String name) throws IOException {
        ChannelId channel = existing(name, "");
        lock.claim();
        ledgers.pause(channel);
        LOG.info("The channel [{}] has been successfully paused", channel);
    }

    public void resume(String name) throws IOException {
        ChannelId channel = existing(name, "");
        lock.claim();
        if (takeover.offers(channel)) {
            ledgers.marks().set(channel, Mark.RESUMED);
        }
        ledgers.resume(channel);
        LOG.info("The channel [{}] has been successfully resumed", channel);
    }

    public void unjoin(String name) throws IOException {
        ChannelId channel = existing(name, "unjoin channel [" + name + "]: ");
        lock.claim();
        // The pause keeps a half-removed channel closed, and lets a repeated command find it.
        ledgers.pause(channel);
        if (takeover.offers(channel)) {
            ledgers.marks().set(channel, Mark.UNJOINED);
            LOG.warn("The Go peer's files still contain the channel's blocks and private data: channel={}", channel);
        }
        new SetupMarks(takeover.folder()).noteUnjoin(channel);
        ledgers.remove(channel);
        ledgers.marks().clear(channel, Mark.PAUSED);
        LOG.info("The channel [{}] has been successfully unjoined", channel);
    }

    public HandBack handBack() throws IOException {
        MspId organisation = Objects.requireNonNull(repairing.privateData()).organisation();
        HandBack handBack = new HandBack(takeover.folder(), channel -> {
            StoredForks.report(ledgers, channel, organisation);
            return ledgers.lifecycles().of(channel).conditions().has(Condition.FORKED);
        });
        lock.claim();
        return handBack;
    }

    Optional<ChannelId> find(String name) throws IOException {
        if (!ChannelId.isLegal(name)) {
            return Optional.empty();
        }
        ChannelId channel = new ChannelId(name);
        return ledgers.contains(channel) || takeover.offers(channel) ? Optional.of(channel) : Optional.empty();
    }

    private ChannelId existing(String name, String context) throws IOException {
        if (ChannelId.isLegal(name) && ledgers.marks().has(new ChannelId(name), Mark.PAUSED)) {
            return new ChannelId(name);
        }
        return find(name).orElseThrow(() -> absent(context + "cannot update ledger status, ledger [" + name + "]"));
    }

    IOException absent(String ledger) {
        return new IOException(
                ledger + " does not exist in " + takeover.folder().toAbsolutePath());
    }
}
