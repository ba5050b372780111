package dev.grapevine.peer;

import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.rocks.ChannelMarks.Mark;
import dev.grapevine.ledger.takeover.GoPeerLock;
import dev.grapevine.ledger.takeover.Takeover;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.node.storage.FolderLock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the data directory of a peer that is not running, as Fabric's offline {@code peer node} commands do and with their error texts. Each
 * operation can be killed and repeated. The operations also apply to a Go peer's channels that have not been taken over yet, but they never
 * change the Go peer's files.
 */
public final class StoppedPeer {
    private static final Logger LOG = LoggerFactory.getLogger(StoppedPeer.class);
    private static final String BUSY = "as another peer node command is executing, wait for that command to complete"
            + " its execution or terminate it before retrying: ";

    private final FolderLock lock;
    private final LedgerDirectory ledgers;
    private final ValidationSettings validation;
    private final Takeover takeover;

    /** Works on a stopped peer. */
    @FunctionalInterface
    public interface Operation {
        void run(StoppedPeer peer) throws IOException;
    }

    private StoppedPeer(PeerOptions options, FolderLock lock, LedgerDirectory ledgers) {
        this.lock = lock;
        this.ledgers = ledgers;
        this.validation = PeerParts.validation(options, Runnable::run);
        this.takeover = new Takeover(options.node().storage(), options.snapshots(), ledgers, validation);
    }

    /**
     * Runs an operation while the peer's data directory is locked.
     *
     * @throws IOException if a peer or another command is using the directory, or the operation fails
     */
    public static void change(PeerOptions options, Operation operation) throws IOException {
        Path directory = options.node().storage();
        PrivateFiles.createFolder(directory);
        try (FolderLock lock = FolderLock.tryTake(directory, FolderFormat.CURRENT)
                        .orElseThrow(() -> new IOException(
                                BUSY + "lock is already acquired on file " + directory.resolve("lock")));
                GoPeerLock goPeer = GoPeerLock.take(directory);
                LedgerDirectory ledgers =
                        LedgerDirectory.open(directory.resolve("ledgers"), options.snapshots(), Meters.NONE)) {
            operation.run(new StoppedPeer(options, lock, ledgers));
        } catch (GoPeerLock.HeldException e) {
            throw new IOException(BUSY + e.getMessage(), e);
        }
    }

    /** Makes the peer start without a channel, and refuse to join it, until the channel is resumed. */
    public void pause(String name) throws IOException {
        ChannelId channel = existing(name, "");
        lock.claim();
        ledgers.marks().set(channel, Mark.PAUSED);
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
        ledgers.marks().set(channel, Mark.PAUSED);
        if (takeover.offers(channel)) {
            ledgers.marks().set(channel, Mark.UNJOINED);
            LOG.warn("The Go peer's files still contain the channel's blocks and private data: channel={}", channel);
        }
        ledgers.remove(channel);
        ledgers.marks().clear(channel, Mark.PAUSED);
        LOG.info("The channel [{}] has been successfully unjoined", channel);
    }

    /** Drops the state, history and indexes of all channels. The next start validates the stored blocks again. */
    public void rebuildDatabases() throws IOException {
        lock.claim();
        List<ChannelId> channels = ledgers.joined();
        List<ChannelId> fromSnapshots =
                channels.stream().filter(ledgers::beganWithSnapshot).toList();
        if (!fromSnapshots.isEmpty()) {
            throw new IOException("cannot rebuild databases because the peer contains channel(s) " + fromSnapshots
                    + " that were bootstrapped from snapshot");
        }
        for (ChannelId channel : channels) {
            ledgers.clearState(channel, validation);
            LOG.info("Dropped the state, which the next start rebuilds: channel={}", channel);
        }
    }

    private ChannelId existing(String name, String context) throws IOException {
        if (ChannelId.isLegal(name)) {
            ChannelId channel = new ChannelId(name);
            if (ledgers.contains(channel) || ledgers.marks().has(channel, Mark.PAUSED) || takeover.offers(channel)) {
                return channel;
            }
        }
        throw new IOException(context + "cannot update ledger status, ledger [" + name + "] does not exist");
    }
}
