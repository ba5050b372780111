package dev.grapevine.interop.application;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.hyperledger.fabric.client.CommitException;
import org.hyperledger.fabric.client.Contract;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.client.Network;
import org.hyperledger.fabric.client.Transaction;

/** How long the calls of a gateway take, one at a time, and how many it does when many clients call at once. */
public final class Pace {
    private enum Kind {
        EVALUATE,
        ENDORSE,
        SUBMIT,
        EVALUATE_TOGETHER,
        COMMIT_TOGETHER
    }

    @FunctionalInterface
    private interface Call {
        /** Makes a call; how long the part that counts took, in nanoseconds. */
        long make() throws GatewayException, CommitException;
    }

    /** Shared, so that no two transactions write the same key. */
    private static final AtomicLong NEXT = new AtomicLong();

    private final String chaincode;
    private final Supplier<Duration> processor;
    private final AtomicLong failures = new AtomicLong();
    private final Map<Kind, List<Long>> nanoseconds = new EnumMap<>(Kind.class);
    private final Map<Kind, Duration> spent = new EnumMap<>(Kind.class);
    private final Map<Kind, Duration> used = new EnumMap<>(Kind.class);

    /** @param processor the processor time that the gateway's process has used so far */
    public Pace(String chaincode, Supplier<Duration> processor) {
        this.chaincode = chaincode;
        this.processor = processor;
    }

    /** Makes as many calls as it can, so that virtual machines compile their code. */
    public void warmUp(Network channel, Duration time, int clients) {
        Contract contract = channel.getContract(chaincode);
        run(Kind.SUBMIT, clients, time.dividedBy(2), () -> evaluate(contract) + submit(contract));
        // Submissions go at the pace of the peers that commit them, which is too slow to have the clients' code
        // compiled.
        run(Kind.EVALUATE, clients, time.dividedBy(2), () -> evaluate(contract));
    }

    /** Spends {@code time} on each kind of call. */
    public void measure(Network channel, Duration time, int clients) {
        Contract contract = channel.getContract(chaincode);
        run(Kind.EVALUATE, 1, time, () -> evaluate(contract));
        run(Kind.ENDORSE, 1, time, () -> endorse(contract));
        run(Kind.SUBMIT, 1, time, () -> submit(contract));
        run(Kind.EVALUATE_TOGETHER, clients, time, () -> evaluate(contract));
        run(Kind.COMMIT_TOGETHER, clients, time, () -> commit(contract));
    }

    private long evaluate(Contract contract) throws GatewayException {
        long begun = System.nanoTime();
        contract.evaluateTransaction("has", "any");
        return System.nanoTime() - begun;
    }

    private Transaction endorsed(Contract contract) throws GatewayException {
        return contract.newProposal("put")
                .addArguments("pace-" + NEXT.incrementAndGet(), "value")
                .build()
                .endorse();
    }

    private long endorse(Contract contract) throws GatewayException {
        long begun = System.nanoTime();
        endorsed(contract);
        return System.nanoTime() - begun;
    }

    private long submit(Contract contract) throws GatewayException {
        Transaction transaction = endorsed(contract);
        long begun = System.nanoTime();
        transaction.submitAsync();
        return System.nanoTime() - begun;
    }

    private long commit(Contract contract) throws GatewayException, CommitException {
        long begun = System.nanoTime();
        endorsed(contract).submit();
        return System.nanoTime() - begun;
    }

    private void run(Kind kind, int clients, Duration time, Call call) {
        ExecutorService threads = Executors.newFixedThreadPool(clients);
        Duration before = processor.get();
        long begun = System.nanoTime();
        long end = begun + time.toNanos();
        List<Long> all = nanoseconds.computeIfAbsent(kind, none -> new ArrayList<>());
        IntStream.range(0, clients)
                .mapToObj(client -> CompletableFuture.supplyAsync(() -> repeat(end, call), threads))
                .toList()
                .forEach(done -> all.addAll(done.join()));
        spent.merge(kind, Duration.ofNanos(System.nanoTime() - begun), Duration::plus);
        used.merge(kind, processor.get().minus(before), Duration::plus);
        threads.shutdown();
    }

    private List<Long> repeat(long end, Call call) {
        List<Long> taken = new ArrayList<>();
        while (System.nanoTime() < end) {
            try {
                taken.add(call.make());
            } catch (GatewayException | CommitException e) {
                failures.incrementAndGet();
            }
        }
        return taken;
    }

    /** Calls that ended with an error. */
    public long failures() {
        return failures.get();
    }

    /** A line for each kind of call. */
    public List<String> lines() {
        return nanoseconds.entrySet().stream()
                .map(entry ->
                        line(entry.getKey(), entry.getValue().stream().sorted().toList()))
                .toList();
    }

    private String line(Kind kind, List<Long> sorted) {
        return "%s p50 %.1f ms, p99 %.1f ms, %.0f/s, %.2f ms of the peer's processor"
                .formatted(
                        kind.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                        sorted.get(sorted.size() / 2) / 1e6,
                        sorted.get(sorted.size() * 99 / 100) / 1e6,
                        sorted.size() * 1000.0 / spent.get(kind).toMillis(),
                        used.get(kind).toMillis() / (double) sorted.size());
    }
}
