package dev.grapevine.bank.pressure;

import com.google.protobuf.ByteString;
import dev.grapevine.bank.checks.Chain;
import dev.grapevine.bank.checks.PeersDoNotCrash;
import dev.grapevine.bank.network.Client;
import dev.grapevine.bank.network.Concurrently;
import dev.grapevine.bank.network.Organisation;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.node.Await;
import io.grpc.ConnectivityState;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes every key once, and then has all clients call the peer without a break, each time under a randomly chosen identity. */
final class PressureRun implements AutoCloseable {
    static final int CLIENTS = 400;

    private static final int IDENTITIES = 5_000;

    /** One in so many identities has so much text after its certificate that it is not cached. */
    private static final int PADDED = 100;

    private static final ByteString PADDING = ByteString.copyFromUtf8("x".repeat(200_000));
    private static final int FIRST_WRITERS = 10;

    /** This is longer than the peer's own timeouts, so that the peer has to end every call. */
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    private static final Duration BACKOFF = Duration.ofMillis(500);
    private static final Duration BETWEEN_SAMPLES = Duration.ofMillis(100);
    private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(30);
    private static final Pattern HEIGHT = Pattern.compile("(?m)^ledger_validated_height\\S* (\\S+)$");

    private static final Pattern MEMORY = Pattern.compile("(?m)^memory_\\w+_used_bytes\\{\\w+=\"(\\w+)\"} (\\S+)$");

    private final Peer peer;
    private final Scale scale;
    private final SplittableRandom random;
    private final Outcomes outcomes = new Outcomes();
    private final CommitWatch commits = new CommitWatch();
    private final Calls calls;
    private final List<Client> connections;
    private final Map<Integer, Client> identities = new ConcurrentHashMap<>();
    private final Map<Integer, User> users = new ConcurrentHashMap<>();
    private final Map<String, Long> peakMebibytes = new ConcurrentSkipListMap<>();
    private final long start = System.nanoTime();

    /** The amount of data, as {@link Calls} describes it, and the numbers of connections and certificates that the identities share. */
    record Scale(int shelves, int heavyShelves, int largestValue, int connections, int certificates) {}

    private record User(SigningIdentity signer, ByteString certificate) {}

    PressureRun(Peer peer, long seed, Scale scale) {
        this.peer = peer;
        this.scale = scale;
        this.random = new SplittableRandom(seed);
        this.calls = new Calls(scale.shelves(), scale.heavyShelves(), scale.largestValue(), outcomes, random);
        this.connections =
                Stream.generate(peer::connect).limit(scale.connections()).toList();
    }

    /** Has each client make at least one call. The run ends at the first violation, or once the time is over. */
    void run(Duration time) {
        Concurrently.forEach(workers(FIRST_WRITERS), this::writeFirstVersions);
        // Hundreds of TLS handshakes at once would time out in the test's own busy JVM.
        connections.forEach(PressureRun::connect);
        report();
        if (!isSound()) {
            return;
        }
        long end = System.nanoTime() + time.toNanos();
        CountDownLatch calling = new CountDownLatch(CLIENTS);
        List<Runnable> tasks = new ArrayList<>(List.of(() -> watch(calling)));
        workers(CLIENTS)
                .forEach(worker -> tasks.add(() -> {
                    call(worker.random(), end);
                    calling.countDown();
                }));
        Concurrently.forEach(tasks, Runnable::run);
        report();
        // A limit that leaked would go on refusing calls.
        calls.largest(anyClient(random), random)
                .forEach(call -> Await.until("the idle peer answers", () -> !isSound() || call.getAsBoolean()));
    }

    private static void connect(Client client) {
        Await.until(
                "a client is connected", () -> client.connection().channel().getState(true) == ConnectivityState.READY);
    }

    private record Worker(int number, SplittableRandom random) {}

    private List<Worker> workers(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new Worker(number, random.split()))
                .toList();
    }

    private void writeFirstVersions(Worker worker) {
        for (int index = worker.number(); index < calls.slots().size(); index += FIRST_WRITERS) {
            Slot slot = calls.slots().get(index);
            Await.until(
                    slot.key + " is written",
                    () -> !isSound() || calls.write(anyClient(worker.random()), slot, worker.random()));
        }
    }

    private void call(SplittableRandom own, long end) {
        do {
            if (!calls.any(anyClient(own), own)) {
                backOff();
            }
        } while (continues(end));
    }

    static void backOff() {
        Await.pause(BACKOFF);
    }

    private boolean continues(long end) {
        return isSound() && System.nanoTime() - end < 0;
    }

    private boolean isSound() {
        return peer.isRunning() && outcomes.violations().isEmpty();
    }

    /** Issuing a certificate is slow, so identities that share one differ in the text that follows it. */
    private Client anyClient(SplittableRandom own) {
        return identities.computeIfAbsent(own.nextInt(IDENTITIES), number -> {
            User user = users.computeIfAbsent(number % scale.certificates(), this::enrol);
            ByteString trailer = number % PADDED == 0 ? PADDING : ByteString.copyFromUtf8(number.toString());
            return connections
                    .get(number % connections.size())
                    .as(user.signer(), user.certificate().concat(trailer), DEADLINE);
        });
    }

    private User enrol(int number) {
        Organisation organisation = peer.organisation();
        IssuedCertificate issued = organisation.issue("user" + number, NodeRole.CLIENT, organisation.distantExpiry());
        return new User(organisation.identity(issued), issued.pem());
    }

    private void watch(CountDownLatch calling) {
        for (long reported = runningNanos(); calling.getCount() > 0; Await.pause(BETWEEN_SAMPLES)) {
            long ordered = peer.network().orderer().height();
            long began = runningNanos();
            long committed = Await.result("reading the peer's height", () -> peer.isRunning() ? height() : 0);
            commits.sample(began, ordered, runningNanos(), committed);
            if (began - reported > BETWEEN_REPORTS.toNanos()) {
                reported = began;
                report();
            }
        }
    }

    /** This clock stands still while the test's JVM collects garbage, because the orderer in that JVM delivers no blocks meanwhile. */
    private static long runningNanos() {
        long collecting = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
        return System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(collecting);
    }

    private long height() throws IOException {
        String metrics = peer.operations("GET", "/metrics").body();
        MEMORY.matcher(metrics)
                .results()
                .forEach(used ->
                        peakMebibytes.merge(used.group(1), (long) Double.parseDouble(used.group(2)) >> 20, Math::max));
        Matcher height = HEIGHT.matcher(metrics);
        if (!height.find()) {
            throw new AssertionError("the peer's metrics lack its height");
        }
        return (long) Double.parseDouble(height.group(1));
    }

    private void report() {
        System.out.printf(
                "pressure %6.1f s  %d identities, %d blocks, longest pause %d ms, %s, peaks in MiB %s%n",
                (System.nanoTime() - start) / 1e9,
                identities.size(),
                peer.network().orderer().height(),
                longestPause().toMillis(),
                outcomes,
                peakMebibytes);
    }

    Duration longestPause() {
        return commits.longestPause();
    }

    /** Returns what is wrong apart from pauses. */
    List<String> violations() {
        List<String> violations = new ArrayList<>(new PeersDoNotCrash()
                .violations(peer.journal(), new Chain(peer.journal()))
                .toList());
        if (!peer.isRunning()) {
            violations.add("the peer is not running");
        }
        violations.addAll(outcomes.violations());
        return violations;
    }

    @Override
    public void close() {
        connections.forEach(Client::close);
    }
}
