package dev.grapevine.cli.shadow;

import com.google.common.math.LongMath;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.cli.client.CallerOptions;
import dev.grapevine.cli.client.DeliveredChain;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.console.ReleaseOption;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.cli.node.Signals;
import dev.grapevine.cli.user.PeerUser;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.migration.replay.GoPeerBlocks;
import dev.grapevine.migration.shadow.Shadow;
import dev.grapevine.migration.shadow.ShadowReport;
import dev.grapevine.migration.shadow.ShadowSettings;
import dev.grapevine.migration.shadow.ShadowSource;
import dev.grapevine.migration.takeover.GoPeerChains;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Follows a Go peer, and reports whether Grapevine validates its chains alike. */
@Command(
        name = "shadow",
        description = {
            "Follow a Go peer, validate its chains a second time, and report every difference.",
            "The shadow only reads the Go peer's directory or its Deliver service. It resumes in the same --dir, and keeps"
                    + " report.txt, report.json and report.html up to date there.",
            "The report's first line says whether the peer can switch to Grapevine. The exit code is 1 if it cannot."
        },
        mixinStandardHelpOptions = true)
public final class ShadowCommand implements Callable<Integer> {
    @Option(
            names = "--dir",
            required = true,
            paramLabel = "DIR",
            description = "The shadow's own directory, for its ledgers and reports.")
    private Path directory = Path.of("");

    @Option(
            names = "--peer-dir",
            paramLabel = "DIR",
            description = "Read the blocks from this peer.fileSystemPath of a Go peer. It may be mounted read-only.")
    private @Nullable Path peerDirectory;

    @Option(
            names = "--peer",
            paramLabel = "HOST:PORT",
            description =
                    "Read the blocks from this peer's Deliver service instead. Any channel reader's identity suffices.")
    private @Nullable String peer;

    @Option(
            names = {"-c", "--channel"},
            paramLabel = "NAME",
            description = "A channel to follow. Repeatable. With --peer-dir, the default is all channels.")
    private List<String> channels = new ArrayList<>();

    @Option(
            names = "--state-database",
            paramLabel = "leveldb|couchdb",
            description = "The Go peer's state database. With --peer-dir, it is detected.")
    private @Nullable StateDatabase database;

    @Mixin
    private ReleaseOption release = new ReleaseOption();

    @Option(
            names = "--snapshot",
            paramLabel = "DIR",
            description = "Begin a channel with this snapshot instead of block 0. Repeatable.")
    private List<Path> snapshots = new ArrayList<>();

    @Option(
            names = "--peer-snapshots",
            paramLabel = "DIR",
            description = "The Go peer's ledger.snapshots.rootDir; by default 'snapshots' in --peer-dir. The shadow"
                    + " compares its state with these snapshots.")
    private @Nullable Path peerSnapshots;

    @Option(
            names = "--read-rate",
            paramLabel = "MIB",
            description = "MiB of blocks to read per second, or 0 for no limit (16).")
    private int mebibytesPerSecond = 16;

    @Option(
            names = "--keep-free",
            paramLabel = "MIB",
            description =
                    "Stop before free disk space falls below this. The default is a fifth of the file system and at least 2048, or 2048 if --peer-dir is on another disk.")
    private @Nullable Long freeMebibytes;

    @Option(names = "--once", description = "Stop at the Go peer's present heights, instead of following new blocks.")
    private boolean once;

    @Mixin
    private CallerOptions caller = new CallerOptions();

    @Mixin
    private Output output = new Output();

