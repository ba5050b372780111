package dev.grapevine.simulation.bench;

import java.io.IOException;
import java.time.Duration;

/**
 * How long it takes from the first start until everybody sees everybody at the same moment. Other networks come and go before,
 * so that the code is compiled.
 */
final class Joining {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final double NANOS_PER_SECOND = 1e9;
    private static final int WARM_UPS = 5;
    private static final int MOST_WARM_UP_PEERS = 32;

    private Joining() {}

    static Figures run(BenchSettings settings) throws IOException {
        int few = Math.min(settings.peers(), MOST_WARM_UP_PEERS);
        for (int round = 1; round <= WARM_UPS; round++) {
            settings.say("warming up with a network of " + few + " peers, round " + round + " of " + WARM_UPS);
            warmUp(settings.within("warm-up-" + round), few);
        }
        try (BenchNetwork network = BenchNetwork.of(settings, settings.peers())) {
            network.add(settings.peers());
            settings.say("starting " + settings.peers() + " peers");
            Usage usage = new Usage(network);
            long start = System.nanoTime();
            network.peers().forEach(BenchPeer::begin);
            Waiting.until(PATIENCE, "full membership", network::isComplete);
            double membership = (System.nanoTime() - start) / NANOS_PER_SECOND;
            Waiting.until(PATIENCE, "full view of the channel", network::isChannelComplete);
            double view = (System.nanoTime() - start) / NANOS_PER_SECOND;
            Usage.Sum used = usage.sum();
            return new Figures()
                    .with("membership_s", membership)
                    .with("channel_view_s", view)
                    .with("bytes_per_peer", (double) used.bytes() / settings.peers())
                    .with("msgs_per_peer", (double) used.messages() / settings.peers())
                    .with("noise", used.noise());
        }
    }

    private static void warmUp(BenchSettings settings, int peers) throws IOException {
        try (BenchNetwork network = BenchNetwork.of(settings, peers)) {
            network.start(peers);
            network.peers().forEach(BenchPeer::leave);
        }
    }
}
