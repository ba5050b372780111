package dev.grapevine.ledger.backup;

import com.google.common.primitives.Longs;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.lock.DirectoryOwner;
import dev.grapevine.ledger.commit.RuleHistory;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.ChannelMarks;
import dev.grapevine.ledger.rocks.ChannelMarks.Mark;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.PreResetHeight;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.VerifiedLedger;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Restores a backup into a directory that a peer may have used. The backup is first written and checked on the volume of the ledgers, which
 * changes nothing for the peer. Then the entries that it replaces are set aside, and everything else stays, such as a Go peer's files.
 *
 * <p>Channels that the backup lacks are set aside only if the backup has an older format and all its channels are
 * restored. {@code ledgers} may be a symbolic link, but {@code ledgers/CHANNEL} must be a real directory.
 *
 * @param data the peer's directory
 */
public record InPlaceRestore(Restore restore, Path data) {
    /** No channel can have this name, so a peer ignores it among its ledgers. */
    private static final String ASIDE = "before-restore~";

    /** A start deletes this directory of the ledgers, because it begins with an underscore. */
    private static final String STAGE = "_+restore";

    /**
     * The file {@code format} has this and the earlier number during the exchange. It differs from {@link Restore#UNFINISHED}, which allows the
     * next attempt to delete the ledgers.
     */
    private static final String EXCHANGING = "restoring over ";

    private static final Pattern FORMAT = Pattern.compile("(?:" + EXCHANGING + ")?(\\d{1,9})(?: for \\S+)?");

    /**
     * The outcome of a restore.
     *
     * @param ledgers the audit of each restored ledger
     * @param others the directory's channels that the backup lacks
     * @param areOthersKept false if they were set aside, because the backup has an older format than they do
     * @param setAside the directories with what this restore and earlier ones have replaced
     */
    public record Result(
            List<VerifiedLedger> ledgers, List<ChannelId> others, boolean areOthersKept, List<Path> setAside) {}

    /** Fails if the directory is in use, if it is neither empty nor a peer's, or if the backup's files are damaged. */
    public Result run(Progress progress) throws IOException {
        new DirectoryOwner(data).requireOwnerOrRoot();
        if (!isOfAPeer()) {
            return new Result(restore.into(data, progress), List.of(), true, List.of());
        }
        try (Closeable lock = DirectoryLock.take(data, "a peer or another restore")) {
            requireReplaceable();
            try {
                return exchange(stage(progress));
            } finally {
                PrivateFiles.deleteTree(staged());
                if (!isExchanging()) {
                    PrivateFiles.deleteTree(formerHeights());
                }
            }
        }
    }

    private Path ledgers() {
        return LedgerFile.rootIn(data);
    }

    private Path staged() {
        return ledgers().resolve(STAGE);
    }

    /** Keeps the heights of the replaced ledgers for the repetition of an interrupted restore, which no longer finds those ledgers. */
    private Path formerHeights() {
        return ledgers().resolve(STAGE + "-heights");
    }

    private Set<ChannelId> channels() {
        return restore.backup().heights().keySet();
    }

    /** A shadow's directory does not count, because a running peer may use its ledgers through a link, without its lock. */
    private boolean isOfAPeer() throws IOException {
        boolean hasReplacedGoPeer =
                FileLookup.exists(data.resolve("ledgersData")) && FileLookup.exists(data.resolve(PeerBackup.FORMAT));
        if (hasReplacedGoPeer || Files.isSymbolicLink(ledgers())) {
            return true;
        }
        return (FileLookup.exists(ledgers()) || FileLookup.exists(data.resolve(PeerBackup.MSP_ID)))
                && !FileLookup.isRegularFile(data.resolve("shadow"))
                && !Restore.isUnfinished(data);
    }

    private void requireReplaceable() throws IOException {
        // This refuses a link to an absent volume.
        boolean unused = FileLookup.exists(ledgers());
        String owner = restore.organisation();
        String present = text(data.resolve(PeerBackup.MSP_ID));
        if (!owner.isEmpty() && !present.isEmpty() && !owner.equals(present)) {
            throw unchanged(
                    "the backup belongs to " + Printable.of(owner) + ", and " + data + " to " + Printable.of(present));
        }
        String source = text(data.resolve(PeerBackup.ID));
        if (isWhole() && !source.isEmpty() && !source.equals(restore.backup().source())) {
            throw unchanged("the backup is of another directory, whose lease votes this peer must not get. Restore"
                    + " single channels, or remove " + data.resolve(PeerBackup.ID) + " if it is the same peer");
        }
        String format = text(data.resolve(PeerBackup.FORMAT));
        if (!isWhole() && format.startsWith(EXCHANGING) && !format.endsWith(scope())) {
            throw unchanged(data + " holds another unfinished restore, which you must repeat first");
        }
        if (PrivateFiles.realPath(restore.backups().root()).startsWith(PrivateFiles.realPath(ledgers()))) {
            throw unchanged("the backups are in " + ledgers() + "; move them to another directory");
        }
        for (ChannelId channel : channels()) {
            for (Path path : List.of(ledgers().resolve(channel.name()), LedgerFile.DATABASE.in(data, channel))) {
                if (Files.isSymbolicLink(path)) {
                    throw unchanged(path + " is a link, and a restore follows only a link to all ledgers; move that"
                            + " link away, and delete its target after the restore");
                }
            }
        }
    }

