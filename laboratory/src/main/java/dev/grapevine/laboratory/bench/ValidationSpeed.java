package dev.grapevine.laboratory.bench;

import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.ProcessLoad;
import dev.grapevine.laboratory.bench.rig.ProcessSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Follows a peer's height while it commits a chain, and measures the whole run, its beginning and each tenth. */
final class ValidationSpeed {
    static final int BLOCK_TRANSACTIONS = 400;
    static final Duration UNLIMITED = Duration.ofDays(365);

    /** This figure counts the transactions that the time limit has left out. It is absent from a complete run. */
    static final String UNFINISHED = "unfinished";

    /** So many transactions from the first on are reported apart: a virtual machine is slow at first. */
    private static final List<Integer> BEGINNINGS = List.of(20_000, 50_000);

    private static final int PARTS = 10;
    private static final int TRANSACTIONS_PER_PAUSE = 1000;
    private static final int MOST_PAUSES = 40;
    private static final Duration STALL = Duration.ofMinutes(10);

    private final Peer peer;
    private final int blockTransactions;
    private final Duration limit;
    private final Runnable check;
    private final Consumer<Map<String, Object>> progress;
    private long now;
    private long advanced = System.nanoTime();

    /**
     * Prepares a measurement.
     *
     * @param check throws if the source of the blocks has failed
     * @param progress gets the figures of each tenth when it ends
     */
    ValidationSpeed(
            Peer peer, int blockTransactions, Duration limit, Runnable check, Consumer<Map<String, Object>> progress) {
        this.peer = peer;
        this.blockTransactions = blockTransactions;
        this.limit = limit;
        this.check = check;
        this.progress = progress;
    }

    /** Measures from the moment when the peer is seen with {@code from} blocks, until it has {@code height} or the time is up. */
    Map<String, Object> measure(long from, long height) {
        while (now < from) {
            look(from);
        }
        long first = now;
        ProcessLoad load = peer.load();
        ProcessSample start = peer.sample();
        ProcessSample last = start;
        long lastHeight = first;
        Map<String, Object> beginnings = new LinkedHashMap<>();
        List<Map<String, Object>> tenths = new ArrayList<>();
        long begun = System.nanoTime();
        boolean timeIsUp = false;
        while (now < height && !timeIsUp) {
            // A short run can pass several marks between two looks, and then has fewer parts.
            long part = (lastHeight - from) * PARTS / (height - from) + 1;
            long mark = from + (part * (height - from) + PARTS - 1) / PARTS;
            look(
                    beginnings.size() < BEGINNINGS.size()
                            ? Math.min(mark, first + BEGINNINGS.get(beginnings.size()) / blockTransactions)
                            : mark);
            long done = (now - first) * blockTransactions;
            BEGINNINGS.stream()
                    .filter(beginning -> done >= beginning)
                    .forEach(
                            beginning -> beginnings.computeIfAbsent("first_" + beginning, name -> figures(load, done)));
            timeIsUp = now > lastHeight
                    && Duration.ofNanos(System.nanoTime() - begun).compareTo(limit) > 0;
            if (now >= mark || timeIsUp) {
                ProcessSample sample = peer.sample();
                Map<String, Object> tenth = new LinkedHashMap<>();
                tenth.put("transactions", (now - from) * blockTransactions);
                tenth.putAll(sample.since(last, (now - lastHeight) * blockTransactions));
                tenth.putAll(sample.footprint(peer.data()));
                tenths.add(tenth);
                progress.accept(tenth);
                Results.requireNoneInvalid(peer);
                last = sample;
                lastHeight = now;
            }
        }
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("transactions", (now - first) * blockTransactions);
        if (now < height) {
            figures.put(UNFINISHED, (height - now) * blockTransactions);
        }
        figures.putAll(last.since(start, (now - first) * blockTransactions));
        figures.put("peak_mib", load.peakMebibytes());
        figures.putAll(beginnings);
        figures.put("other_cpu_s", load.otherSeconds());
        figures.put("tenths", tenths);
        Results.requireValid(peer, now - 1);
        return figures;
    }

    /** Returns the height at which the peer was last seen. */
    long height() {
        return now;
    }

    /** Each look costs both processes, so looks are rare while the next height at which a figure is due is far away. */
    private void look(long due) {
        Await.looks((int) Math.min(MOST_PAUSES, 1 + (due - now) * blockTransactions / TRANSACTIONS_PER_PAUSE));
        check.run();
        long seen = peer.blocks();
        if (seen > now) {
            now = seen;
            advanced = System.nanoTime();
        } else if (System.nanoTime() - advanced > STALL.toNanos()) {
            throw peer.failure("has stalled at height " + now);
        }
    }

    static Map<String, Object> figures(ProcessLoad load, long transactions) {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("per_s", transactions / load.seconds());
        figures.put("cpu_ms_each", load.ownSeconds() * 1e3 / Math.max(1, transactions));
        return figures;
    }
}