    @Override
    public Integer call() {
        if (mebibytesPerSecond < 0 || (freeMebibytes != null && freeMebibytes < 0)) {
            throw new WrongUsage("--read-rate and --keep-free must not be negative");
        }
        requireOneSource();
        becomeUser();
        ShadowSource source = source();
        ShadowSettings settings = new ShadowSettings(
                database(),
                caller.mspId(),
                snapshots,
                (long) mebibytesPerSecond << 20,
                Optional.ofNullable(freeMebibytes).map(mebibytes -> LongMath.saturatedMultiply(mebibytes, 1 << 20)),
                once,
                release.releases());
        try (Shadow shadow = Shadow.open(directory, source, settings)) {
            // A signal is the normal end of a shadow that follows. Any other must not exit as if it had compared
            // everything.
            if (!once) {
                Signals.onTermination(shadow::stop);
            }
            ShadowReport report = output.following("opening the ledgers", progress -> run(shadow, progress));
            output.print(ReportJson.of(report), ReportPage.of(report).text().stripTrailing());
            return report.obstacles().isEmpty() ? 0 : 1;
        } catch (IOException | LedgerException e) {
            throw new CommandFailure(Printable.reason(e));
        } catch (UncheckedIOException e) {
            throw new CommandFailure(Printable.reason(Objects.requireNonNull(e.getCause())));
        }
    }

    private void becomeUser() {
        PeerUser user = PeerUser.toFill(directory, Optional.ofNullable(peerDirectory));
        snapshots.forEach(user::reading);
        Optional.ofNullable(peerSnapshots).ifPresent(user::reading);
        user.become();
    }

    private ShadowReport run(Shadow shadow, Progress progress) {
        try {
            return shadow.run(progress, this::save);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void save(ShadowReport report) throws IOException {
        Page page = ReportPage.of(report);
        save("report.txt", page.text());
        save("report.html", page.html());
        save("report.json", Json.pretty(ReportJson.of(report)) + "\n");
    }

    private void save(String name, String content) throws IOException {
        new DurableFile(directory.resolve(name)).replace(content.getBytes(StandardCharsets.UTF_8));
    }

    private Optional<StateDatabase> database() {
        Optional<StateDatabase> seen =
                Optional.ofNullable(peerDirectory).flatMap(root -> new GoPeerChains(root).stateDatabase());
        return Optional.ofNullable(database).or(() -> seen);
    }

    private void requireOneSource() {
        for (String channel : channels) {
            if (!ChannelId.isLegal(channel)) {
                throw new WrongUsage("'" + channel + "' is not a valid channel name");
            }
        }
        if ((peer == null) == (peerDirectory == null)) {
            throw new WrongUsage("the shadow needs one source; give either --peer-dir or --peer");
        }
    }

    private ShadowSource source() {
        if (peerSnapshots != null && !Files.isDirectory(peerSnapshots.resolve("completed"))) {
            throw new CommandFailure(
                    peerSnapshots + " has no directory 'completed' that this user can read; --peer-snapshots"
                            + " must be the Go peer's ledger.snapshots.rootDir");
        }
        List<ChannelId> selected = channels.stream().map(ChannelId::new).toList();
        if (peerDirectory != null) {
            GoPeerChains goPeer = new GoPeerChains(peerDirectory);
            if (!goPeer.exist()) {
                throw new CommandFailure(
                        peerDirectory
                                + " has no ledgersData that this user can read; --peer-dir must be the Go peer's peer.fileSystemPath");
            }
            return peerSnapshots == null
                    ? ShadowSource.ofDirectory(goPeer, selected)
                    : ShadowSource.ofDirectory(goPeer, selected, peerSnapshots);
        }
        String address = Objects.requireNonNull(peer);
        if (selected.isEmpty()) {
            throw new WrongUsage("--peer needs the channels to follow; give --channel");
        }
        // A missing identity is a mistake in the command, and no failure to retry.
        caller.open(address).close();
        return new Delivered(address, selected, Optional.ofNullable(peerSnapshots), caller);
    }

    private record Delivered(String address, List<ChannelId> channels, Optional<Path> snapshots, CallerOptions caller)
            implements ShadowSource {
        @Override
        public String description() {
            return "the Deliver service of " + address;
        }

        @Override
        public GoPeerBlocks blocks(ChannelId channel, BooleanSupplier isCancelled) {
            return new DeliveredChain(() -> caller.open(address), channel.name(), isCancelled);
        }
    }
}
