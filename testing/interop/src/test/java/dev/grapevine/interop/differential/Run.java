package dev.grapevine.interop.differential;

import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One seed: a new channel and a new subject, which alternates between the workload and the steps. */
final class Run implements AutoCloseable {
    final Testbed testbed;
    final Peer reference;
    final Peer subject;
    final Channel channel;
    final Workload workload;
    final Comparison comparison = new Comparison();
    final boolean usesCouchDb;

    /** The kinds of database files that a repair step may damage. The others hold no data. */
    Predicate<String> damageable = Predicate.not(Set.of("LOG", "LOCK", "IDENTITY", "OPTIONS")::contains);

    /** The files and directories that a step may make unreadable. */
    Predicate<Path> lockable = path -> true;

    /** The last unreadable path that the subject has named as the obstacle to its import of private data. */
    Optional<Path> importObstacle = Optional.empty();

    private final Path directory;
    private final Journal journal;
    private final RandomGenerator random;
    private List<Channel.Endorsed> inFlight = List.of();
    private @Nullable Operator operator;
    private long comparedHeight;

    Run(Testbed testbed, long seed, boolean usesCouchDb) throws IOException {
        this.testbed = testbed;
        this.usesCouchDb = usesCouchDb;
        SplittableRandom source = new SplittableRandom(seed);
        random = source.split();
        directory = Files.createDirectories(testbed.directory.resolve("seed" + seed));
        reference = testbed.reference;
        subject = new Peer(
                testbed,
                1,
                directory.resolve("subject"),
                usesCouchDb ? testbed.couchDb().variables() : Map.of());
        journal = new Journal(directory.resolve("journal.log"));
        channel = new Channel(testbed, new ChannelId("seed" + seed), subject, this::note);
        workload = new Workload(channel, source.split(), this::note);
    }

    /** Starts the subject as a peer of the reference's kind, and fills the collections. */
    void begin() throws IOException {
        subject.start(reference.isGo());
        testbed.chaincode.installOn(subject);
        for (Peer peer : List.of(reference, subject)) {
            new PeerClient(peer.connection()).join(channel.genesis.toByteString());
        }
        workload.define();
        workload.fill();
        operator = new Operator(this);
    }

    /** Takes a random step, and returns it. */
    Step step() throws IOException {
        Step step = Step.choose(Objects.requireNonNull(operator)::isPossible, random);
        step(step, random.nextInt(8) == 0, random.nextInt(8) == 0 || step == Step.UNREADABLE || step == Step.PAUSE);
        return step;
    }

    void step(Step step, boolean withKill) throws IOException {
        step(step, withKill, false);
    }

    /**
     * Commits some blocks, and takes a step while the transactions of one more block are in flight.
     *
     * @param unprivileged whether the subject runs as the {@link ServiceUser}, if that is possible
     */
    void step(Step step, boolean withKill, boolean unprivileged) throws IOException {
        subject.setUnprivileged(unprivileged && step.allowsServiceUser() && subject.canBeUnprivileged());
        workload.advance();
        compare("the workload", Report.NO_LOSS);
        inFlight = workload.endorseBlock();
        // Otherwise the private data waits in the transient store until the step has ended.
        if (random.nextBoolean() && step != Step.SNAPSHOT) {
            orderInFlight();
            // A Go peer is stopped only between two commits, because Fabric's crash recovery is not under test.
            if (subject.isGo()) {
                channel.awaitCommits();
            }
        }
        note("STEP " + step + (withKill ? " with a kill" : "")
                + (subject.isUnprivileged() ? " on an unprivileged peer" : ""));
        // The choices within a step depend on the subject's files, and must not shift the later steps.
        Report report =
                Objects.requireNonNull(operator).perform(step, withKill, new SplittableRandom(random.nextLong()));
        orderInFlight();
        channel.awaitCommits();
        compare(step.name(), report);
    }

    private void orderInFlight() {
        if (!inFlight.isEmpty()) {
            channel.order(inFlight);
            inFlight = List.of();
        }
    }

    /** Waits until the subject has committed all transactions and is idle. */
    void settle() {
        orderInFlight();
        channel.awaitCommits();
        subject.awaitIdle(channel.id);
    }

    private void compare(String after, Report report) {
        Map<Fact, String> seen = View.of(channel, subject);
        List<Difference> unreported = comparison.unreported(View.of(channel, reference), seen, report);
        comparedHeight = channel.height();
        note("compared %d facts, with %d differences"
                .formatted(seen.size(), comparison.accepted().size()));
        if (!unreported.isEmpty()) {
            String lines = unreported.stream().map(Difference::toString).collect(Collectors.joining("\n"));
            note("UNREPORTED\n" + lines);
            throw new AssertionError("%s differs after %s, and no command has reported it. See %s\n%s"
                    .formatted(subject, after, directory, lines));
        }
    }

    /** Returns the height that the subject had at the last comparison. */
    long comparedHeight() {
        return comparedHeight;
    }

    void note(String line) {
        journal.note(line);
    }

    /** Returns what Grapevine has logged in the present step. */
    String logOfStep() throws IOException {
        return journal.since("STEP ");
    }

    boolean hasBlockInFlight() {
        return !inFlight.isEmpty();
    }

    @Override
    public void close() {
        try (journal) {
            subject.close();
        }
    }
}
