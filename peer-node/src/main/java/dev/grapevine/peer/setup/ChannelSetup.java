package dev.grapevine.peer.setup;

import dev.grapevine.base.Printable;
import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.ledger.lifecycle.Phase;
import dev.grapevine.migration.takeover.Takeover;
import dev.grapevine.peer.config.LoadedOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.services.ChannelAdministration;
import dev.grapevine.services.ServedChannels;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins the configured channels that the peer lacks. A channel stays as it is if it was left, unjoined or paused, or cannot be opened or taken
 * over.
 */
final class ChannelSetup {
    private static final Logger log = LoggerFactory.getLogger(ChannelSetup.class);
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final LoadedOptions options;
    private final ServedChannels open;
    private final Takeover takeover;
    private final ChannelAdministration joining;
    private final SetupMarks marks;
    private final FirstCatchUps catchUps;
    private final Set<ChannelId> skipped = ConcurrentHashMap.newKeySet();
    private volatile List<HealthFinding> failures = List.of();

    private interface Join {
        void run() throws IOException;
    }

    ChannelSetup(
            LoadedOptions options,
            ServedChannels open,
            Takeover takeover,
            ChannelAdministration joining,
            FirstCatchUps catchUps) {
        this.options = options;
        this.open = open;
        this.takeover = takeover;
        this.joining = joining;
        this.marks = new SetupMarks(takeover.folder());
        this.catchUps = catchUps;
    }

    /** Joins what it can, after the stored channels have been opened. It blocks. */
    void joinAll() {
        ConfiguredChannels configured = new ConfiguredChannels(options);
        List<HealthFinding> found = new ArrayList<>();
        Stream.concat(configured.blockFailures.stream(), configured.snapshotFailures.stream())
                .forEach(why -> found.add(Problem.SETUP_FAILED.of("setup", why)));
        List<Path> paths = options.get(ServiceKeys.SETUP_CHANNELS);
        if (!paths.isEmpty()
                && found.isEmpty()
                && configured.names().isEmpty()
                && open.names().isEmpty()) {
            found.add(Problem.SETUP_FAILED.of("setup", "finds no file whose name ends with .block in " + paths));
        }
        configured.snapshots.forEach(
                (channel, snapshot) -> attempt(channel, snapshot.directory(), () -> fromSnapshot(snapshot))
                        .ifPresent(found::add));
        for (SetupFiles.Genesis genesis : configured.blocks) {
            // A join at block 0 would shut out a snapshot, and an unreadable snapshot may be of any channel.
            boolean mayJoin =
                    configured.snapshotFailures.isEmpty() && !configured.snapshots.containsKey(genesis.channel());
            attempt(genesis.channel(), genesis.file(), () -> fromGenesis(genesis, mayJoin))
                    .ifPresent(found::add);
        }
        configured.names().forEach(this::logIfLeft);
        failures = List.copyOf(found);
    }

    private static Optional<HealthFinding> attempt(ChannelId channel, Path source, Join join) {
        try {
            join.run();
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            return Optional.of(
                    Problem.SETUP_FAILED.in(channel, "cannot be joined with " + source + ": " + Printable.reason(e)));
        }
    }

    private void fromSnapshot(ConfiguredChannels.Found snapshot) throws IOException {
        ChannelId channel = snapshot.metadata().channel();
        SetupMarks.Mark used = marks.used(snapshot.metadata());
        if (isMissing(channel) && !(marks.unjoined(channel).isSet() && used.isSet())) {
            log.info("Joining from a configured snapshot: channel={} directory={}", channel, snapshot.directory());
            catchUps.add(channel);
            require(joining.join(snapshot.directory()));
            used.setOrWarn();
        }
    }

    private void fromGenesis(SetupFiles.Genesis genesis, boolean mayJoin) throws IOException {
        ChannelId channel = genesis.channel();
        if (mayJoin && isMissing(channel) && !marks.unjoined(channel).isSet()) {
            catchUps.add(channel);
            require(joining.join(genesis.block()));
        }
        if (open.find(channel)
                .map(served -> served.ledger().chain())
                .filter(chain ->
                        chain.first() == 0 && chain.blockByHash(genesis.hash()).isEmpty())
                .isPresent()) {
            throw new IOException("this peer has a ledger of that name with another genesis block");
        }
    }

    private static void require(CompletableFuture<Verdict<ChannelId>> joined) throws IOException {
        Verdict<ChannelId> verdict = joined.join();
        if (!verdict.isAccepted()) {
            throw new IOException(verdict.rejection().detail());
        }
    }

    private boolean isMissing(ChannelId channel) throws IOException {
        return open.lifecycles().of(channel).phase() == Phase.ABSENT && !takeover.offers(channel);
    }

    private void logIfLeft(ChannelId channel) {
        Phase phase = open.lifecycles().of(channel).phase();
        boolean isLeft = phase == Phase.LEFT
                || (phase == Phase.ABSENT && marks.unjoined(channel).isSet());
        if (isLeft && skipped.add(channel)) {
            log.warn(
                    "Skipping a channel of peer.setup that was left or unjoined; 'grapevine channel join' joins it again: channel={}",
                    channel);
        }
    }

    /** Retries until nothing fails, or the loop ends. */
    void retryLater(Scheduler loop, Executor control) {
        if (!failures.isEmpty()) {
            loop.schedule(
                    RETRY,
                    () -> control.execute(() -> {
                        joinAll();
                        retryLater(loop, control);
                    }));
        }
    }

    List<HealthFinding> findings() {
        return failures;
    }
}
