package dev.grapevine.laboratory.bench.processes;

import dev.grapevine.cli.demo.PeerStatus;
import dev.grapevine.laboratory.bench.MeasuredPeer;
import dev.grapevine.laboratory.bench.MeasuredProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The peer processes of one mode. */
final class Organisation implements AutoCloseable {
    /** With two bootstrap peers, a restarted peer always knows a peer other than itself. */
    private static final int BOOTSTRAP_PEERS = 2;

    private static final Duration METRICS_INTERVAL = Duration.ofMillis(250);

    private final Testbed testbed;
    private final Mode mode;
    private final List<WatchedPeer> peers = new ArrayList<>();

    Organisation(Testbed testbed, Mode mode) {
        this.testbed = testbed;
        this.mode = mode;
    }

    /**
     * Starts all peers, joins them to the channel and watches their commits.
     *
     * @param goPeer the binary, or null for Grapevine
     */
    void start(@Nullable String goPeer, Path directory, int transactionsPerBlock) throws IOException {
        for (MeasuredPeer.Place place : testbed.places()) {
            Path own = Files.createDirectories(directory.resolve("peer" + place.number()));
            Path ledger = own.resolve("data");
            List<String> program = MeasuredProgram.command(goPeer, own, Supervisor.peerOptions(own));
            MeasuredPeer peer = new MeasuredPeer(
                    testbed.chain(), testbed.command(place.number(), program), own, place, variables(place, ledger));
            peers.add(new WatchedPeer(peer, place, ledger, transactionsPerBlock));
            Files.writeString(own.resolve("pid"), peer.process().handle().pid() + "\n");
        }
        for (WatchedPeer peer : peers) {
            peer.join();
            peer.awaitAnswer();
            peer.watch();
        }
    }

    private Map<String, String> variables(MeasuredPeer.Place place, Path ledger) {
        Map<String, String> variables = new HashMap<>(mode.variables());
        variables.put("CORE_PEER_FILESYSTEMPATH", ledger.toString());
        if (hasZones()) {
            variables.put("CORE_PEER_GOSSIP_ZONE", isFar(place) ? "far" : "near");
        }
        // Two Go peers that dial each other at once across a line close both connections, and do so again at each
        // retry.
        int near = testbed.sites().isPresent() ? Sites.near(testbed.places().size()) : BOOTSTRAP_PEERS;
        variables.put(
                "CORE_PEER_GOSSIP_BOOTSTRAP",
                testbed.places().stream()
                        .limit(Math.min(near, BOOTSTRAP_PEERS))
                        .filter(other -> !other.equals(place))
                        .map(other -> other.host() + ":" + other.port())
                        .collect(Collectors.joining(" ")));
        return variables;
    }

    private boolean hasZones() {
        return testbed.sites().isPresent() && !mode.isGo();
    }

    boolean isFar(MeasuredPeer.Place place) {
        return place.number() >= Sites.near(testbed.places().size());
    }

    List<WatchedPeer> peers() {
        return List.copyOf(peers);
    }

    /**
     * Waits until every peer has reached a height and knows all others, and, with gossip, exactly one peer leads in each zone.
     *
     * @return the first leader; empty without gossip
     */
    Optional<WatchedPeer> settle(long height) {
        Traffic.awaitHeight(peers, height);
        List<WatchedPeer> leaders = new ArrayList<>();
        Await.until("the peers have not found each other or agreed on a leader", METRICS_INTERVAL, () -> {
            leaders.clear();
            for (WatchedPeer peer : peers) {
                peer.height();
                Optional<PeerStatus> status = PeerStatus.of(
                                peer.place().address().getHostAddress(),
                                peer.place().operationsPort(),
                                Testbed.CHANNEL)
                        .filter(each -> each.members() == peers.size() - 1);
                if (status.isEmpty()) {
                    return false;
                }
                if (mode.isGossip() && status.get().leader()) {
                    leaders.add(peer);
                }
            }
            return !mode.isGossip() || hasOneLeaderInEachZone(leaders);
        });
        return leaders.stream().findFirst();
    }

    private boolean hasOneLeaderInEachZone(List<WatchedPeer> leaders) {
        return hasZones()
                ? leaders.size() == 2
                        && isFar(leaders.get(0).place()) != isFar(leaders.get(1).place())
                : leaders.size() == 1;
    }

    /** Stops all peers at once, with SIGTERM. */
    @Override
    public void close() {
        peers.forEach(WatchedPeer::unwatch);
        List<ProcessHandle> running = peers.stream()
                .filter(peer -> peer.process().isAlive())
                .map(peer -> peer.process().handle())
                .toList();
        running.forEach(ProcessHandle::destroy);
        try {
            Await.until("the peers have not stopped", () -> running.stream().noneMatch(ProcessHandle::isAlive));
        } finally {
            peers.forEach(peer -> peer.process().kill());
        }
    }
}
