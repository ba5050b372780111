package dev.grapevine.cli.reads;

import static dev.grapevine.cli.reads.Testbed.CHANNEL;
import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.reads.Outcome.Refusal;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.peer.StoppedPeer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** One seed: a workload, a sequence of troubles for the subject, and a record of what the subject lacks because of them. */
final class Run implements AutoCloseable {
    final Random random;
    final Duration pullRetryThreshold;
    final Peers peers;
    final Workload workload;

    /** The subject lacks these although it has all blocks. */
    final Set<Need> lacking = EnumSet.noneOf(Need.class);

    /** The height after the first round. */
    long firstHeight;

    boolean hasArchive;

    private final Testbed testbed;
    private final Chain chain;
    private final Oracle oracle = new Oracle();
    private final Set<List<Long>> learnt = new HashSet<>();
    private final Set<Need> lackingInBackup = EnumSet.noneOf(Need.class);
    private final Set<String> skipped = new HashSet<>();
    private final long denseRound;
    private int rounds;

    /** After the loss of its disk, only another peer can tell the subject that it has caught up. */
    private boolean isHeightUnknown;

    /** A reading of the subject that has begun. */
    record Check(Oracle oracle, String situation, Reading reading, Oracle.Rules rules) {
        void finish() {
            oracle.check(situation, reading, rules);
        }
    }

    private Run(Testbed testbed, Path directory, long seed) throws IOException {
        this.testbed = testbed;
        random = new Random(new SplittableRandom(~seed).nextLong());
        pullRetryThreshold = Duration.ofMillis(random.nextBoolean() ? 1 : 200);
        denseRound = seed % 4 == 1 ? random.nextInt(2) : -1;
        peers = new Peers(
                testbed, directory, pullRetryThreshold, Trouble.of(seed).contains(Trouble.FORK));
        chain = peers.chain;
        workload = new Workload(chain, random, peers::healthy);
    }

    /** Runs a seed, and returns its violations of the guarantee. */
    static List<String> violations(Testbed testbed, Path directory, long seed) throws IOException {
        try (Run run = new Run(testbed, directory, seed)) {
            try {
                run.play(seed);
                return run.oracle.violations();
            } catch (Exception | AssertionError e) {
                return Stream.concat(
                                run.oracle.violations().stream(),
                                Stream.of("The run cannot go on: " + Throwables.getStackTraceAsString(e)))
                        .toList();
            }
        }
    }

    private void play(long seed) throws Exception {
        List<Trouble> troubles = Trouble.of(seed);
        for (Node node : List.of(peers.healthy(), subject())) {
            node.peer.join(chain.genesis()).join().value();
            node.install();
        }
        workload.deploy(subject());
        round();
        firstHeight = chain.height();
        if (seed > Trouble.SEEDS_FOR_ALL) {
            skipCommands();
        }
        if (troubles.contains(Trouble.ROLLBACK)) {
            backUp();
        }
        for (Trouble trouble : troubles) {
            if (!trouble.appliesWhileBehind()) {
                catchUp();
            }
            trouble.inflict(this);
        }
        catchUp();
        reconcile();
        read("healed");
    }

    /** The commands cost more than all other reads together, so the seeds beyond the default ones run only one command each. */
    private void skipCommands() {
        List<String> commands =
                CommandReads.all(scene()).stream().map(Read::way).distinct().toList();
        skipped.addAll(commands);
        skipped.remove(commands.get(random.nextInt(commands.size())));
    }

    Node subject() {
        return peers.subject();
    }

    boolean lacks(Need need) {
        return lacking.contains(need);
    }

    /** Whether the subject has fewer blocks than it had before a restore or a rollback. */
    boolean isBehind() {
        return subject().ledger().height() < chain.height();
    }

    /** Commits a round whose private data the subject gets. */
    void round() throws Refusal {
        settle();
        workload.round(List.of(subject()), rounds++ == denseRound);
        chain.feed(subject());
    }

    void roundWithoutPrivateData() throws Refusal {
        workload.round(List.of(), rounds++ == denseRound);
        chain.feed(subject());
        lacking.add(Need.PRIVATE_DATA);
    }

