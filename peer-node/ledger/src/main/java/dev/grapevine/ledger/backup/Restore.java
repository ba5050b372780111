package dev.grapevine.ledger.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.lock.DirectoryOwner;
import dev.grapevine.ledger.backup.Manifest.Part;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.pvtstore.ValueAudit;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.PreResetHeight;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.VerifiedLedger;
import dev.grapevine.proto.extension.LeaseVotes;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Writes a backup into an empty directory, and checks every file's hash on the way. Until the last step, the file {@code format} contains a word
 * instead of a number, so no peer starts on the directory, and the restore can be repeated there.
 */
public record Restore(BackupDirectory backups, Manifest backup) {
    static final ByteString UNFINISHED = ByteString.copyFromUtf8("restoring\n");

    /** A new volume, or a start or restore that has failed at once, leaves these. */
    private static final Set<String> HARMLESS = Set.of(
            "lost+found", DirectoryLock.FILE, PeerBackup.FORMAT + ".new", RestoreMark.FILE, RestoreMark.FILE + ".new");

    /**
     * Restores the backup, and returns the audit of each ledger. It fails if the directory is in use or not empty, or the backup's files are
     * damaged. A ledger that was damaged before its backup is restored, since a repair can still use it.
     */
    public List<VerifiedLedger> into(Path target, Progress progress) throws IOException {
        new DirectoryOwner(target).requireOwnerOrRoot();
        return into(target, progress, RestoreMark.Author.OPERATOR, ledgers -> {});
    }

    /** Judges the restored ledgers before a peer can start on them. */
    interface Approval {
        void require(List<VerifiedLedger> ledgers) throws IOException;
    }

    List<VerifiedLedger> into(Path target, Progress progress, RestoreMark.Author author, Approval approval)
            throws IOException {
        DurableFile format = new DurableFile(target.resolve(PeerBackup.FORMAT));
        requireEmpty(target);
        PrivateFiles.createFolder(target);
        try (Closeable lock = DirectoryLock.take(target, "a peer or another restore")) {
            requireEmpty(target);
            format.replace(UNFINISHED.toByteArray());
            clearEarlierAttempt(target);
            new RestoreMark(target).set(author);
            ByteProgress copied = new ByteProgress(progress, "restoring backup " + backup.number(), backup.size());
            ByteArrayOutputStream number = new ByteArrayOutputStream();
            for (Map.Entry<String, List<Part>> file : files().entrySet()) {
                if (file.getKey().equals(PeerBackup.FORMAT)) {
                    backups.content().read(file.getValue().get(0), number, copied);
                } else {
                    write(file.getValue(), target.resolve(file.getKey()), copied);
                }
            }
            markVotesAsOutdated(new DurableFile(target.resolve("lease-votes")));
            for (ChannelId channel : backup.heights().keySet()) {
                awaitCatchUp(formerHeight(target, channel));
            }
            for (String directory : backup.directories()) {
                PrivateFiles.createFolder(target.resolve(directory));
            }
            // Opening a restored ledger would upgrade it, and the operator may be returning to an earlier version.
            List<VerifiedLedger> ledgers =
                    audit(target.resolve(ChannelBackup.LEDGERS).resolve(ChannelBackup.SCRATCH), progress);
            approval.require(ledgers);
            syncDirectories(target.resolve(ChannelBackup.LEDGERS));
            syncDirectories(target.resolve(PeerBackup.LIFECYCLE));
            ChannelFolders.sync(target);
            format.replace(number.toByteArray());
            return ledgers;
        }
    }

    /** A backup that was made after a rollback keeps its height from before that, unless the file is damaged. */
    private static void awaitCatchUp(PreResetHeight former) throws IOException {
        long known;
        try {
            known = former.read();
        } catch (IOException damaged) {
            known = 0;
        }
        former.write(known, true);
    }

    static PreResetHeight formerHeight(Path data, ChannelId channel) {
        return ChannelFolders.preResetHeight(LedgerFile.DATABASE.in(data, channel));
    }

    /** Empties a directory if it holds an unfinished restore. */
    static void discardUnfinished(Path target) throws IOException {
        if (!isUnfinished(target)) {
            return;
        }
        try (Closeable lock = DirectoryLock.take(target, "a peer or another restore")) {
            if (isUnfinished(target)) {
                clearEarlierAttempt(target);
                ChannelFolders.sync(target);
                Files.delete(target.resolve(PeerBackup.FORMAT));
                new RestoreMark(target).clear();
            }
        }
    }

    static boolean isUnfinished(Path target) throws IOException {
        return new DurableFile(target.resolve(PeerBackup.FORMAT))
                .read()
                .map(ByteString::copyFrom)
                .equals(Optional.of(UNFINISHED));
    }

    /** Removes the IDs of the voters' disks, so that the peer recovers its later votes from the other voters. */
    private static void markVotesAsOutdated(DurableFile file) throws IOException {
        LeaseVotes.Builder votes;
        try {
            votes = LeaseVotes.parseFrom(file.read().orElse(new byte[0])).toBuilder();
        } catch (InvalidProtocolBufferException e) {
            // The peer reports such a file, and does not vote.
            return;
        }
        if (votes.getRecordsCount() > 0) {
            votes.getRecordsBuilderList()
                    .forEach(record -> record.clearDisks().clearIntroduced().clearRecovered());
            // The checksum covers the old contents, so the peer would take the file for damaged.
            file.replace(votes.clearChecksum().clearGeneration().build().toByteArray());
        }
    }

