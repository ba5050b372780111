package dev.grapevine.peer.setup;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.lifecycle.Phase;
import dev.grapevine.ledger.takeover.Takeover;
import dev.grapevine.peer.health.FirstCatchUp;
import dev.grapevine.peer.replication.PeerNode;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.proto.time.Scheduler;
import dev.grapevine.services.ServedChannels;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.Block;

/** Joins the channels of {@code peer.setup.channels}, and keeps the peer unready until the new ones have caught up. */
public final class ChannelSetup {
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final List<Path> paths;
    private final ServedChannels open;
    private final Takeover takeover;
    private final CatchUpMarks marks;
    private final Function<Block, Verdict<ChannelId>> joining;
    private final boolean isRestored;

    /** What each new channel waits for. */
    private final Map<ChannelId, String> waits = new ConcurrentSkipListMap<>();

    /** On the loop only. */
    private final Map<ChannelId, FirstCatchUp> catchUps = new HashMap<>();

    /** On the loop only. */
    private final Set<ChannelId> caughtUp = new HashSet<>();

    /** The hashes of the genesis blocks that need no retry, which would undo an operator's leave. */
    private final Set<ByteString> done = ConcurrentHashMap.newKeySet();

    private volatile List<HealthFinding> failures = List.of();

    /**
     * @param joining joins a channel on the calling thread
     * @param isRestored whether the ledgers have just come from a backup
     */
    public ChannelSetup(
            List<Path> paths,
            ServedChannels open,
            Takeover takeover,
            Function<Block, Verdict<ChannelId>> joining,
            boolean isRestored) {
        this.paths = paths;
        this.open = open;
        this.takeover = takeover;
        this.marks = new CatchUpMarks(takeover.folder());
        this.joining = joining;
        this.isRestored = isRestored;
    }

    /** Joins what it can, after the stored channels have been opened. It blocks. */
    public void join() {
        List<HealthFinding> found = new ArrayList<>();
        for (Path path : paths) {
            try {
                for (SetupFiles.Genesis genesis : SetupFiles.genesisBlocks(path)) {
                    join(genesis)
                            .ifPresent(why -> found.add(Problem.SETUP_FAILED.in(
                                    genesis.channel(), "cannot be joined with " + genesis.file() + ": " + why)));
                }
            } catch (IOException | RuntimeException e) {
                found.add(Problem.SETUP_FAILED.of(
                        "setup", "cannot join the channels of " + path + ": " + Printable.reason(e)));
            }
        }
        failures = List.copyOf(found);
    }

    /** A channel that is paused, or that cannot be opened or taken over, stays as it is. */
    private Optional<String> join(SetupFiles.Genesis genesis) throws IOException {
        if (done.contains(genesis.hash())) {
            return Optional.empty();
        }
        Phase phase = open.lifecycles().of(genesis.channel()).phase();
        boolean isMissing = (phase == Phase.ABSENT && !takeover.offers(genesis.channel())) || phase == Phase.LEFT;
        if (isMissing || isRestored) {
            marks.set(genesis.channel());
        }
        if (isMissing) {
            Verdict<ChannelId> joined = joining.apply(genesis.block());
            if (!joined.isAccepted()) {
                return Optional.of(joined.rejection().detail());
            }
        }
        Optional<Chain> chain =
                open.find(genesis.channel()).map(channel -> channel.ledger().chain());
        if (chain.filter(stored -> stored.first() == 0
                        && stored.blockByHash(genesis.hash()).isEmpty())
                .isPresent()) {
            return Optional.of("this peer has a ledger of that name with another genesis block");
        }
        if (chain.filter(stored -> marks.has(genesis.channel()) || stored.height() == 1)
                .isPresent()) {
            waits.put(genesis.channel(), "has just been joined");
        }
        done.add(genesis.hash());
        return Optional.empty();
    }

    /** Watches the new channels, and retries the failed joins, until the loop ends. */
    public void begin(PeerNode node, Scheduler loop, Executor control) {
        if (!waits.isEmpty() || !failures.isEmpty()) {
            loop.every(FirstCatchUp.INTERVAL, () -> look(node, loop, control));
            retryLater(loop, control);
        }
    }

    private void retryLater(Scheduler loop, Executor control) {
        if (!failures.isEmpty()) {
            loop.schedule(
                    RETRY,
                    () -> control.execute(() -> {
                        join();
                        retryLater(loop, control);
                    }));
        }
    }

    private void look(PeerNode node, Scheduler loop, Executor control) {
        for (ChannelId id : waits.keySet()) {
            if (caughtUp.contains(id)) {
                continue;
            }
            FirstCatchUp catchUp = catchUps.computeIfAbsent(id, first -> new FirstCatchUp(loop::wallTime));
            node.channel(id)
                    .flatMap(channel ->
                            catchUp.look(channel, node.discovery().self().pkiId()))
                    .ifPresentOrElse(wait -> waits.put(id, wait), () -> {
                        caughtUp.add(id);
                        control.execute(() -> endWait(id));
                    });
        }
    }

    private void endWait(ChannelId channel) {
        marks.clear(channel);
        waits.remove(channel);
    }

    public List<HealthFinding> findings() {
        List<HealthFinding> findings = new ArrayList<>(failures);
        waits.forEach((channel, wait) -> findings.add(Problem.SETTING_UP.in(channel, wait)));
        return findings;
    }
}
