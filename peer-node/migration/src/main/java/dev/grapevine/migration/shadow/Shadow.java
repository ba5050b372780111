package dev.grapevine.migration.shadow;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.audit.Pace;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.migration.replay.BrokenChainException;
import dev.grapevine.migration.replay.GoPeerBlocks;
import dev.grapevine.migration.replay.ShadowLedger;
import dev.grapevine.migration.takeover.GoPeerChains;
import dev.grapevine.node.storage.FolderLock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.shadow.ShadowState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.Block;

/**
 * Follows a Go peer, and validates its chains a second time. It has no identity as a peer, opens no port, and only reads from its
 * source. {@link #run} does all work on its caller's thread, apart from the checks of signatures.
 */
public final class Shadow implements AutoCloseable {
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A command that asks a stopped shadow's ledgers holds the lock for a moment. */
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(5);

    private final ShadowDirectory directory;
    private final ShadowSource source;
    private final ShadowSettings settings;
    private final ShadowState earlier;
    private final ShadowSnapshots snapshots;
    private final ShadowSpace space;
    private final FolderLock lock;
    private final LedgerDirectory ledgers;
    private final SignatureProvider provider = SignatureProvider.fastest();
    private final ExecutorService workers = new ForkJoinPool();
    private final SortedMap<ChannelId, ShadowedChannel> channels = new TreeMap<>();
    private volatile boolean isStopping;

    /** Receives the report from time to time. */
    public interface Reports {
        void publish(ShadowReport report) throws IOException;
    }

    private Shadow(ShadowDirectory directory, ShadowSource source, ShadowSettings settings, FolderLock lock)
            throws IOException {
        this.directory = directory;
        this.source = source;
        this.settings = settings;
        this.lock = lock;
        directory.requireNotAdopted();
        directory.withdrawRequest();
        this.snapshots = new ShadowSnapshots(source, settings.snapshots());
        this.space =
                ShadowSpace.of(directory.path(), source.directory().map(GoPeerChains::root), settings.reservedBytes());
        this.earlier = resume(directory, settings);
        directory.save(earlier);
        // Otherwise the first command that asks would create it, possibly as another user.
        PrivateFiles.createFolder(directory.questions());
        this.ledgers = directory.openLedgers();
    }

