package dev.grapevine.simulation.bench;

import java.io.IOException;
import java.time.Duration;

/** The cost of peers that have nothing to do. */
final class Idling {
    private static final Duration SETTLING = Duration.ofSeconds(60);
    private static final Duration WINDOW = Duration.ofSeconds(40);

    private Idling() {}

    static Figures run(BenchSettings settings) throws IOException {
        try (BenchNetwork network = BenchNetwork.of(settings, settings.peers())) {
            network.start(settings.peers());
            settings.say("membership is complete; letting it settle for " + SETTLING.toSeconds() + " s");
            Waiting.rest(SETTLING);
            settings.say("measuring for " + WINDOW.toSeconds() + " s");
            Usage.Sum used = Usage.during(WINDOW, network);
            return rates(used, settings.peers()).with("noise", used.noise());
        }
    }

    private static Figures rates(Usage.Sum used, int peers) {
        return new Figures()
                .with("bytes_per_s_per_peer", used.bytes() / used.seconds() / peers)
                .with("msgs_per_s_per_peer", used.messages() / used.seconds() / peers)
                .with("cpu_pct_core_per_peer", used.cpuSeconds() / used.seconds() * 100 / peers)
                .with("rss_per_peer_mib", ProcessLoad.residentMebibytes() / peers);
    }
}
