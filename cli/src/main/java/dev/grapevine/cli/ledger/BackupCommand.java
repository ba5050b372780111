package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.cli.node.NodeCommand;
import dev.grapevine.cli.user.PeerUser;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.InPlaceRestore;
import dev.grapevine.ledger.backup.Manifest;
import dev.grapevine.ledger.backup.Restore;
import dev.grapevine.ledger.backup.Verification;
import dev.grapevine.ledger.backup.Verification.VerifiedLedger;
import dev.grapevine.migration.takeover.GoPeerLock;
import dev.grapevine.peer.config.LedgerSettings;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.maintenance.Backups;
import dev.grapevine.peer.maintenance.StoppedLedgers;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.BackupRequest;
import dev.grapevine.proto.admin.BackupResult;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.api.OperationRefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a backup of a peer. The subcommands work on a directory of backups, and need neither a peer nor an identity. */
@Command(
        name = "backup",
        description = {
            "Back up a peer's ledgers, private data and chaincode packages, but not its keys. Only for administrators"
                    + " of its organisation.",
            "The peer keeps running, writes the backup to its ledger.backups.rootDir, and copies only what earlier"
                    + " backups lack. Interrupting the command cancels the backup."
        },
        mixinStandardHelpOptions = true)
final class BackupCommand implements Callable<Integer> {
    private static final String DIRECTORY = "The directory of the backups: a peer's ledger.backups.rootDir, or a copy.";

    @Mixin
    private ConnectionOptions node;

    @Option(
            names = {"-c", "--channel"},
            paramLabel = "NAME",
            description = "The only channel to back up; by default all channels.")
    private @Nullable String only;