    private boolean isExchanging() throws IOException {
        return text(data.resolve(PeerBackup.FORMAT)).startsWith(EXCHANGING);
    }

    private boolean isWhole() {
        return restore.backup().only().isEmpty();
    }

    private String scope() {
        return restore.backup().only().map(channel -> " for " + channel.name()).orElse("");
    }

    private static IOException unchanged(String cause) {
        return new IOException(cause + "; nothing was changed");
    }

    private List<VerifiedLedger> stage(Progress progress) throws IOException {
        try {
            PrivateFiles.deleteTree(staged());
            List<VerifiedLedger> audits = restore.into(staged(), progress);
            for (VerifiedLedger audit : audits) {
                Path present = ledgers().resolve(audit.getChannel());
                if (audit.getDamageCount() > 0 && FileLookup.exists(present)) {
                    throw new IOException("the backup's ledger of " + audit.getChannel() + " is damaged. Select another"
                            + " backup, or move " + present + " away to restore this one");
                }
            }
            if (!isExchanging()) {
                PrivateFiles.deleteTree(formerHeights());
            }
            for (ChannelId channel : channels()) {
                recordFormerHeight(channel);
                keepLaterRules(channel);
            }
            return audits;
        } catch (IOException e) {
            throw new IOException(Printable.reason(e) + "; nothing was changed", e);
        }
    }

    /**
     * Has the restored ledger wait for the height of the ledger that it replaces, as after a rollback. A ledger that is behind its backup, or
     * whose height cannot be read, does not tell how far the peer had come. The restored ledger then waits until it has caught up.
     */
    private void recordFormerHeight(ChannelId channel) throws IOException {
        PreResetHeight kept = new PreResetHeight(formerHeights().resolve(channel.name()));
        long former;
        boolean isOpenEnded;
        try {
            PreResetHeight replaced = Restore.formerHeight(data, channel);
            Path database = LedgerFile.DATABASE.in(data, channel);
            former = Longs.max(
                    kept.read(),
                    replaced.read(),
                    ClosedHeight.of(database.resolveSibling(""), database).atLeast());
            isOpenEnded = kept.isOpenEnded() || replaced.isOpenEnded();
        } catch (IOException damaged) {
            return;
        }
        long restored = restore.backup().heights().getOrDefault(channel, 0L);
        DurableDirectories.create(kept.directory());
        kept.write(former, isOpenEnded);
        PreResetHeight goal = Restore.formerHeight(staged(), channel);
        goal.write(Math.max(goal.read(), former > restored ? former : 0), isOpenEnded || former < restored);
    }

    /** Has the blocks without codes in the backup validated under the rules that the replaced ledger gave them. */
    private void keepLaterRules(ChannelId channel) throws IOException {
        Path kept = LedgerFile.DATABASE.in(formerHeights().resolve(channel.name()));
        Path restored = LedgerFile.DATABASE.in(staged(), channel);
        RuleHistory replaced;
        RuleHistory ofBackup;
        try {
            ofBackup = RuleHistory.of(restored);
            replaced = RuleHistory.of(LedgerFile.DATABASE.in(data, channel));
        } catch (IOException damaged) {
            // The restored ledger has the backup's history, if only in its database.
            return;
        }
        DurableDirectories.create(formerHeights().resolve(channel.name()));
        RuleHistory.of(kept).continueWith(replaced, 0);
        long judged =
                ClosedHeight.judged(restored).orElse(restore.backup().heights().getOrDefault(channel, 0L));
        ofBackup.continueWith(RuleHistory.of(kept), judged);
    }

    private Result exchange(List<VerifiedLedger> audits) throws IOException {
        int present = format(data);
        int restored = format(staged());
        boolean keepsOthers = !isWhole() || restored >= present;
        List<ChannelId> others = FileLookup.entries(ledgers()).stream()
                .map(child -> String.valueOf(child.getFileName()))
                .filter(ChannelId::isLegal)
                .map(ChannelId::new)
                .filter(channel -> !channels().contains(channel))
                .filter(channel -> FileLookup.existsUnchecked(LedgerFile.DATABASE.in(data, channel)))
                .toList();
        Set<ChannelId> replaced = new TreeSet<>(channels());
        replaced.addAll(keepsOthers ? List.of() : others);
        writeFormat(data, EXCHANGING + present + scope());
        try {
            Path aside = newAside();
            setLedgersAside(replaced, aside);
            if (isWhole()) {
                setFilesAside(aside);
            }
            if (FileLookup.exists(aside)) {
                writeFormat(aside, String.valueOf(present));
            }
            moveIn(isWhole() || present == 0);
            new RestoreMark(data).set(RestoreMark.Author.OPERATOR);
            writeFormat(data, String.valueOf(keepsOthers ? Math.max(present, restored) : restored));
        } catch (IOException e) {
            throw new IOException(
                    Printable.reason(e) + "; nothing is lost, but no peer starts until you run the restore again", e);
        }
        return new Result(audits, others, keepsOthers, allAside(data));
    }