    /** Opens each ledger in a scratch directory, which is deleted afterwards, and audits its height and its private state. */
    private List<VerifiedLedger> audit(Path scratch, Progress progress) throws IOException {
        List<VerifiedLedger> ledgers = new ArrayList<>();
        for (Map.Entry<ChannelId, Long> height : backup.heights().entrySet()) {
            ChannelId channel = height.getKey();
            VerifiedLedger.Builder ledger = VerifiedLedger.newBuilder().setChannel(channel.name());
            try {
                new Verification(backups, backup).layOut(channel, scratch);
                try (BlockStore store = BlockStore.open(channel, scratch.resolve(ChannelBackup.chain(channel)))) {
                    store.run(open -> open.db().pauseBackgroundWork());
                    Chain chain = new Chain(store);
                    if (chain.height() < height.getValue()) {
                        ledger.addDamage("it has only " + chain.height() + " of " + height.getValue() + " blocks");
                    }
                    ledger.setBlocks(chain.height() - chain.first())
                            .setPrivateState(ValueAudit.ofClosed(new RocksStateStore(store))
                                    .run(bytes -> progress.report("auditing the private state of channel " + channel)));
                }
            } catch (LedgerException e) {
                ledger.addDamage(e.damage().orElseThrow(() -> new IOException(e.getMessage(), e)));
            } catch (UncheckedIOException e) {
                throw e.getCause();
            } finally {
                PrivateFiles.deleteTree(scratch);
            }
            ledgers.add(ledger.build());
        }
        return ledgers;
    }

    /** Writes only a channel's database into an empty directory, and checks it. */
    public void database(ChannelId channel, Path target, Progress progress) throws IOException {
        ByteProgress copied = new ByteProgress(progress, "restoring backup " + backup.number(), backup.size());
        String prefix = ChannelBackup.chain(channel) + "/";
        for (Map.Entry<String, List<Part>> file : files().entrySet()) {
            if (file.getKey().startsWith(prefix)) {
                write(file.getValue(), target.resolve(file.getKey().substring(prefix.length())), copied);
            }
        }
        Optional<String> damage = Verification.damageOfCopy(channel, target, name -> true, progress);
        if (damage.isPresent()) {
            throw new IOException("backup " + backup.number() + " is a copy of a damaged ledger: " + damage.get());
        }
        ChannelFolders.sync(target);
    }

    private static void clearEarlierAttempt(Path target) throws IOException {
        clear(target.resolve(ChannelBackup.LEDGERS));
        clear(target.resolve(PeerBackup.LIFECYCLE));
        for (Path file : FileLookup.entries(target)) {
            String name = file.getFileName().toString();
            if (PeerBackup.SMALL_FILES.matcher(name).matches() && !name.equals(PeerBackup.FORMAT)) {
                Files.delete(file);
            }
        }
    }

    /** The directory itself stays, because it may be a mount point or a link to a volume. */
    private static void clear(Path directory) throws IOException {
        for (Path entry : contents(directory)) {
            PrivateFiles.deleteTree(entry);
        }
    }

    private static List<Path> contents(Path directory) throws IOException {
        return FileLookup.entries(directory).stream()
                .filter(entry -> !entry.endsWith("lost+found"))
                .toList();
    }

    private void requireEmpty(Path target) throws IOException {
        Optional<String> entry = occupant(target, backups);
        if (entry.isPresent()) {
            throw new IOException(target + " is not empty: it contains " + entry.get() + "; nothing was changed");
        }
    }

    /** Names an entry of the directory that prevents a restore. An empty directory, such as a new volume, does not. */
    static Optional<String> occupant(Path target, BackupDirectory backups) throws IOException {
        if (FileLookup.exists(target) && !FileLookup.isDirectory(target)) {
            throw new IOException(target + " is not a directory");
        }
        if (isUnfinished(target)) {
            return Optional.empty();
        }
        for (Path entry : FileLookup.entries(target)) {
            String name = entry.getFileName().toString();
            if (HARMLESS.contains(name) || isEmptyVolume(entry)) {
                continue;
            }
            boolean holdsTheBackups = PrivateFiles.realPath(backups.root()).startsWith(entry.toRealPath());
            boolean isOverwritten = name.equals(ChannelBackup.LEDGERS) || name.equals(PeerBackup.LIFECYCLE);
            if (!holdsTheBackups || isOverwritten) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    /** Even an empty {@code ledgersData} shows that the directory is a Go peer's. */
    private static boolean isEmptyVolume(Path entry) throws IOException {
        return !entry.endsWith("ledgersData")
                && FileLookup.isDirectory(entry)
                && contents(entry).isEmpty();
    }

    /** Returns the MSP ID of the peer that made the backup, which is empty if that was an earlier version. */
    String organisation() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (Part part : files().getOrDefault(PeerBackup.MSP_ID, List.of())) {
            backups.content().read(part, bytes, read -> {});
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** The parts of each file, by the file's path. */
    Map<String, List<Part>> files() {
        return backup.parts().stream()
                .collect(Collectors.groupingBy(Part::path, LinkedHashMap::new, Collectors.toList()));
    }

    /** The file gets its old modification time, by which the next backup recognises it. */
    void write(List<Part> parts, Path file, LongConsumer copied) throws IOException {
        PrivateFiles.createFolder(Objects.requireNonNull(file.getParent()));
        Files.deleteIfExists(file);
        try (FileChannel target = ContentStore.create(file)) {
            for (Part part : parts) {
                backups.content().read(part, Channels.newOutputStream(target), copied);
            }
            Files.setLastModifiedTime(file, FileTime.from(parts.get(0).modified()));
            target.force(true);
        }
    }

    private static void syncDirectories(Path top) throws IOException {
        if (FileLookup.isDirectory(top)) {
            for (Path entry : contents(top)) {
                syncDirectories(entry);
            }
            ChannelFolders.sync(top);
        }
    }
}