    @Option(names = "--stopped", description = "Back up a stopped peer on this machine instead of calling a peer.")
    private boolean stopped;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "With --stopped: the peer's core.yaml; by default the one in FABRIC_CFG_PATH or the current"
                    + " directory.")
    private @Nullable Path config;

    /** Selects one of the backups in a directory. */
    static final class Selection {
        @Parameters(index = "0", paramLabel = "BACKUPS", description = DIRECTORY)
        private Path directory;

        @Option(
                names = {"-n", "--backup", "--number"},
                paramLabel = "N",
                description = "The backup's number; by default the newest backup that covers all channels, or that"
                        + " covers --channel.")
        private @Nullable Long number;

        @Option(
                names = {"-c", "--channel"},
                paramLabel = "NAME",
                description = "Use only this channel of the backup.")
        private @Nullable String name;

        BackupDirectory backups() {
            return new BackupDirectory(directory);
        }

        Manifest backup() throws IOException {
            Optional<ChannelId> channel = channel(name);
            Manifest backup =
                    number == null ? backups().newest(channel) : backups().read(number);
            if (channel.isPresent() && !backup.heights().containsKey(channel.get())) {
                throw new IOException("backup " + backup.number() + " does not contain channel " + name);
            }
            return channel.map(backup::restrictedTo).orElse(backup);
        }
    }

    private static Optional<ChannelId> channel(@Nullable String name) {
        if (name != null && !ChannelId.isLegal(name)) {
            throw new WrongUsage("'" + name + "' is not a valid channel name");
        }
        return Optional.ofNullable(name).map(ChannelId::new);
    }

    @Override
    public Integer call() {
        if (config != null && !stopped) {
            throw new WrongUsage("--config needs --stopped; a running peer is selected with --peer");
        }
        BackupRequest.Builder request = BackupRequest.newBuilder();
        channel(only).ifPresent(channel -> request.setChannel(channel.name()));
        BackupResult result = stopped
                ? ofStopped(request.build())
                : node.operate(LedgerOperation.newBuilder().setBackup(request)).getBackup();
        if (!result.getWarning().isEmpty()) {
            node.output().remark("warning: " + result.getWarning());
        }
        Map<String, Long> heights = new TreeMap<>(result.getHeightsMap());
        node.print(
                json(result.getNumber(), result.getSize(), heights)
                        .put("copied_bytes", result.getCopied())
                        .put("directory", result.getDirectory()),
                "backup " + result.getNumber() + " is in " + result.getDirectory() + ": " + text(heights) + "; copied "
                        + text(result.getCopied()) + " of " + text(result.getSize()));
        return 0;
    }

    private BackupResult ofStopped(BackupRequest request) {
        PeerConfiguration configuration = NodeCommand.configuration(config);
        PeerUser.toChange(NodeCommand.coreYaml(config), configuration)
                .filling(LedgerSettings.backups(configuration.node().fileSystemPath(), configuration.settings()))
                .become();
        return attempt(
                node.output(),
                progress -> Backups.ofStopped(StoppedLedgers.Settings.of(configuration), request, progress));
    }

    @Command(
            name = "list",
            description =
                    "List the backups in a directory, the newest first, with the last purge that each is free of. The exit code is 1 if a manifest is damaged.",
            mixinStandardHelpOptions = true)
    int list(@Mixin Output output, @Parameters(paramLabel = "BACKUPS", description = DIRECTORY) Path directory) {
        PeerUser.toRead(directory).become();
        BackupDirectory backups = new BackupDirectory(directory);
        List<Long> numbers = attempt(output, progress -> backups.numbers());
        if (numbers.isEmpty()) {
            output.remark("there are no backups in " + directory);
        }
        int exitCode = 0;
        BackupPurges purges = new BackupPurges(backups);
        for (long number : numbers) {
            try {
                Manifest backup = backups.read(number);
                ObjectNode json = json(backup);
                String purged = purges.describe(backup, json);
                output.print(
                        json,
                        number + "\t" + backup.time() + "\t" + text(backup.size()) + "\t"
                                + (backup.only().isEmpty() ? "all: " : "only: ") + text(backup.heights()) + purged);
            } catch (IOException e) {
                output.remark(Printable.reason(e));
                exitCode = 1;
            }
        }
        return exitCode;
    }

    @Command(
            name = "verify",
            description = "Check a backup: the hashes of its files, RocksDB's checksums, and the hash chain of each"
                    + " ledger. The exit code is 1 if it is damaged.",
            mixinStandardHelpOptions = true)
    void verify(@Mixin Output output, @Mixin Selection selection) {
        PeerUser.toRead(selection.directory).become();
        Manifest backup = attempt(output, progress -> selection.backup());
        List<VerifiedLedger> ledgers = attempt(output, new Verification(selection.backups(), backup)::run);
        ObjectNode json = json(backup);
        ObjectNode states = json.putObject("states");
        StringBuilder text = new StringBuilder("backup " + backup.number() + " of " + backup.time() + " is intact");
        for (VerifiedLedger ledger : ledgers) {
            String commitHash = Hex.of(ledger.state().commitHash());
            states.putObject(ledger.channel().name())
                    .put("validated_height", ledger.state().height())
                    .put("commit_hash", commitHash);
            text.append("\n" + ledger.channel() + ": height " + ledger.height() + ", validated height "
                    + ledger.state().height() + (commitHash.isEmpty() ? "" : ", commit hash " + commitHash));
        }
        output.print(json, text.toString());
    }

    @Command(
            name = "restore",
            description = {
                "Restore a backup into a stopped peer's data directory, or into an empty directory.",
                "The command moves the old files aside, and prints their paths. Run it as the peer's user or as root."
                        + " If it is interrupted, run it again.",
                "The exit code is 1 if a restored ledger is damaged or has lost a private value."
            },
            mixinStandardHelpOptions = true)
    int restore(
            @Mixin Output output,
            @Mixin Selection selection,
            @Option(
                            names = {"--output", "--to"},
                            required = true,
                            paramLabel = "DIR",
                            description = "The peer's peer.fileSystemPath.")
                    Path target) {
        PeerUser.toFill(target, Optional.of(selection.directory)).become();
        Manifest backup = attempt(output, progress -> selection.backup());
        ObjectNode json = json(backup);
        ObjectNode audits = json.putObject("ledgers");
        List<String> lines = new ArrayList<>(List.of("restored backup " + backup.number() + " of " + backup.time()
                + " into " + target + ": " + text(backup.heights())));
        boolean failed = false;
        InPlaceRestore.Result result = attempt(output, progress -> {
            try (GoPeerLock stopped = GoPeerLock.take(target)) {
                return new InPlaceRestore(new Restore(selection.backups(), backup), target).run(progress);
            }
        });
        for (var ledger : result.ledgers()) {
            AuditOutput audit = new AuditOutput(ledger.getPrivateState());
            ObjectNode entry = audits.putObject(ledger.getChannel());
            if (ledger.getDamageCount() > 0) {
                entry.put("damage", ledger.getDamage(0));
                lines.add(ledger.getChannel() + " is damaged: " + ledger.getDamage(0)
                        + "; run 'grapevine ledger repair'");
            } else {
                audit.addTo(entry);
                audit.lines().forEach(line -> lines.add(ledger.getChannel() + ":" + line.substring(1)));
            }
            failed |= ledger.getDamageCount() > 0 || audit.hasFailed();
        }
        lines.addAll(remains(result, json));
        output.print(json, String.join("\n", lines));
        return failed ? 1 : 0;
    }

    /** Describes what has become of the directory's earlier content, and adds that to the JSON. */
    private static List<String> remains(InPlaceRestore.Result result, ObjectNode json) {
        List<String> others = result.others().stream().map(ChannelId::name).toList();
        List<String> aside = result.setAside().stream().map(Path::toString).toList();
        others.forEach(json.putArray(result.areOthersKept() ? "kept_channels" : "set_aside_channels")::add);
        aside.forEach(json.putArray("set_aside")::add);
        List<String> lines = new ArrayList<>();
        if (!others.isEmpty()) {
            lines.add((result.areOthersKept()
                            ? "kept the channels that the backup lacks: "
                            : "set aside the channels that the backup lacks, because its format is older: ")
                    + String.join(", ", others));
        }
        if (!aside.isEmpty()) {
            lines.add(
                    "once the peer has caught up in all its channels and lacks no private data, delete the replaced files: "
                            + String.join(" ", aside));
        }
        return lines;
    }

    @Command(
            name = "delete",
            description = "Delete a backup, and the files that no other backup uses.",
            mixinStandardHelpOptions = true)
    void delete(
            @Mixin Output output,
            @Parameters(paramLabel = "BACKUPS", description = DIRECTORY) Path directory,
            @Option(
                            names = {"-n", "--backup", "--number"},
                            required = true,
                            paramLabel = "N",
                            description = "The backup.")
                    long number) {
        PeerUser.toChange(directory).become();
        attempt(output, progress -> {
            new BackupDirectory(directory).delete(number);
            return number;
        });
        output.print(Json.object().put("deleted", number), "deleted backup " + number);
    }

    /** A step on local files. */
    private interface Step<T> {
        T run(Progress progress) throws IOException;
    }

    private static <T> T attempt(Output output, Step<T> step) {
        return output.following("starting", progress -> {
            try {
                return step.run(progress);
            } catch (IOException | UncheckedIOException | IllegalArgumentException | OperationRefusedException e) {
                throw new CommandFailure(Printable.reason(e));
            }
        });
    }

    private static ObjectNode json(Manifest backup) {
        return json(backup.number(), backup.size(), backup.heights())
                .put("time", backup.time().toString())
                .put("all_channels", backup.only().isEmpty());
    }

    private static ObjectNode json(long number, long size, Map<?, Long> heights) {
        ObjectNode json = Json.object().put("number", number).put("bytes", size);
        ObjectNode channels = json.putObject("heights");
        heights.forEach((channel, height) -> channels.put(channel.toString(), height));
        return json;
    }

    private static String text(Map<?, Long> heights) {
        return heights.isEmpty()
                ? "no channels"
                : heights.entrySet().stream()
                        .map(entry -> entry.getKey() + " at height " + entry.getValue())
                        .collect(Collectors.joining(", "));
    }

    private static String text(long bytes) {
        return String.format(Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20));
    }
}