    /** The format is 0 if the file is missing or damaged. */
    private static int format(Path directory) throws IOException {
        Matcher number = FORMAT.matcher(text(directory.resolve(PeerBackup.FORMAT)));
        return number.matches() ? Integer.parseInt(number.group(1)) : 0;
    }

    private static String text(Path file) throws IOException {
        return new String(new DurableFile(file).read().orElse(new byte[0]), StandardCharsets.UTF_8).strip();
    }

    private static void writeFormat(Path directory, String text) throws IOException {
        new DurableFile(directory.resolve(PeerBackup.FORMAT)).replace((text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private Path newAside() throws IOException {
        int number = 1;
        while (FileLookup.exists(data.resolve(ASIDE + number))
                || FileLookup.exists(ledgers().resolve(ASIDE + number))) {
            number++;
        }
        return data.resolve(ASIDE + number);
    }

    /** The ledgers are gathered on their own volume, and join the other files if that takes only a rename. */
    private void setLedgersAside(Set<ChannelId> replaced, Path aside) throws IOException {
        Path gathered = ledgers().resolve(aside.getFileName());
        ChannelMarks marks = new ChannelMarks(ledgers());
        for (ChannelId channel : replaced) {
            if (FileLookup.exists(ledgers().resolve(channel.name()))) {
                move(ledgers().resolve(channel.name()), gathered.resolve(channel.name()));
            }
            for (Mark mark : Mark.values()) {
                // Without the mark of an unjoin, the next start would take the Go peer's ledger over again.
                if (marks.has(channel, mark)
                        && (mark != Mark.UNJOINED || channels().contains(channel))) {
                    new ChannelMarks(gathered).set(channel, mark);
                    marks.clear(channel, mark);
                }
            }
        }
        if (FileLookup.exists(gathered)) {
            try {
                move(gathered, LedgerFile.rootIn(aside));
            } catch (AtomicMoveNotSupportedException otherVolume) {
                ChannelFolders.sync(ledgers());
            }
        }
    }

    private void setFilesAside(Path aside) throws IOException {
        for (Path file : FileLookup.entries(data)) {
            String name = String.valueOf(file.getFileName());
            if (PeerBackup.SMALL_FILES.matcher(name).matches() && !name.equals(PeerBackup.FORMAT)) {
                move(file, aside.resolve(name));
            }
        }
    }

    /** A Go peer shares the packages, so they are added to the present ones. One channel brings no other file into a used directory. */
    private void moveIn(boolean withOtherFiles) throws IOException {
        Path stagedLedgers = LedgerFile.rootIn(staged());
        for (ChannelId channel : channels()) {
            move(stagedLedgers.resolve(channel.name()), ledgers().resolve(channel.name()));
        }
        new ChannelMarks(ledgers()).setAll(new ChannelMarks(stagedLedgers).all());
        for (String name : restore.files().keySet()) {
            Path source = staged().resolve(name);
            Path target = data.resolve(name);
            boolean isNeeded = name.startsWith(PeerBackup.PACKAGES)
                    ? !FileLookup.exists(target) || Files.mismatch(source, target) >= 0
                    : withOtherFiles && !FileLookup.exists(target) && !source.startsWith(stagedLedgers);
            if (isNeeded) {
                PrivateFiles.createFolder(Objects.requireNonNull(target.getParent()));
                try (InputStream content = Files.newInputStream(source)) {
                    new DurableFile(target).replaceWith(content);
                }
                Files.setLastModifiedTime(target, Files.getLastModifiedTime(source));
            }
        }
    }

    private static void move(Path source, Path target) throws IOException {
        Path parent = Objects.requireNonNull(target.getParent());
        PrivateFiles.createFolder(parent);
        Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
        ChannelFolders.sync(parent);
    }

    /** Lists the directories with the files that restores have replaced. */
    public static List<Path> allAside(Path data) throws IOException {
        List<Path> all = new ArrayList<>(FileLookup.entries(data));
        all.addAll(FileLookup.entries(LedgerFile.rootIn(data).toRealPath()));
        all.removeIf(entry -> !String.valueOf(entry.getFileName()).startsWith(ASIDE));
        return all;
    }
}
