package dev.grapevine.ledger.rocks;

import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Error messages for the faults of a chain on disk, each with its remedy. */
public final class LedgerFaults {
    /** A database without its index of files is an invalid argument to RocksDB. */
    private static final Set<Status.Code> DAMAGE = Set.of(Status.Code.Corruption, Status.Code.InvalidArgument);

    private LedgerFaults() {}

    static LedgerException notOpened(ChannelId channel, Path folder, RocksDBException cause) {
        String message = String.valueOf(cause.getMessage());
        if (message.contains("Column families not opened")) {
            return new LedgerException(
                    "the ledger of channel " + channel + " in " + folder
                            + " was written by a newer version, with tables that" + " this one does not know ("
                            + message + "); start that version",
                    cause);
        }
        return message.contains(folder.resolve("LOCK").toString()) && !message.contains("Too many open files")
                ? new LedgerException(
                        "the ledger of channel " + channel + " in " + folder + " is in use by another process ("
                                + message + "); stop that process, or give this peer its own peer.fileSystemPath",
                        cause)
                : of(channel, folder, cause);
    }

    public static LedgerException of(ChannelId channel, Path folder, RocksDBException cause) {
        return isDamage(cause)
                ? damaged(channel, folder, String.valueOf(cause.getMessage()), cause)
                : new LedgerException(
                        "the ledger of channel " + channel + " in " + folder + " failed: " + cause.getMessage() + "; "
                                + remedy(String.valueOf(cause.getMessage())),
                        cause);
    }

    /** A table that is gone is noticed when RocksDB opens it, which may be long after the database. */
    static boolean isDamage(RocksDBException cause) {
        Status status = cause.getStatus();
        // RocksDB also wraps errors of the operating system in these codes, such as a lack of file descriptors.
        boolean isWrapped = String.valueOf(cause.getMessage()).contains("IO error");
        return (status != null && DAMAGE.contains(status.getCode()) && !isWrapped)
                || String.valueOf(cause.getMessage()).contains("No such file or directory")
                || (String.valueOf(cause.getMessage()).contains("While pread")
                        && isUnreadable(String.valueOf(cause.getMessage())));
    }

    /** Whether the error of a read means that the disk cannot return the data, or that the file system's own checksum is wrong. */
    static boolean isUnreadable(String message) {
        return message.contains("Input/output error") || message.contains("Bad message");
    }

    private static String remedy(String message) {
        if (message.contains("Too many open files")) {
            return "this process has run out of file descriptors: raise its limit (ulimit -n)";
        }
        return message.contains("No space left") ? "free some space on its disk" : "check the health of its disk";
    }

    static LedgerException damaged(ChannelId channel, Path folder, String what, @Nullable Throwable cause) {
        return new LedgerException(
                "the ledger of channel " + channel + " in " + folder + " is damaged: " + what
                        + "; run 'grapevine ledger repair'",
                what,
                cause);
    }
}
