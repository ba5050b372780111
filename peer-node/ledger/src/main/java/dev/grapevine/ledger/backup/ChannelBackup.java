package dev.grapevine.ledger.backup;

import com.google.common.io.ByteStreams;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.backup.BackupWriter.Source;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.pvtstore.CopyErasure;
import dev.grapevine.ledger.pvtstore.rows.PurgeHeights;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.DamageMark;
import dev.grapevine.ledger.rocks.DatabaseCopy;
import dev.grapevine.ledger.rocks.DatabaseFiles;
import dev.grapevine.ledger.rocks.HeightMark;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.LedgerFaults;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.OpeningCheck;
import dev.grapevine.ledger.rocks.ReadOnlyDatabase;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Adds one channel's ledger to a backup.
 *
 * <p>If the ledger has yet to erase purged data, the backup erases it from a copy. The backup also succeeds during a
 * rebuild or automatic pruning, and the restored peer resumes that work. It succeeds too if the channel is left, or reopened after a disk error, while its files are copied. The
 * hard-linked files use disk space until they are copied. A backup adds new database files, files that a compaction has
 * rewritten, and the new end of the WAL.
 *
 * @param data the peer's directory
 */
record ChannelBackup(Path data, ChannelId channel, BackupWriter writer) {
    static final String LEDGERS = LedgerFile.ROOT;

    /** No channel has this name, and a start deletes every directory of the ledgers that begins with an underscore. */
    static final String SCRATCH = "_+backup";

    /** These are RocksDB's lock and its log messages, temporary files, and the options and the heights, which are written anew. */
    private static final Pattern SKIPPED =
            Pattern.compile("LOCK|LOG.*|.*\\.(new|dbtmp)|trial|height|purged|OPTIONS-.*");

    /** The peer's own files beside a database have a few bytes. A large file there is an operator's, and would not fit into memory. */
    private static final int MAX_NOTE_BYTES = 1 << 20;

    /** Whether a file is one of RocksDB's tables or blob files. */
    static boolean isTable(String path) {
        return path.endsWith(".sst") || path.endsWith(".blob");
    }

    static String chain(ChannelId channel) {
        return LEDGERS + "/" + channel + "/chain";
    }

    /** Whether a path belongs to the ledger or the marks of some other channel. */
    static boolean isOfAnother(ChannelId channel, String path) {
        String[] names = path.split("/", -1);
        return names.length > 2
                && names[0].equals(LEDGERS)
                && !names[names[1].startsWith("+") ? 2 : 1].equals(channel.name());
    }

    /** Adds a ledger that is committing blocks. The commits pause only while its files are linked, and it may be closed or reopened after that. */
    void addOpen(RocksLedger ledger) throws IOException {
        Conditions conditions = ledger.conditions();
        require(conditions);
        // The notes come first: a note that is older than the database only makes the peer repeat a step.
        addNotes();
        Path links = data.resolve(LEDGERS).resolve(SCRATCH);
        PrivateFiles.deleteTree(links);
        try {
            PrivateFiles.createFolder(links);
            HeightMark.Durable noted = new HeightMark(data.resolve(chain(channel))).read();
            long durable = ledger.chain().height();
            // An erasure may end just after the copy is made, so the ledger is asked before.
            PurgeState purges = ledger.audit().state().chain().use(open -> PurgeState.of(open.db()));
            long validated =
                    ledger.state().copyTo(LedgerFile.DATABASE.in(links)).height();
            require(conditions);
            addErased(LedgerFile.DATABASE.in(links), noted, Math.max(durable, validated), purges)
                    .ifPresent(ledger::markDamaged);
            // A write that has failed since the copy was made does not affect the copy.
            if (conditions.has(Condition.DAMAGED) || !conditions.has(Condition.UNWRITABLE)) {
                require(conditions);
            }
        } catch (LedgerException e) {
            require(conditions, e.damage());
            throw e;
        } catch (UncheckedIOException e) {
            throw new IOException(
                    Printable.reason(e.getCause() == null ? e : e.getCause()) + ", so " + e.getMessage()
                            + ". A backup with --stopped needs no space on the peer's disk",
                    e);
        } finally {
            PrivateFiles.deleteTree(links);
        }
    }

    private void require(Conditions conditions) {
        conditions.require(Operation.BACKUP);
        conditions.strictest(Operation.BACKUP).ifPresent(writer::keepOlder);
    }

    private void require(Conditions conditions, Optional<String> damage) {
        damage.filter(found -> !conditions.has(Condition.DAMAGED))
                .ifPresent(found -> conditions.raise(Condition.DAMAGED, found));
        require(conditions);
    }

    /** Adds a ledger that nobody opens meanwhile. Its files are only read. */
    void addClosed(Conditions conditions) throws IOException {
        addNotes();
        Path chain = data.resolve(chain(channel));
        HeightMark.Durable noted = new HeightMark(chain).read();
        DamageMark.report(chain, conditions);
        require(conditions);
        if (DatabaseFiles.manifest(chain).filter(FileLookup::existsUnchecked).isEmpty()) {
            require(conditions, Optional.of("it lacks RocksDB's CURRENT or MANIFEST"));
        }
        require(conditions, OpeningCheck.damage(chain, noted));
        PurgeState purges;
        try (ReadOnlyDatabase notes = new ReadOnlyDatabase(chain)) {
            purges = PurgeState.of(notes.db());
        } catch (RocksDBException e) {
            LedgerException failure = LedgerFaults.of(channel, chain, e);
            require(conditions, failure.damage());
            throw failure;
        }
        require(conditions, addErased(chain, noted, noted.height(), purges));
    }

