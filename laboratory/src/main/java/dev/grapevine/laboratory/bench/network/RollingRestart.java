package dev.grapevine.laboratory.bench.network;

import dev.grapevine.laboratory.bench.rig.AsyncGateway;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Load;
import dev.grapevine.laboratory.bench.rig.Mode;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.Tally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Restarts the peers one after another, behind a load balancer for the two peers of each organisation. */
final class RollingRestart {
    private final List<Peer> peers;
    private final List<AsyncGateway> gateways;

    RollingRestart(List<Peer> peers, Mode mode) {
        this.peers = peers;
        this.gateways = AsyncGateway.atEach(peers);
        for (int index = 0; index < peers.size(); index++) {
            peers.get(index).balance(gateways.get(index).connection(), mode);
        }
        peers.forEach(Peer::awaitReady);
    }

    /** The peers take turns, and one that has failed its last probe leaves its turn to its sibling. */
    AsyncGateway gateway(long turn) {
        boolean isReady = peers.get((int) (turn % peers.size())).backend().isReady();
        return gateways.get((int) ((isReady ? turn : turn + peers.size() / 2) % peers.size()));
    }

    /** Returns the figures of the load. The calling thread starts the peers, because they end with the thread that has started them. */
    Map<String, Object> run(Load load, Schedule schedule) {
        long start = System.nanoTime();
        AtomicBoolean rolling = new AtomicBoolean(true);
        CompletableFuture<Tally> clients = CompletableFuture.supplyAsync(
                () -> load.offerWhile(schedule.rate, rolling::get), task -> new Thread(task, "clients").start());
        List<Double> readyAt = new ArrayList<>();
        List<Double> restarts = new ArrayList<>();
        try {
            for (Peer peer : peers) {
                long stopped = System.nanoTime();
                long next = stopped + schedule.duration.toNanos();
                restart(peer);
                restarts.add((System.nanoTime() - stopped) / 1e9);
                readyAt.add((System.nanoTime() - start) / 1e9);
                Await.moment(next);
            }
            Await.elapse(schedule.duration);
        } finally {
            rolling.set(false);
        }
        Tally tally = clients.join();
        load.close();
        Map<String, Object> figures = tally.figures(Duration.ofNanos(System.nanoTime() - start));
        figures.putAll(load.failures().failureFigures());
        figures.put("ready_at_s", readyAt);
        figures.put("stop_to_ready_s", restarts);
        return figures;
    }

    private static void restart(Peer peer) {
        peer.process().stop();
        Await.until("a stopped peer passes its probe", () -> !peer.backend().isReady());
        peer.start();
        peer.awaitReady();
    }
}
