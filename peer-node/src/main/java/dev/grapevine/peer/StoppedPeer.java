package dev.grapevine.peer;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.migration.takeover.GoPeerSurvey;
import dev.grapevine.migration.takeover.HandBack;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.maintenance.Backups;
import dev.grapevine.peer.maintenance.Repairs;
import dev.grapevine.peer.maintenance.Rollback;
import dev.grapevine.peer.maintenance.StoppedLedgers;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.RepairRequest;
import dev.grapevine.proto.admin.RepairResult;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Changes the data directory of a peer that is not running, as Fabric's offline {@code peer node} commands do and with
 * their error texts. It is the offline counterpart of {@link GossipPeer#admin}, and its methods block.
 *
 * <p>Each operation can be killed and repeated. The operations also apply to a Go peer's channels that have not been
 * taken over yet, but only {@code handBack} writes into the Go peer's directories.
 *
 * <p>The methods have the rights of the calling process, and the files that they write belong to its user. Call them as the peer's user.
 * Root would follow that user's links, and leave files that the peer cannot read. Other users are refused on Linux.
 */
@PublicApi
public final class StoppedPeer {
    private final StoppedLedgers stopped;

    /** Works on a stopped peer. */
    @FunctionalInterface
    public interface Operation {
        void run(StoppedPeer peer) throws IOException;
    }

    /** The directory is missing or has no channel, so it is probably not the one that the operator means. */
    public static final class NoLedgersException extends IOException {
        private static final long serialVersionUID = 1L;

        @Internal
        public NoLedgersException(Path directory) {
            super(directory.toAbsolutePath()
                    + (FileLookup.existsUnchecked(directory) ? " contains no ledger" : " does not exist")
                    + "; check peer.fileSystemPath");
        }
    }

    private StoppedPeer(StoppedLedgers stopped) {
        this.stopped = stopped;
    }

    /**
     * Restores the backup of this number from the directory {@code backups}. A peer can then start on {@code target}.
     * Private values that the backup lacks, and that no other peer can send, are logged.
     *
     * @throws IOException if the target is in use or not empty, or the backup is missing or damaged
     */
    public static void restore(Path backups, long number, Path target, Progress progress) throws IOException {
        Backups.restore(backups, number, target, progress);
    }

    /**
     * Runs an operation while the peer's data directory is locked.
     *
     * @throws IOException if a peer or another command is using the directory, or the operation fails
     */
    public static void change(PeerOptions options, Operation operation) throws IOException {
        whileLocked(StoppedLedgers.Settings.of(options.loaded()), stopped -> run(operation, stopped));
    }

    /** The same without the peer's identity, which no operation needs: as in Fabric, the commands work in a shell that is set up for a client. */
    @Internal
    public static void change(PeerConfiguration configuration, Operation operation) throws IOException {
        whileLocked(StoppedLedgers.Settings.of(configuration), stopped -> run(operation, stopped));
    }

    /** Repairs the ledgers while the data directory is locked. It needs the peer's identity to fetch blocks. */
    @Internal
    public static RepairResult repair(PeerOptions options, RepairRequest request, Progress progress)
            throws IOException {
        return whileLocked(
                StoppedLedgers.Settings.of(options.loaded()),
                stopped -> Repairs.ofStopped(stopped, options.loaded(), request, progress));
    }

    private static <T> T whileLocked(StoppedLedgers.Settings settings, StoppedLedgers.Work<T> work) throws IOException {
        if (!settings.hasLedgers()) {
            throw new NoLedgersException(settings.directory());
        }
        return StoppedLedgers.change(settings, work);
    }

    private static boolean run(Operation operation, StoppedLedgers stopped) throws IOException {
        operation.run(new StoppedPeer(stopped));
        return true;
    }

    /** Makes the peer start without a channel, and refuse to join it, until the channel is resumed. */
    public void pause(String name) throws IOException {
        stopped.pause(name);
    }

    /** Makes the peer open a channel again that it or the Go peer has paused, or that it has left. */
    public void resume(String name) throws IOException {
        stopped.resume(name);
    }

    /** Deletes a channel's blocks, state and private data. The channel can be joined again, and then begins at block 0. */
    public void unjoin(String name) throws IOException {
        stopped.unjoin(name);
    }

    /** Drops the state, history and indexes of all channels, which the next start rebuilds. A damaged ledger is repaired and rebuilt at once. */
    public void rebuildDatabases() throws IOException {
        rollbackOfAll().rebuildDatabases();
    }

    /**
     * Removes a channel's blocks after {@code block}, and drops its state. The private data stays. The next start fetches the blocks again, and
     * endorses nothing until it has them all.
     *
     * @param block unsigned
     */
    public void rollback(String name, long block) throws IOException {
        new Rollback(stopped).rollback(name, block);
    }

    /** Rolls all channels back to their genesis blocks. */
    public void reset() throws IOException {
        rollbackOfAll().reset();
    }

    private Rollback rollbackOfAll() throws IOException {
        Rollback rollback = new Rollback(stopped);
        if (rollback.activeAndPaused().isEmpty()) {
            throw new NoLedgersException(stopped.takeover().folder());
        }
        return rollback;
    }

    /** Prepares to hand private data back to the Go peer. The result is valid only while the operation runs. */
    @Internal
    public HandBack handBack() throws IOException {
        return stopped.handBack();
    }

    /** Whether the Go peer's ledgers have the data format of Fabric v1, which only a Go peer can upgrade. */
    @Internal
    public boolean hasFormatOfV1() throws IOException {
        return GoPeerSurvey.hasFormatOfV1(stopped.takeover().folder());
    }
}