    /** Opens a new directory, or one in which a shadow has run. */
    public static Shadow open(Path path, ShadowSource source, ShadowSettings settings) throws IOException {
        ShadowDirectory directory = new ShadowDirectory(path);
        directory.create();
        directory.requireNotAdopted();
        FolderLock lock = directory.lock(LOCK_TIMEOUT);
        try {
            return new Shadow(directory, source, settings, lock);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static ShadowState resume(ShadowDirectory directory, ShadowSettings settings) throws IOException {
        Optional<String> database = settings.database().map(StateDatabase::name);
        Optional<String> organisation = settings.organisation().map(MspId::name);
        ShadowState state =
                directory.state().filter(any -> directory.ledgerBytes() > 0).orElse(null);
        if (state == null) {
            return ShadowState.newBuilder()
                    .setStateDatabase(
                            database.orElseThrow(
                                    () -> new IOException(
                                            "the Go peer's state database is unknown, and validation depends on it; give --state-database leveldb or couchdb")))
                    .setMspId(organisation.orElse(""))
                    .build();
        }
        if (!database.orElse(state.getStateDatabase()).equals(state.getStateDatabase())) {
            throw new IOException("the shadow in " + directory.path() + " has validated for " + state.getStateDatabase()
                    + ", not for " + database.orElseThrow() + "; name a new directory");
        }
        if (!state.getMspId().isEmpty()
                && !organisation.orElse(state.getMspId()).equals(state.getMspId())) {
            throw new IOException("the shadow in " + directory.path() + " has run for " + state.getMspId()
                    + ", not for " + organisation.orElseThrow() + "; name a new directory");
        }
        return state;
    }

    /**
     * Follows the Go peer until {@link #stop} is called, a peer adopts the ledgers, or nothing is left to do.
     *
     * @return the last report, which has been published too
     * @throws IOException if the chains will not fit, or the shadow's own disk is nearly full or fails
     */
    public ShadowReport run(Progress progress, Reports reports) throws IOException {
        Pace pace = new Pace(settings.bytesPerSecond(), status -> {
            progress.report(status);
            if (mustStop()) {
                throw new CancellationException();
            }
        });
        ShadowSnapshots.Limits limits = (bytes, status) -> {
            requireSpace(reports);
            pace.read(bytes, status);
        };
        if (source.channels().isEmpty()) {
            throw new IOException(source.description() + " has no channel");
        }
        requireRoomForChains();
        findChannels(limits);
        long nextReport = System.nanoTime() + REPORT_NANOS;
        boolean hasReachedTip = settings.once();
        try {
            snapshots.checkGiven(ledgers, limits);
            while (!isOver()) {
                requireSpace(reports);
                long bytes = 0;
                for (ShadowedChannel channel : channels.values()) {
                    long read = channel.round();
                    bytes += read;
                    ShadowQuestions.answerAll(
                            directory,
                            name -> Optional.ofNullable(channels.get(name)).flatMap(ShadowedChannel::chain));
                    pace.read(
                            read,
                            channels.values().stream()
                                    .map(ShadowedChannel::progress)
                                    .collect(Collectors.joining("; ")));
                }
                boolean isNewAtTip = !hasReachedTip
                        && channels.values().stream()
                                .filter(ShadowedChannel::isFollowed)
                                .allMatch(ShadowedChannel::isAtTip);
                if (isNewAtTip || System.nanoTime() - nextReport >= 0) {
                    hasReachedTip |= isNewAtTip;
                    reports.publish(report());
                    nextReport = System.nanoTime() + REPORT_NANOS;
                    findChannels(limits);
                    if (isNewAtTip) {
                        progress.announce("the shadow has caught up, and follows new blocks until it is stopped");
                    }
                }
                if (bytes == 0 && !isOver()) {
                    LockSupport.parkNanos(IDLE_NANOS);
                }
            }
        } catch (CancellationException stopped) {
            // The rounds are complete, and only a pause, a snapshot or a wait for the Go peer was cut short.
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        if (directory.isWantedByPeer()) {
            progress.announce("a peer adopts the ledgers, so the shadow stops");
        }
        ShadowReport last = report();
        reports.publish(last);
        return last;
    }

    private boolean isOver() {
        return mustStop()
                || channels.values().stream().allMatch(channel -> channel.isFinished() || channel.hasFailed());
    }

    private boolean mustStop() {
        return isStopping || directory.isWantedByPeer();
    }

    /** Makes {@link #run} return after its current round. Any thread may call it. */
    public void stop() {
        isStopping = true;
    }

    private void requireSpace(Reports reports) throws IOException {
        try {
            space.require(0);
        } catch (IOException full) {
            reports.publish(report());
            throw full;
        }
    }

    private void requireRoomForChains() throws IOException {
        long bytes = 0;
        for (ChannelId channel : source.channels()) {
            try (GoPeerBlocks blocks = source.blocks(channel, this::mustStop)) {
                bytes += ShadowSpace.estimate(
                        blocks, ledgers.contains(channel) ? ledgers.height(channel) : snapshots.firstBlock(channel));
            } catch (IOException | LedgerException | CancellationException unreadable) {
                // The report names the cause, once the channel has met it again.
            }
        }
        space.require(bytes);
    }

    private void findChannels(ShadowSnapshots.Limits limits) throws IOException {
        List<ChannelId> listed = source.channels();
        SortedSet<ChannelId> all = new TreeSet<>(listed);
        all.addAll(ledgers.joined());
        if (source.directory().isPresent()) {
            all.addAll(source.directory().orElseThrow().channels());
        }
        for (ChannelId channel : all) {
            ShadowedChannel known = channels.computeIfAbsent(
                    channel,
                    name -> new ShadowedChannel(
                            name,
                            source.blocks(name, this::mustStop),
                            directory.differences(name),
                            blocks -> openLedger(name, blocks, limits),
                            new StateWatch(name, snapshots, limits, directory.path()),
                            settings.once()));
            if (listed.contains(channel)) {
                known.follow();
            }
            // The report must have the findings of earlier runs, even if this one stops before the channel's turn.
            if (ledgers.contains(channel)) {
                known.openExisting();
            }
        }
    }

    private ShadowLedger openLedger(ChannelId channel, GoPeerBlocks blocks, ShadowSnapshots.Limits limits)
            throws IOException {
        ValidationSettings validation = new ValidationSettings(
                        StateDatabase.valueOf(earlier.getStateDatabase()),
                        provider,
                        workers,
                        earlier.getMspId().isEmpty()
                                ? null
                                : new PrivateDataSettings(
                                        new MspId(earlier.getMspId()),
                                        PrivateDataKeys.TRANSIENTSTORE_MAX_BLOCK_RETENTION.defaultValue()))
                .with(settings.releases());
        if (!ledgers.contains(channel)) {
            create(channel, blocks, validation, limits);
        }
        return ShadowLedger.open(channel, ledgers.database(channel), validation, directory.differences(channel));
    }

    private void create(
            ChannelId channel, GoPeerBlocks blocks, ValidationSettings validation, ShadowSnapshots.Limits limits)
            throws IOException {
        // This fails with the cause if the Go peer cannot be reached, or lacks the channel.
        long unused = blocks.height();
        try {
            if (!snapshots.createLedger(channel, ledgers, validation, limits)) {
                Block genesis = genesis(blocks);
                Verdict<ChannelConfig> config = ChannelConfig.ofBlock(genesis, provider);
                if (!config.isAccepted()) {
                    throw new BrokenChainException("Grapevine does not support the configuration in the genesis block: "
                            + config.rejection().detail());
                }
                ledgers.create(channel, genesis.toByteString());
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Block genesis(GoPeerBlocks blocks) throws IOException {
        try {
            return blocks.read(0).orElseThrow(() -> new IOException("it has not arrived"));
        } catch (IOException e) {
            throw new IOException(
                    "the genesis block cannot be read: " + Printable.reason(e)
                            + ". If the Go peer has joined from a snapshot, give a snapshot with --snapshot",
                    e);
        }
    }

    private ShadowReport report() throws IOException {
        ShadowState state = earlier.toBuilder()
                .setCpuNanos(earlier.getCpuNanos() + cpuNanos())
                .setPeakMemoryBytes(Math.max(earlier.getPeakMemoryBytes(), peakMemoryBytes()))
                .build();
        directory.save(state);
        Optional<MspId> organisation =
                Optional.of(earlier.getMspId()).filter(name -> !name.isEmpty()).map(MspId::new);
        List<ShadowReport.Channel> reports = new ArrayList<>();
        for (ShadowedChannel channel : channels.values()) {
            reports.add(channel.report(source, organisation));
        }
        return new ShadowReport(
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                source.description(),
                source.directory().isPresent(),
                state,
                directory.ledgerBytes(),
                reports);
    }

    @Override
    public void close() throws IOException {
        try (lock;
                ledgers) {
            for (ShadowedChannel channel : channels.values()) {
                channel.close();
            }
        } finally {
            workers.shutdownNow();
        }
    }

    private static long cpuNanos() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toNanos();
    }

    /** Returns the peak resident memory, or only the heap where the system does not tell. */
    private static long peakMemoryBytes() throws IOException {
        Path status = Path.of("/proc/self/status");
        Matcher peak = Pattern.compile("VmHWM:\\s*(\\d+) kB")
                .matcher(FileLookup.exists(status) ? Files.readString(status, StandardCharsets.ISO_8859_1) : "");
        return peak.find()
                ? Long.parseLong(peak.group(1)) << 10
                : Runtime.getRuntime().totalMemory();
    }
}
