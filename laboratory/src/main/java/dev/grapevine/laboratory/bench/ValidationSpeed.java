package dev.grapevine.laboratory.bench;

import dev.grapevine.simulation.bench.ProcessLoad;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** How many transactions a peer has committed in what time, by the peer's own report. */
final class ValidationSpeed {
    static final int BLOCK_TRANSACTIONS = 400;

    /** So many transactions from the first on are reported apart: a virtual machine is slow at first. */
    private static final List<Integer> BEGINNINGS = List.of(20_000, 50_000);

    private static final int NEAR_BLOCKS = 10;

    private ValidationSpeed() {}

    /**
     * Measures from the moment when the peer is seen with {@code from} blocks, until it has {@code height}.
     */
    static Map<String, Object> of(MeasuredPeer peer, long from, long height) {
        long first = peer.blocks();
        while (first < from) {
            MeasuredPeer.pause(1);
            first = peer.blocks();
        }
        ProcessLoad load = peer.load();
        Map<String, Object> figures = new LinkedHashMap<>();
        Map<String, Object> beginnings = new LinkedHashMap<>();
        long now = first;
        while (now < height) {
            // Each look costs both processes, so looks are rare where no figure depends on the moment.
            long nextFigure = beginnings.size() < BEGINNINGS.size()
                    ? Math.min(height, first + BEGINNINGS.get(beginnings.size()) / BLOCK_TRANSACTIONS)
                    : height;
            MeasuredPeer.pause(nextFigure - now > NEAR_BLOCKS ? 10 : 1);
            now = peer.blocks();
            for (int beginning : BEGINNINGS) {
                long done = (now - first) * BLOCK_TRANSACTIONS;
                if (done >= beginning) {
                    beginnings.computeIfAbsent("first_" + beginning, name -> figures(load, done));
                }
            }
        }
        figures.put("transactions", (height - first) * BLOCK_TRANSACTIONS);
        figures.putAll(figures(load, (height - first) * BLOCK_TRANSACTIONS));
        figures.put("peak_mib", load.peakMebibytes());
        figures.putAll(beginnings);
        figures.put("other_cpu_s", load.otherSeconds());
        peer.requireValid(height - 1);
        return figures;
    }

    static Map<String, Object> figures(ProcessLoad load, long transactions) {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("per_s", transactions / load.seconds());
        figures.put("cpu_ms_each", load.ownSeconds() * 1e3 / Math.max(1, transactions));
        return figures;
    }
}
