package dev.grapevine.ledger.rocks;

import com.google.common.base.Throwables;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Error messages for the faults of a chain on disk, each with its remedy. */
public final class LedgerFaults {
    /** A database without its index of files is an invalid argument to RocksDB. */
    private static final Set<Status.Code> DAMAGE = Set.of(Status.Code.Corruption, Status.Code.InvalidArgument);

    /** RocksDB names the step and the file in words of its own, which no locale changes. The C library's text follows them. */
    private static final Pattern OPENING =
            Pattern.compile("(?:for random read|for sequentially reading|stat a file for size): (.+?): ");

    private static final Pattern READING = Pattern.compile("While pread offset (\\d+) len (\\d+): (.+?): ");
    private static final Pattern LOCKING =
            Pattern.compile("While lock file|lock hold by current process|Failed to create lock file");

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
        return LOCKING.matcher(message).find()
                ? new LedgerException(
                        "the ledger of channel " + channel + " in " + folder + " is in use by another process ("
                                + message + "); stop that process, or give this peer its own peer.fileSystemPath",
                        cause)
                : of(channel, folder, cause);
    }

    public static LedgerException of(ChannelId channel, Path folder, RocksDBException cause) {
        String message = String.valueOf(cause.getMessage());
        if (isDamage(cause) || isAbsent(folder)) {
            return damaged(channel, folder, message, cause);
        }
        return failed(
                channel, folder, message + "; " + deniedAccess(folder, message).orElse(remedy(message)), cause);
    }

    public static LedgerException of(ChannelId channel, Path folder, IOException cause) {
        String reason = Printable.reason(cause);
        boolean hasRemedy = Throwables.getRootCause(cause) instanceof AccessDeniedException;
        return failed(channel, folder, hasRemedy ? reason : reason + "; " + remedy(reason), cause);
    }

    private static LedgerException failed(ChannelId channel, Path folder, String reason, Exception cause) {
        return new LedgerException("the ledger of channel " + channel + " in " + folder + " failed: " + reason, cause);
    }

    /** A table that is gone is noticed when RocksDB opens it, which may be long after the database. */
    static boolean isDamage(RocksDBException cause) {
        String message = String.valueOf(cause.getMessage());
        Matcher opening = OPENING.matcher(message);
        if (opening.find()) {
            return isAbsent(Path.of(opening.group(1)));
        }
        Matcher reading = READING.matcher(message);
        if (reading.find()) {
            return BadSector.isIn(
                    Path.of(reading.group(3)), Long.parseLong(reading.group(1)), Long.parseLong(reading.group(2)));
        }
        // RocksDB also wraps errors of the operating system in these codes, such as a lack of file descriptors.
        Status status = cause.getStatus();
        return status != null && DAMAGE.contains(status.getCode()) && !message.contains("IO error");
    }

    private static boolean isAbsent(Path file) {
        try {
            return !FileLookup.exists(file);
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Returns the remedy if the database's directory, or the file that RocksDB has named, denies the access that RocksDB needs. */
    private static Optional<String> deniedAccess(Path folder, String message) {
        try {
            folder.getFileSystem()
                    .provider()
                    .checkAccess(folder, AccessMode.READ, AccessMode.WRITE, AccessMode.EXECUTE);
            for (Path file : FileLookup.entries(folder)) {
                if (message.contains(file + ":")) {
                    file.getFileSystem().provider().checkAccess(file, AccessMode.READ, AccessMode.WRITE);
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            return e instanceof AccessDeniedException ? Optional.of(Printable.reason(e)) : Optional.empty();
        }
    }

    /** The text only shortens the advice. In another language, the advice names all the usual causes. */
    private static String remedy(String message) {
        if (message.contains("Too many open files")) {
            return "this process has run out of file descriptors: raise its limit (ulimit -n)";
        }
        return message.contains("No space left")
                ? "free some space on its disk"
                : "check the health of its disk, its free space, and the limit of file descriptors";
    }

    static LedgerException damaged(ChannelId channel, Path folder, String what, @Nullable Throwable cause) {
        return new LedgerException(
                "the ledger of channel " + channel + " in " + folder + " is damaged: " + what
                        + "; run 'grapevine ledger repair'",
                what,
                cause);
    }
}
