package dev.grapevine.peer.maintenance;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.ledger.archive.BlockArchive;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.lifecycle.Rule;
import dev.grapevine.ledger.prune.Pruner;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.peer.config.LoadedOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.PruneRequest;
import dev.grapevine.proto.admin.PruneResult;
import dev.grapevine.proto.admin.RebindRequest;
import dev.grapevine.proto.admin.RebindResult;
import dev.grapevine.proto.api.OperationRefusedException;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prunes a peer's channels, at an administrator's request and by the configured retention. */
public final class PeerPruning {
    /** How often the retention is applied. */
    private static final Duration PERIOD = Duration.ofMinutes(1);

    private static final Logger log = LoggerFactory.getLogger(PeerPruning.class);

    /** A channel is pruned once it exceeds its retention by this fraction, because each pruning flushes and compacts. */
    private static final int SLACK = 10;

    private final ServedChannels channels;
    private final int retainedBlocks;
    private final List<Path> managed;

    /** The last failure of each channel, so that it is logged once. */
    private final Map<ChannelId, String> failures = new ConcurrentHashMap<>();

    PeerPruning(ServedChannels channels, LoadedOptions options) {
        this.channels = channels;
        this.retainedBlocks = options.get(LedgerKeys.RETENTION_BLOCKS);
        this.managed = List.of(LedgerFile.rootIn(options.nodeOptions().storage()), options.snapshots());
    }

    /** Carries out a request on the calling thread. */
    PruneResult run(PruneRequest request, Progress progress) throws IOException {
        RocksLedger ledger = channels.require(request.getChannel()).ledger();
        long below = below(request, ledger.chain().height());
        Optional<Path> archive = archive(request.getArchive(), ledger);
        Pruner pruner = ledger.pruner();
        PruneResult pruned =
                request.getDryRun() ? pruner.dryRun(below, progress) : pruner.prune(below, archive, progress);
        return pruned.toBuilder()
                .setArchive(ledger.blocks()
                        .archive()
                        .map(BlockArchive::location)
                        .or(() -> archive.map(
                                root -> root.resolve(request.getChannel()).toString()))
                        .orElse(""))
                .setServed(ledger.blocks().archive().isPresent())
                .build();
    }

    RebindResult rebind(RebindRequest request, Progress progress) throws IOException {
        RocksLedger ledger = channels.require(request.getChannel()).ledger();
        requireUnmanaged(ledger);
        return ledger.pruner().rebind(request, progress);
    }

    private static long below(PruneRequest request, long height) {
        if (request.hasBelow()) {
            return request.getBelow();
        }
        if (request.getKeep() < 1) {
            throw new IllegalArgumentException("the request must keep at least one block");
        }
        return Math.max(0, height - request.getKeep());
    }

    /** A configured archive also takes the blocks that an administrator prunes, since it would otherwise have a gap. */
    private Optional<Path> archive(String given, RocksLedger ledger) throws IOException {
        Optional<BlockArchive> configured = ledger.blocks().archive();
        Optional<Path> archive = configured.flatMap(BlockArchive::localRoot);
        if (!given.isEmpty()) {
            Path wanted = Path.of(given);
            if (!wanted.isAbsolute()) {
                throw new IllegalArgumentException("the archive '" + given + "' is not an absolute path on the peer");
            }
            if (configured.isPresent()
                    && (archive.isEmpty()
                            || !PrivateFiles.realPath(wanted).equals(PrivateFiles.realPath(archive.get())))) {
                throw new IllegalArgumentException("the archive "
                        + configured.get().location() + " is configured, and it would have a gap; omit --archive");
            }
            archive = Optional.of(wanted.normalize());
        }
        if (archive.isPresent()) {
            requireUnmanaged(archive.get(), ledger.channel());
        }
        return archive;
    }

    private void requireUnmanaged(RocksLedger ledger) throws IOException {
        Optional<Path> root = ledger.blocks().archive().flatMap(BlockArchive::localRoot);
        if (root.isPresent()) {
            requireUnmanaged(root.get(), ledger.channel());
        }
    }

    private void requireUnmanaged(Path archive, ChannelId channel) throws IOException {
        Path real = PrivateFiles.realPath(archive.resolve(channel.name()));
        for (Path directory : managed) {
            if (real.startsWith(PrivateFiles.realPath(directory))) {
                throw new IllegalArgumentException("the archive " + archive
                        + " is inside the directory of the ledgers or snapshots, where the peer deletes files");
            }
        }
    }

    /** Surveys a newly configured archive, tries a failing one again, and applies the retention. */
    void addTo(Schedule schedule) {
        // A probe does not block, and must not wait for a long survey.
        Runnable probe = () -> archived().forEach(ledger -> ledger.blocks().probe());
        probe.run();
        schedule.loop().every(PERIOD, probe);
        schedule.every(PERIOD, () -> archived().forEach(this::review)).run();
        schedule.every(PERIOD, this::applyRetention);
    }

    private List<RocksLedger> archived() {
        return channels.all().stream()
                .map(ServedChannel::ledger)
                .filter(ledger -> ledger.blocks().archive().isPresent())
                .toList();
    }

    private void review(RocksLedger ledger) {
        boolean wasFailing = ledger.conditions().has(Condition.ARCHIVE_FAILING);
        try {
            requireUnmanaged(ledger);
            ledger.blocks().binding().review(Progress.NONE);
        } catch (IOException | RuntimeException e) {
            if (e instanceof IllegalArgumentException) {
                ledger.blocks().reportWrite(Optional.of(Printable.reason(e)));
            }
            if (!wasFailing && !ledger.isClosed()) {
                log.error("The archive is failing: channel={} reason={}", ledger.channel(), Printable.reason(e));
            }
        }
    }

    /** Applies the retention to all channels, unless it is off. */
    public void applyRetention() {
        if (retainedBlocks > 0) {
            channels.all().forEach(this::applyRetention);
        }
    }

    private void applyRetention(ServedChannel channel) {
        long below = channel.chain().height() - retainedBlocks;
        if (below - channel.chain().first() <= retainedBlocks / SLACK) {
            return;
        }
        try {
            channel.ledger().pruner().prune(below, archive("", channel.ledger()), Progress.NONE);
            failures.remove(channel.id());
        } catch (IOException | RuntimeException e) {
            String reason = Printable.reason(e);
            if (channel.ledger().isClosed()
                    || (e instanceof OperationRefusedException
                            && channel.ledger().conditions().rule(Operation.PRUNE) != Rule.NO)) {
                log.debug("Pruning is postponed: channel={} reason={}", channel.id(), reason);
            } else if (!reason.equals(failures.put(channel.id(), reason))) {
                log.warn("Pruning failed and is retried every minute: channel={} reason={}", channel.id(), reason);
            }
        }
    }
}