    /** Gives the subject the blocks that it has lost. Their private data may stay missing. */
    void catchUp() throws IOException {
        chain.feed(subject());
        if (isHeightUnknown) {
            peers.connect();
            isHeightUnknown = false;
        }
        settle();
    }

    /** Lets the subject pull the private data that it lacks. */
    void reconcile() throws IOException {
        if (lacks(Need.PRIVATE_DATA)) {
            peers.connect();
            awaitEndOf(Condition.SCANNING);
            eventually(() -> assertThat(
                            subject().peer.admin().reconcile(CHANNEL, 10).join().getSetsList())
                    .isEmpty());
            lacking.removeAll(List.of(Need.PRIVATE_DATA, Need.APPROVAL));
        }
    }

    void backUp() {
        learn();
        subject().peer.admin().backup().join();
        lackingInBackup.clear();
        lackingInBackup.addAll(lacking);
    }

    /** Restores the newest backup over the subject's ledger, or after the loss of its disk. */
    void restore(boolean isDiskLost) throws IOException {
        isHeightUnknown |= isDiskLost;
        peers.restart(options -> {
            if (isDiskLost) {
                PrivateFiles.deleteTree(peers.storage);
            }
            CommandRun run = CommandRun.of(
                    "ledger", "backup", "restore", peers.backups().toString(), "--output=" + peers.storage);
            assertThat(run.exitCode()).as(run.err()).isZero();
        });
        lacking.clear();
        lacking.addAll(lackingInBackup);
        lacking.add(Need.PRIVATE_DATA);
    }

    void unjoin() throws IOException {
        peers.restart(options -> StoppedPeer.change(options, peer -> peer.unjoin(CHANNEL.name())));
        lacking.clear();
    }

    /** Gives the subject a whole chain again, which is the remedy of a peer that cannot be rebuilt. */
    void rejoin() throws IOException {
        unjoin();
        subject().peer.join(chain.genesis()).join().value();
        chain.feed(subject());
        lacking.addAll(List.of(Need.PRIVATE_DATA, Need.APPROVAL));
        reconcile();
    }

    void awaitEndOf(Condition condition) {
        eventually(
                () -> assertThat(subject().has(condition)).as(condition.label()).isFalse());
    }

    /** Waits for the work that a peer does by itself after a start, a catch-up or a reconciliation. */
    void settle() {
        awaitEndOf(Condition.VALIDATING);
        if (!isBehind()) {
            eventually(() -> assertThat(subject().status().getConditionsList())
                    .noneMatch(condition -> condition.getRefusedOperationsList().contains("endorse")));
            if (!lacks(Need.APPROVAL)) {
                awaitChaincode(subject());
            }
        }
    }

    private static void awaitChaincode(Node node) {
        eventually(
                () -> assertThat(Outcome.of(DiscoveryReads.PLAN, node).error()).isEmpty());
    }

    /** Stores the healthy peer's present answers to the reads for the subject's height, and returns the healthy peer's height. */
    long learn() {
        Scene scene = scene();
        if (learnt.add(List.of(chain.height(), scene.height()))) {
            awaitChaincode(peers.healthy());
            oracle.learn(chain.height(), new Reading(peers.healthy(), reads(scene), testbed.clients));
        }
        return chain.height();
    }

    /** After a restore or a rollback, the subject may refuse everything, and may serve only the state that it had before. */
    Oracle.Rules rules() {
        Oracle.Rules rules = new Oracle.Rules(
                Set.copyOf(lacking), read -> false, subject().ledger().height(), chain.height());
        return isBehind() ? rules.lackingAll() : rules;
    }

    void read(String situation) {
        settle();
        begin(situation, rules()).finish();
    }

    Check begin(String situation, Oracle.Rules rules) {
        learn();
        return new Check(oracle, situation, new Reading(subject(), reads(scene()), testbed.clients), rules);
    }

    private List<Read> reads(Scene scene) {
        return Read.all(scene).stream()
                .filter(read -> !skipped.contains(read.way()))
                .toList();
    }

    private Scene scene() {
        return chain.scene(subject().ledger().height());
    }

    @Override
    public void close() {
        peers.close();
    }
}
