package dev.grapevine.peer.maintenance;

import static dev.grapevine.peer.maintenance.PrivateChain.BRIEF;
import static dev.grapevine.peer.maintenance.PrivateChain.LASTING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.privatedata.OldCopies.Order;
import dev.grapevine.peer.maintenance.PrivateChain.Entry;
import dev.grapevine.proto.admin.ErasureStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Mixes an operator's commands with purges, expiries and kills. No step may lose a block or a private value that is neither purged nor expired,
 * beyond what its command is documented to delete, and a reported erasure leaves no purged or expired value. Backups do not count as copies.
 * The moment of a kill varies between the runs of a seed.
 */
@Tag("slow")
class ErasureHistoryTest {
    private static final int STEPS = 7;

    private final List<String> journal = new ArrayList<>();
    private final List<Long> backups = new ArrayList<>();

    /** What may be gone, because a block has removed it or a command has given it up. */
    private final Set<String> released = new TreeSet<>();

    private Set<String> held = Set.of();
    private SplittableRandom random;
    private LonePeer peer;
    private PrivateChain chain;
    private int goHeight = 2;

    private enum Step {
        BACKUP,
        RESTORE,
        ROLLBACK,
        REJOIN,
        REPAIR,
        KILL,
        ERASE
    }

    /** The first seeds include a rejoin after a takeover, and a restore onto other blocks. */
    static LongStream seeds() {
        long first = Long.getLong("seed", 15);
        LongStream chosen = LongStream.range(first, first + Long.getLong("seeds", 4));
        // Seed 161 repairs a ledger whose blocks two rollbacks have removed, and whose first copies are gone.
        return System.getProperty("seeds") == null ? LongStream.concat(chosen, LongStream.of(161)) : chosen;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void nothingElseIsLostAndNothingPurgedStays(long seed, @TempDir Path root) throws IOException {
        random = new SplittableRandom(seed);
        try (LonePeer lone = new LonePeer(root)) {
            peer = lone;
            chain = peer.chain;
            begin();
            for (int step = 0; step < STEPS; step++) {
                commit(random.nextInt(3));
                take(Step.values()[random.nextInt(Step.values().length)]);
            }
            take(Step.ERASE);
        } catch (AssertionError | IOException | RuntimeException e) {
            throw new AssertionError("seed " + seed + " fails after " + journal + ": " + e.getMessage(), e);
        }
    }

    private void begin() throws IOException {
        if (random.nextInt(3) == 0) {
            peer.join();
        } else {
            for (int block = 0; block < 3; block++) {
                var unused = nextBlock();
            }
            goHeight = chain.height();
            journal.add("takeover");
            peer.takeOver();
        }
        backups.add(peer.backUp());
        check();
    }

    private Entry nextBlock() {
        String key = "k" + random.nextInt(3);
        Entry entry = switch (random.nextInt(7)) {
            case 0, 1 -> chain.purge(key);
            case 2 -> chain.write(BRIEF, key);
            case 3 -> chain.write(LASTING, key, "other");
            default -> chain.write(LASTING, key);
        };
        journal.add((chain.height() - 1) + ":" + entry.collection() + "/" + key + entry.values());
        return entry;
    }

    private void commit(int blocks) throws IOException {
        for (int block = 0; block < blocks; block++) {
            peer.commit(nextBlock());
        }
        check();
    }

    private void take(Step step) throws IOException {
        boolean variant = random.nextBoolean();
        journal.add(step + (variant ? "+" : ""));
        switch (step) {
            case BACKUP -> backups.add(peer.backUp());
            case RESTORE -> peer.restore(backups.get(random.nextInt(backups.size())), variant);
            case ROLLBACK -> rollBack(variant);
            case REJOIN -> {
                // An unjoin deletes the channel's directory. Until the stop, an erasure may delete a copy of that.
                peer.rejoin(variant, others -> held = others);
            }
            case REPAIR -> peer.repair(variant || !peer.hasGenesis());
            case KILL -> peer.kill(Duration.ofMillis(random.nextInt(30)));
            case ERASE -> erase(variant && random.nextBoolean());
        }
        check();
    }

    /** A rollback deletes the later blocks, and their private data if other blocks take their place. */
    private void rollBack(boolean withOrderer) throws IOException {
        int lowest = withOrderer ? goHeight : 1;
        if (peer.hasGenesis() && lowest < chain.height()) {
            int height = random.nextInt(lowest, chain.height());
            for (Entry entry : withOrderer ? chain.entries.subList(height, chain.height()) : List.<Entry>of()) {
                released.addAll(entry.values());
                released.add(LonePeer.blockOf(entry));
            }
            peer.rollBack(height, withOrderer);
        }
    }

    private void erase(boolean acceptsLoss) throws IOException {
        var unused = peer.erase(Order.SCHEDULED);
        check();
        ErasureStatus status = peer.erase(Order.REQUESTED);
        check();
        if (acceptsLoss && !status.getObstacle().isEmpty()) {
            journal.add("loss accepted");
            status = peer.erase(Order.LOSS_ACCEPTED);
            assertThat(status.getObstacle()).isEmpty();
            held = peer.contents();
        }
        if (status.getObstacle().isEmpty()) {
            assertThat(status.getErasedHeight()).isEqualTo(status.getPurgedHeight());
            assertThat(held.stream().filter(chain.removed()::contains))
                    .as("removed values that have outlasted the erasure")
                    .isEmpty();
        }
    }

    private void check() throws IOException {
        released.addAll(chain.removed());
        Set<String> now = peer.contents();
        assertThat(held.stream().filter(item -> !now.contains(item) && !released.contains(item)))
                .as("lost")
                .isEmpty();
        held = now;
    }
}
