package dev.grapevine.simulation.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** How long an organisation goes without a leader when its leader dies. */
final class LeaderFailover {
    private static final Duration PATIENCE = Duration.ofSeconds(100);
    private static final Duration SETTLING = Duration.ofSeconds(15);
    private static final int DECLARATION_MILLIS = 5_000;
    private static final double NANOS_PER_SECOND = 1e9;

    private LeaderFailover() {}

    static Figures run(BenchSettings settings) throws IOException {
        try (BenchNetwork network = BenchNetwork.ofMortals(settings, true)) {
            network.add(settings.peers());
            long start = System.nanoTime();
            network.peers().forEach(BenchPeer::begin);
            Waiting.until(PATIENCE, "a leader", () -> leaders(network.peers()) > 0);
            double first = (System.nanoTime() - start) / NANOS_PER_SECOND;
            Waiting.until(PATIENCE, "full view of the channel", network::isChannelComplete);
            Waiting.until(PATIENCE, "a single leader", () -> leaders(network.peers()) == 1);
            settings.say("a leader was elected after " + Math.round(first) + " s; it will be killed shortly");
            Waiting.rest(SETTLING.plusMillis(new Random().nextInt(DECLARATION_MILLIS)));
            BenchPeer leader = network.peers().stream()
                    .filter(BenchPeer::isLeader)
                    .findFirst()
                    .orElseThrow();
            List<BenchPeer> survivors =
                    network.peers().stream().filter(peer -> peer != leader).toList();
            Usage usage = new Usage(network);
            long death = System.nanoTime();
            leader.crash();
            Waiting.until(PATIENCE, "another leader", () -> leaders(survivors) > 0);
            return new Figures()
                    .with("first_leader_s", first)
                    .with("failover_s", (System.nanoTime() - death) / NANOS_PER_SECOND)
                    .with("noise", usage.sum().noise());
        }
    }

    private static long leaders(List<BenchPeer> peers) {
        return peers.stream().filter(BenchPeer::isLeader).count();
    }
}
