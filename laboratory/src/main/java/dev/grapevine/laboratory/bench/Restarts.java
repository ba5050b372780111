package dev.grapevine.laboratory.bench;

import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.ProcessSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Compares the starts of a peer on its ledger with those on an empty ledger. A start ends with the first response to a ledger query. */
final class Restarts {
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final int CALM_PAUSES = 80;

    private record Start(double seconds, ProcessSample sample) {}

    private Restarts() {}

    /** Starts two stopped peers in turns, so that a change in the machine's speed affects both. */
    static Map<String, Object> compare(Peer full, long height, Peer empty, int times) {
        List<Start> ofFull = new ArrayList<>();
        List<Start> ofEmpty = new ArrayList<>();
        for (int time = 0; time < times; time++) {
            ofFull.add(start(full, height));
            if (time == 0 && times > 1) {
                awaitCompactions(full);
            }
            full.process().stop();
            ofEmpty.add(start(empty, 1));
            empty.process().stop();
        }
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("restart", figures(ofFull));
        figures.put("empty_restart", figures(ofEmpty));
        figures.put("restart_ratio", median(ofFull, Start::seconds) / median(ofEmpty, Start::seconds));
        figures.put("first_restart_ratio", ofFull.get(0).seconds() / median(ofEmpty, Start::seconds));
        return figures;
    }

    private static Start start(Peer peer, long height) {
        long begun = System.nanoTime();
        peer.start();
        while (peer.queryHeight() != height) {
            if (!peer.process().isAlive() || System.nanoTime() - begun > PATIENCE.toNanos()) {
                throw peer.failure("did not restart with " + height + " blocks");
            }
            Await.looks(1);
        }
        return new Start((System.nanoTime() - begun) / 1e9, peer.sample());
    }

    /** A stop cancels the compactions that the run has left, so each further start would begin them again. */
    private static void awaitCompactions(Peer peer) {
        long begun = System.nanoTime();
        double written;
        do {
            written = peer.sample().writtenMebibytes();
            Await.looks(CALM_PAUSES);
        } while (peer.sample().writtenMebibytes() > written + 1 && System.nanoTime() - begun < PATIENCE.toNanos());
    }

    /** The first start is reported apart, because only that one can find a long WAL and unfinished compactions. */
    private static Map<String, Object> figures(List<Start> starts) {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("first_s", starts.get(0).seconds());
        figures.put("s", median(starts, Start::seconds));
        figures.put("cpu_s", median(starts, start -> start.sample().cpuSeconds()));
        figures.put("read_mib", median(starts, start -> start.sample().readMebibytes()));
        return figures;
    }

    private static double median(List<Start> starts, ToDoubleFunction<Start> measure) {
        return starts.stream().mapToDouble(measure).sorted().toArray()[starts.size() / 2];
    }
}
