package dev.grapevine.laboratory.bench;

import dev.grapevine.cli.demo.WorkFolder;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.ProcessSample;
import dev.grapevine.laboratory.bench.rig.RunningOrderer;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures what empty channels cost a peer at a restart, at rest, and while the orderer is down. */
final class IdleChannels {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final int PAUSES_PER_SECOND = 40;
    /** A peer connects to the orderer after it has opened its channels, and that work belongs to its restart. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    private final ValidChains chains;
    private final Peer peer;
    private final List<ChannelId> channels;
    private final Map<String, Object> figures = new LinkedHashMap<>();

    IdleChannels(ValidChains chains, Peer peer) {
        this.chains = chains;
        this.peer = peer;
        this.channels = chains.channels();
    }

    /**
     * Returns the variables that give both kinds of peer the same work, unless the environment has them. Each reads from the orderer
     * without an election. The warm-up is off, because its CPU time would count towards the outage.
     */
    static Map<String, String> variables() {
        Map<String, String> variables = new HashMap<>(Map.of(
                "CORE_PEER_GOSSIP_ORGLEADER", "true",
                "CORE_PEER_GOSSIP_USELEADERELECTION", "false",
                "CORE_PEER_WARMUP_ENABLED", "false"));
        variables.replaceAll(System.getenv()::getOrDefault);
        return variables;
    }

    Map<String, Object> measure(Duration outage) throws IOException {
        figures.put("channels", channels.size());
        double beforeOutage;
        try (WorkFolder empty = WorkFolder.of(null)) {
            chains.storeGenesisBlocks(empty.path());
            try (RunningOrderer orderer = new RunningOrderer(chains, empty.path())) {
                channels.forEach(peer::join);
                restart(orderer);
                beforeOutage = peer.sample().cpuSeconds();
            }
        }
        Await.elapse(outage);
        ProcessSample afterOutage = peer.sample();
        figures.put("outage_cpu_s", afterOutage.cpuSeconds() - beforeOutage);
        figures.put("outage_private_mib", afterOutage.privateMebibytes());
        try (RunningOrderer orderer = new RunningOrderer(chains, chains.ordererData())) {
            figures.put("commit_s", awaitHeightsOf(orderer));
            figures.put("commit_cpu_s", peer.sample().cpuSeconds() - afterOutage.cpuSeconds());
            figures.put("committed_blocks", peer.blocks() - channels.size());
            Results.requireValid(peer, orderer.height(ValidChains.FIRST) - 1);
        }
        return figures;
    }

    private void restart(RunningOrderer orderer) {
        peer.restart();
        figures.put("restart_s", awaitHeightsOf(orderer));
        figures.put("open_cpu_s", peer.sample().cpuSeconds());
        Await.elapse(SETTLING);
        ProcessSample settled = peer.sample();
        figures.put("restart_cpu_s", settled.cpuSeconds());
        figures.put("private_mib", settled.privateMebibytes());
        figures.put("threads", settled.threadCount());
        figures.put("empty_handles", peer.load().handles());
    }

    /** Returns the seconds until the peer has all blocks. Its metrics cost it CPU time for each channel, so more channels are asked less often. */
    private double awaitHeightsOf(RunningOrderer orderer) {
        long all = channels.stream().mapToLong(orderer::height).sum();
        long begun = System.nanoTime();
        do {
            if (System.nanoTime() - begun > PATIENCE.toNanos()) {
                throw peer.failure("has only " + peer.blocks() + " of " + all + " blocks");
            }
            Await.looks(PAUSES_PER_SECOND / 2 + channels.size() / 5);
        } while (peer.blocks() < all);
        return (System.nanoTime() - begun) / 1e9;
    }
}
