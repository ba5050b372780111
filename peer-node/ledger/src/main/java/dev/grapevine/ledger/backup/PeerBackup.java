package dev.grapevine.ledger.backup;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.backup.BackupWriter.Source;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.lifecycle.ChannelLifecycle;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.lifecycle.Phase;
import dev.grapevine.ledger.rocks.ChannelMarks;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.api.OperationRefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up a peer's directory. The caller holds the directory's lock.
 *
 * @param data the peer's directory
 * @param ledgers the ledgers in that directory
 * @param keep the number of backups of all channels that are kept, and likewise of each single channel
 * @param pendingImport raises the condition of a closed ledger that lacks a Go peer's private data
 */
public record PeerBackup(
        Path data,
        LedgerDirectory ledgers,
        BackupDirectory backups,
        int keep,
        BiConsumer<ChannelId, Conditions> pendingImport) {
    static final String FORMAT = "format";
    static final String LIFECYCLE = "lifecycle";

    private static final Logger LOG = LoggerFactory.getLogger(PeerBackup.class);
    static final String PACKAGES = LIFECYCLE + "/chaincodes";
    static final String MSP_ID = "msp-id";
    static final String ID = "backup-id";
    private static final String ID_FORM = "[0-9a-f-]{36}";

    /** The peer replaces each of these files as a whole, or appends records that have checksums. */
    static final Pattern SMALL_FILES =
            Pattern.compile(FORMAT + "|" + ID + "|" + MSP_ID + "|incarnation|lease-votes|data-[0-9a-f]+");

    /** Notes the organisation in a peer's directory, from where it enters the backups. A full disk must not fail the start. */
    public static void noteOrganisation(Path data, MspId organisation) {
        DurableFile file = new DurableFile(data.resolve(MSP_ID));
        byte[] name = organisation.name().getBytes(StandardCharsets.UTF_8);
        try {
            if (!Arrays.equals(file.read().orElse(new byte[0]), name)) {
                file.replace(name);
            }
        } catch (IOException e) {
            LOG.warn("Cannot write {}, which the next start tries again: {}", file, Printable.reason(e));
        }
    }

    /** Adds a channel to the backup. */
    private interface ChannelStep {
        void add(ChannelBackup backup) throws IOException;
    }

    /**
     * Backs up a running peer. It fails if a channel should be open and is not, so that a damaged ledger never displaces a good backup.
     *
     * @param only the channel to back up; empty for all channels that the peer has not left
     * @param open finds a channel's open ledger
     */
    public CompletedBackup ofRunning(
            Optional<ChannelId> only, Function<ChannelId, Optional<RocksLedger>> open, Progress progress)
            throws IOException {
        return write(only, progress, backup -> {
            ChannelId channel = backup.channel();
            ChannelLifecycle lifecycle = ledgers.lifecycles().of(channel);
            Optional<RocksLedger> ledger = open.apply(channel);
            if (ledger.isPresent()) {
                backup.addOpen(ledger.get());
            } else if (lifecycle.phase() == Phase.PAUSED) {
                addClosed(backup);
            } else {
                lifecycle.conditions().require(Operation.BACKUP);
                throw new OperationRefusedException("channel " + channel + " is not open: it is being joined or left");
            }
        });
    }

    /** Backs up a peer that is not running. */
    public CompletedBackup ofStopped(Optional<ChannelId> only, Progress progress) throws IOException {
        return write(only, progress, this::addClosed);
    }

    private void addClosed(ChannelBackup backup) throws IOException {
        Conditions conditions = ledgers.lifecycles().of(backup.channel()).forOpening();
        if (!ledgers.marks().has(backup.channel(), ChannelMarks.Mark.UNJOINED)) {
            pendingImport.accept(backup.channel(), conditions);
        }
        backup.addClosed(conditions);
    }

    private CompletedBackup write(Optional<ChannelId> only, Progress progress, ChannelStep step) throws IOException {
        List<ChannelId> joined = ledgers.joined();
        if (only.isPresent() && !joined.contains(only.get())) {
            throw new IllegalArgumentException("this peer is not in channel '" + only.get() + "'");
        }
        requireOwnDirectory();
        try (BackupWriter writer = BackupWriter.begin(backups, progress)) {
            String source = id();
            if (writer.hasOtherSource(source)) {
                throw new IOException(
                        backups.root() + " holds the backups of another peer, or of an earlier data"
                                + " directory of this peer; move them away, or set ledger.backups.rootDir to another directory");
            }
            for (ChannelId channel : only.map(List::of).orElse(joined)) {
                step.add(new ChannelBackup(data, channel, writer));
            }
            // The packages come last, so that the backup has every package that was installed when its ledgers were
            // copied.
            writer.add("copying the chaincode packages", packages());
            for (Path file : FileLookup.entries(data)) {
                String name = file.getFileName().toString();
                if (SMALL_FILES.matcher(name).matches()) {
                    ChannelBackup.addIfPresent(writer, data, name);
                }
            }
            if (!FileLookup.exists(data.resolve(ID))) {
                writer.add(ID, source.getBytes(StandardCharsets.UTF_8));
            }
            return logged(writer.commit(source, only, keep));
        }
    }

    /** In the peer's directory itself, the backups would share the peer's lock file. Among the ledgers, a start might delete them. */
    private void requireOwnDirectory() throws IOException {
        Path root = PrivateFiles.realPath(backups.root());
        if (root.startsWith(PrivateFiles.realPath(data.resolve(ChannelBackup.LEDGERS)))
                || (FileLookup.exists(root) && Files.isSameFile(root, data))) {
            throw new IOException("ledger.backups.rootDir is " + root + ", which the peer uses for its own files");
        }
    }

    private CompletedBackup logged(CompletedBackup backup) {
        LOG.info(
                "Backup completed: number={} directory={} heights={} copiedBytes={}",
                backup.manifest().number(),
                backups.root(),
                backup.manifest().heights(),
                backup.copiedBytes());
        backup.warning().ifPresent(warning -> LOG.warn("Old backups remain: {}", warning));
        return backup;
    }

    /** A restored directory has the same ID, so it continues the series of backups. An empty or foreign directory cannot displace them. */
    private String id() throws IOException {
        DurableFile file = new DurableFile(data.resolve(ID));
        if (!FileLookup.exists(file.path())) {
            return newId(file);
        }
        String id = Files.readString(file.path(), StandardCharsets.ISO_8859_1).strip();
        if (!id.matches(ID_FORM)) {
            throw new IOException(file + " is damaged; write the word after 'source' in a backup's manifest into it");
        }
        return id;
    }

    /** A full disk still takes an empty file, so the ID is in the name of one until it can be written. */
    private String newId(DurableFile file) throws IOException {
        String prefix = ID + "-";
        String id = FileLookup.entries(data).stream()
                .map(child -> child.getFileName().toString())
                .filter(name -> name.matches(prefix + ID_FORM))
                .map(name -> name.substring(prefix.length()))
                .findFirst()
                .orElseGet(() -> UUID.randomUUID().toString());
        Path named = Files.write(data.resolve(prefix + id), new byte[0]);
        try {
            file.replace(id.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.warn("Cannot write {}, which the next backup tries again: {}", file, Printable.reason(e));
            return id;
        }
        Files.delete(named);
        return id;
    }

    private List<Source> packages() throws IOException {
        List<Source> packages = new ArrayList<>();
        for (Path file : FileLookup.entries(data.resolve(PACKAGES))) {
            if (file.toString().endsWith(".tar.gz")) {
                Optional<String> damage = PackageFiles.damage(file);
                if (damage.isPresent()) {
                    throw new IOException(damage.get());
                }
                packages.add(Source.whole(PACKAGES + "/" + file.getFileName(), file));
            }
        }
        return packages;
    }
}