    /** @param height as in {@link PurgeHeights#purged}; empty for the ledger of an earlier release */
    private record PurgeState(Optional<Long> height, boolean needsErasure) {
        static PurgeState of(RocksDB database) throws RocksDBException {
            return new PurgeState(
                    PurgeHeights.read(database).map(PurgeHeights::purged), CopyErasure.isNeeded(database));
        }
    }

    /** Adds a database without its purged data. Returns the damage of the copy; empty if it is intact. */
    private Optional<String> addErased(Path database, HeightMark.Durable noted, long height, PurgeState purges)
            throws IOException {
        if (purges.height().isPresent()) {
            writer.add(PurgedBackups.path(channel), Keys.number(purges.height().get()));
        }
        if (!purges.needsErasure()) {
            return addDatabase(database, noted, height);
        }
        List<Source> sources = sources(database);
        // Opening the copy writes its WALs once more.
        writer.requireSpace(
                2
                        * sources.stream()
                                .filter(source -> !source.isImmutable())
                                .mapToLong(Source::length)
                                .sum(),
                database);
        Path scratch = writer.scratch();
        try {
            Path copy = LedgerFile.DATABASE.in(scratch.resolve("erasing"));
            layOut(sources, copy);
            Files.write(ChannelFolders.heightMark(copy), noted.forCopy(height));
            try (BlockStore store = BlockStore.open(channel, copy)) {
                writer.requireSpace(CopyErasure.mostBytes(store), database);
                CopyErasure.run(channel, store);
            } catch (LedgerException e) {
                return Optional.of(e.damage()
                        .orElseThrow(() -> new IOException(
                                "the purged data cannot be erased from the backup: " + e.getMessage(), e))
                        .replace(copy + "/", ""));
            }
            return addDatabase(copy, noted, height);
        } finally {
            PrivateFiles.deleteTree(scratch);
        }
    }

    /** Makes a database that can be changed without changing the original. Its tables are symbolic links. */
    private static void layOut(List<Source> sources, Path copy) throws IOException {
        PrivateFiles.createFolder(copy);
        for (Source source : sources) {
            Path target = copy.resolve(DatabaseCopy.nameOf(source.file()));
            if (source.isImmutable()) {
                Files.createSymbolicLink(target, source.file().toAbsolutePath());
            } else {
                try (InputStream bytes = Files.newInputStream(source.file())) {
                    Files.copy(ByteStreams.limit(bytes, source.length()), target);
                }
            }
        }
    }

    private List<Source> sources(Path database) throws IOException {
        List<Source> sources = new ArrayList<>();
        for (Path file : FileLookup.entries(database)) {
            if (isWanted(file)) {
                sources.add(new Source(
                        chain(channel) + "/" + DatabaseCopy.nameOf(file), file, DatabaseCopy.lengthOf(file)));
            }
        }
        return sources;
    }

    private Optional<String> addDatabase(Path database, HeightMark.Durable noted, long height) throws IOException {
        writer.add("copying channel " + channel, sources(database));
        writer.add(LEDGERS + "/" + channel + "/height", noted.forCopy(height));
        writer.addChannel(channel, height);
        return writer.check(channel);
    }

    /** Adds the small files beside the database, the channel's marks, and the snapshot requests that still wait for their blocks. */
    private void addNotes() throws IOException {
        String own = LEDGERS + "/" + channel;
        for (Path file : FileLookup.entries(data.resolve(own))) {
            if (isWanted(file) && file.toFile().length() <= MAX_NOTE_BYTES) {
                addIfPresent(writer, data, own + "/" + file.getFileName());
            }
        }
        for (Path marks : FileLookup.entries(data.resolve(LEDGERS))) {
            if (marks.getFileName().toString().startsWith("+")
                    && FileLookup.isRegularFile(marks.resolve(channel.name()))) {
                addIfPresent(writer, data, LEDGERS + "/" + marks.getFileName() + "/" + channel);
            }
        }
        for (Path request : FileLookup.entries(LedgerFile.SNAPSHOT_REQUESTS.in(data, channel))) {
            if (!FileLookup.exists(LedgerFile.DATABASE.in(request))) {
                writer.addDirectory(own + "/snapshots/" + request.getFileName());
            }
        }
    }

    /** Adds a small file that a running peer may replace or delete at any time. */
    static void addIfPresent(BackupWriter writer, Path data, String path) throws IOException {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(data.resolve(path));
        } catch (NoSuchFileException deleted) {
            return;
        }
        writer.add(path, bytes);
    }

    private static boolean isWanted(Path file) throws IOException {
        return FileLookup.isRegularFile(file)
                && !SKIPPED.matcher(file.getFileName().toString()).matches();
    }
}
