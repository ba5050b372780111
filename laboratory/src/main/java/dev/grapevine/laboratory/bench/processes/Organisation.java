package dev.grapevine.laboratory.bench.processes;

import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Commits;
import dev.grapevine.laboratory.bench.rig.Mode;
import dev.grapevine.laboratory.bench.rig.Network;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.Place;
import dev.grapevine.laboratory.bench.rig.Program;
import dev.grapevine.laboratory.bench.rig.Sites;
import dev.grapevine.laboratory.bench.rig.Testbed;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The peers of one mode, with their commit events. */
final class Organisation implements AutoCloseable {
    /** With two bootstrap peers, a restarted peer always knows a peer other than itself. */
    private static final int BOOTSTRAP_PEERS = 2;

    private static final Duration METRICS_INTERVAL = Duration.ofMillis(250);

    private final Network network;
    private final Mode mode;
    private final boolean hasZones;
    private final int near;
    private final Map<Peer, Commits> commits = new HashMap<>();

    /** Starts all peers, joins them to the channel and watches their commits. */
    Organisation(Network network, Testbed testbed, List<Place> places, Program program, int transactionsPerBlock)
            throws IOException {
        this.network = network;
        this.mode = program.mode();
        this.hasZones = testbed.sites().isPresent() && !mode.isGo();
        this.near = testbed.sites().isPresent() ? Sites.near(places.size()) : places.size();
        for (Place place : places) {
            Peer peer = network.add("peer" + place.number(), place, program, variables(place, places));
            commits.put(peer, new Commits(peer.name(), transactionsPerBlock));
            peer.start();
            Files.writeString(
                    peer.directory().resolve("pid"), peer.process().handle().pid() + "\n");
        }
        for (Peer peer : peers()) {
            peer.join(ValidChains.FIRST);
            watch(peer);
        }
    }

    private Map<String, String> variables(Place place, List<Place> places) {
        Map<String, String> variables = new HashMap<>();
        if (hasZones) {
            variables.put("CORE_PEER_GOSSIP_ZONE", isFar(place) ? "far" : "near");
        }
        // Two Go peers that dial each other at once across a line close both connections, and do so again at each
        // retry.
        variables.put(
                "CORE_PEER_GOSSIP_BOOTSTRAP",
                places.stream()
                        .limit(Math.min(near, BOOTSTRAP_PEERS))
                        .filter(other -> !other.equals(place))
                        .map(other -> other.endpoint().toString())
                        .collect(Collectors.joining(" ")));
        return variables;
    }

    boolean isFar(Place place) {
        return place.number() >= near;
    }

    Network network() {
        return network;
    }

    List<Peer> peers() {
        return network.peers();
    }

    /** Continues with the commit events of a peer that has just started. */
    void watch(Peer peer) {
        peer.awaitAnswer();
        commits(peer).follow(peer.connect("User1"), ValidChains.FIRST);
    }

    Commits commits(Peer peer) {
        return Objects.requireNonNull(commits.get(peer));
    }

    /** Returns a peer's height by its commit events, and fails if it has exited. */
    long height(Peer peer) {
        peer.requireAlive();
        return commits(peer).height();
    }

    void awaitHeight(List<Peer> peers, long height) {
        for (Peer peer : peers) {
            peer.await("has not committed block " + (height - 1), Await.INTERVAL, () -> height(peer) >= height);
        }
    }

    /**
     * Waits until every peer has reached a height and knows all others, and, with gossip, exactly one peer leads in each zone.
     *
     * @return the peers that report themselves as leaders
     */
    List<Peer> settle(long height) {
        awaitHeight(peers(), height);
        List<Peer> leaders = new ArrayList<>();
        Await.until("the peers have not found each other or agreed on a leader", METRICS_INTERVAL, () -> {
            peers().forEach(this::height);
            Optional<List<Peer>> found = network.leadersOnceAllHaveMet().filter(this::hasOneLeaderInEachZone);
            found.ifPresent(leaders::addAll);
            return found.isPresent();
        });
        return leaders;
    }

    private boolean hasOneLeaderInEachZone(List<Peer> leaders) {
        if (!mode.isGossip()) {
            return true;
        }
        return hasZones
                ? leaders.size() == 2
                        && isFar(leaders.get(0).place()) != isFar(leaders.get(1).place())
                : leaders.size() == 1;
    }

    /** Stops all peers at once, and waits for their clean exit. */
    @Override
    public void close() {
        commits.values().forEach(Commits::close);
        List<ProcessHandle> running = network.terminatePeers();
        Await.until("the peers have not stopped", () -> running.stream().noneMatch(ProcessHandle::isAlive));
    }
}
