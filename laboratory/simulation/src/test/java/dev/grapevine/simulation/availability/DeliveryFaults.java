package dev.grapevine.simulation.availability;

import static dev.grapevine.simulation.Scenario.ORG1;

import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.election.ElectionConfig;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedNetwork;
import dev.grapevine.simulation.SimulatedOrdering;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.simulation.Sites;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/** An organisation and its troubles, as a seed chooses them. After each round, at least one Grapevine peer has a route to an orderer that delivers. */
final class DeliveryFaults {
    private enum Leaders {
        ELECTED,
        ALL_STATIC,
        ONE_STATIC
    }

    private final SplittableRandom random;

    /** Sites, labels and channels have their own lot, so that the faults of a seed do not depend on them. */
    private final SplittableRandom layout;

    private final List<String> labels;
    private final List<ChannelId> furtherChannels = new ArrayList<>();
    private final Scenario scenario;
    private final SimulatedNetwork network;
    private final Leaders leaders;
    private final boolean pushesToGoPeers;
    private final List<SimulatedPeer> grapevine = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final Map<SimulatedPeer, List<OrdererEndpoint>> unrouted = new HashMap<>();
    private final List<OrdererEndpoint> silentOrderers = new ArrayList<>();
    /** This Grapevine peer has a route. */
    private SimulatedPeer routed;

    private boolean gatewayWasBehind;

    /** @param seed also decides everything in the network that is left to chance */
    DeliveryFaults(long seed) {
        random = new SplittableRandom(seed);
        scenario = Scenario.starting(seed, 0, ORG1);
        network = scenario.network();
        leaders = random.nextBoolean() ? Leaders.ELECTED : oneOf(List.of(Leaders.values()));
        note("leaders", leaders);
        layout = new SplittableRandom(~seed);
        labels = layout.nextInt(3) == 0
                ? List.of("")
                : List.of("east", "west", "").subList(0, layout.nextInt(2, 4));
        if (layout.nextInt(4) == 0) {
            furtherChannels.add(note("channel", scenario.addChannel("second")));
        }
        if (random.nextInt(3) == 0) {
            network.ordering().closeIdleStreamsAfter(note("idle limit", seconds(5, 90)));
        }
        pushesToGoPeers = note("pushes to Go peers", random.nextBoolean());
        addPeers(random.nextInt(2, 7), random.nextBoolean());
        routed = oneOf(grapevine);
        scenario.within(Duration.ofMinutes(2), "full membership", network::isComplete);
        network.run(Duration.ofSeconds(20));
    }

    private void addPeers(int count, boolean mixed) {
        int certainlyGrapevine = random.nextInt(count);
        int staticLeader = random.nextInt(count);
        Sites.Line line = new Sites.Line(Duration.ofMillis(layout.nextInt(2, 100)), 50e6);
        boolean hasFarSite = layout.nextBoolean();
        for (int number = 0; number < count; number++) {
            ElectionConfig role = role(number == staticLeader);
            SimulatedPeer peer =
                    network.addPeer(ORG1, number, settings -> settings.withAll(ElectionKeys.SECTION.keys(), role));
            if (mixed && number != certainlyGrapevine && random.nextBoolean()) {
                note("Go peer", ModelledGoPeer.of(peer).address());
            } else {
                if (pushesToGoPeers) {
                    peer.reconfigure(Scenario::pushingToAll);
                }
                peer.rememberMembersIn(new RememberedMembers());
                grapevine.add(peer);
            }
            if (hasFarSite && layout.nextBoolean()) {
                network.sites().place(peer, line);
                note("far", peer.address());
            }
            start(peer);
            network.run(seconds(0, 8));
        }
    }

    /** A peer draws its label at each start, and regardless of its site. */
    private void start(SimulatedPeer peer) {
        if (grapevine.contains(peer)) {
            Scenario.label(peer, note(peer.address() + " is in the zone", labels.get(layout.nextInt(labels.size()))));
        }
        peer.start();
    }

    int zones() {
        return (int) grapevine.stream()
                .map(peer -> peer.node().membership().self().zone())
                .distinct()
                .count();
    }

    private ElectionConfig role(boolean isChosen) {
        ElectionConfig follower = new ElectionConfig(SettingValues.DEFAULTS);
        return switch (leaders) {
            case ELECTED -> new ElectionConfig(follower.values().with(ElectionKeys.USE_LEADER_ELECTION, true));
            case ALL_STATIC ->
                new ElectionConfig(follower.values()
                        .with(ElectionKeys.USE_LEADER_ELECTION, false)
                        .with(ElectionKeys.ORG_LEADER, true));
            case ONE_STATIC ->
                isChosen
                        ? new ElectionConfig(follower.values()
                                .with(ElectionKeys.USE_LEADER_ELECTION, false)
                                .with(ElectionKeys.ORG_LEADER, true))
                        : follower;
        };
    }

    Scenario scenario() {
        return scenario;
    }

    List<SimulatedPeer> grapevinePeers() {
        return grapevine;
    }

    /** Whether the Go peers and the Grapevine peers may each have elected a leader of their own. */
    boolean hasTwoElections() {
        return leaders == Leaders.ELECTED && !pushesToGoPeers && !grapevine.equals(network.peers());
    }

    boolean isEveryPeerALeader() {
        return leaders == Leaders.ALL_STATIC;
    }

    /** Lets some faults overlap, and returns at the moment when the last one ends. Missing routes and some stopped or silent orderers may stay. */
    void runRound() {
        for (int step = random.nextInt(1, 6); step > 0; step--) {
            beginFault();
            scenario.order(random.nextInt(3));
            network.run(pause());
        }
        List<SimulatedPeer> down =
                network.peers().stream().filter(peer -> !peer.isRunning()).toList();
        List<SimulatedPeer> goPeers =
                down.stream().filter(peer -> !grapevine.contains(peer)).toList();
        if (!goPeers.isEmpty()) {
            // A Go peer rejoins at the pace of Fabric's timers.
            down.forEach(this::start);
            network.run(Duration.ofMinutes(1));
        } else {
            down.forEach(this::start);
        }
        List<OrdererEndpoint> stopped = new ArrayList<>(someOf(orderers()));
        OrdererEndpoint sound = oneOf(orderers());
        stopped.remove(sound);
        silentOrderers.remove(sound);
        network.ordering().silenceOnly(note("silent orderers", silentOrderers));
        cutRoutes(
                routed,
                unrouted.getOrDefault(routed, List.of()).stream()
                        .filter(orderer -> !orderer.equals(sound))
                        .toList());
        network.ordering().stopOnly(note("end of faults, with stopped orderers", stopped));
    }

    boolean hasSilentOrderers() {
        return !silentOrderers.isEmpty();
    }

    /** Orders a block. If more orderers are silent than BFT tolerates, only the gateway that has submitted its transaction can miss it. */
    void orderBlock() {
        gatewayWasBehind = false;
        if (silentOrderers.size() > SimulatedOrdering.nodes().liars()) {
            gatewayWasBehind = !routed.hasEverything();
            OneOrganisation.submitThrough(routed);
        } else {
            furtherChannels.forEach(channel -> scenario.orderIn(channel, 500));
        }
        scenario.order(1);
    }

    /** Whether the gateway of the last submission lacked older blocks, one of which it may have taken for its transaction's. */
    boolean gatewayWasBehind() {
        return gatewayWasBehind;
    }

    private Duration pause() {
        int lot = random.nextInt(300);
        if (lot == 0) {
            return note("quiet", seconds(3600, 3 * 3600));
        }
        return lot < 8 ? note("quiet", seconds(120, 700)) : seconds(0, 40);
    }

    private void beginFault() {
        switch (random.nextInt(8)) {
            case 0, 1 -> changeRoutes();
            case 2 -> network.ordering().stopOnly(note("stopped orderers", orderers()));
            case 3 -> network.ordering().stopOnly(note("stopped orderers", someOf(orderers())));
            case 4 -> runTwin(oneOf(grapevine));
            case 5 -> splitOrderers();
            default -> stopOrStart(oneOf(network.peers()));
        }
    }

    private void changeRoutes() {
        List<SimulatedPeer> without = new ArrayList<>(random.nextBoolean() ? network.peers() : someOf(network.peers()));
        routed = oneOf(grapevine);
        without.remove(routed);
        List<SimulatedPeer> silent = someOf(without);
        without.removeAll(silent);
        network.ordering().cutOff(note("refused routes", SimulatedNetwork.addresses(without)));
        network.ordering().drop(note("silent routes", SimulatedNetwork.addresses(silent)));
        if (!silent.isEmpty()) {
            // A stream that has fallen silent is a fault until it has timed out.
            network.run(DeliveryKeys.CONN_TIMEOUT.defaultValue().multipliedBy(2));
        }
    }

    /** Gives each peer routes to only some orderers, and lets some orderers respond without delivering. */
    private void splitOrderers() {
        network.peers().forEach(peer -> cutRoutes(peer, someOf(orderers())));
        silentOrderers.clear();
        silentOrderers.addAll(random.nextBoolean() ? List.of(oneOf(orderers())) : someOf(orderers()));
        network.ordering().silenceOnly(note("silent orderers", silentOrderers));
    }

    private void cutRoutes(SimulatedPeer peer, List<OrdererEndpoint> orderers) {
        unrouted.put(peer, orderers);
        network.ordering().cutRoutes(peer.address(), note(peer.address() + " has no route to", orderers));
    }

    private void runTwin(SimulatedPeer peer) {
        SimulatedPeer twin = peer.twin();
        stopOrStart(twin);
        network.run(seconds(1, 40));
        stopOrStart(twin);
    }

    private void stopOrStart(SimulatedPeer peer) {
        if (!peer.isRunning()) {
            note("start", peer.address());
            start(peer);
        } else if (random.nextBoolean()) {
            note("kill", peer.address());
            peer.crash();
        } else {
            note("stop", peer.address());
            peer.loop().execute(peer.node()::handOver);
            network.run(seconds(0, 3));
            peer.leave();
        }
        network.run(Duration.ofMillis(10));
    }

    /** Gives every peer its route back, and starts all orderers. */
    void repairEverything() {
        network.peers().forEach(peer -> network.ordering().cutRoutes(peer.address(), List.of()));
        network.ordering().silenceOnly(List.of());
        network.ordering().cutOff(Set.of());
        network.ordering().drop(Set.of());
        network.ordering().stopOnly(note("all routes are back, with stopped orderers", List.of()));
    }

    private static List<OrdererEndpoint> orderers() {
        return SimulatedOrdering.nodes().endpoints();
    }

    private Duration seconds(int least, int most) {
        return Duration.ofMillis(random.nextLong(1000L * least, 1000L * most));
    }

    private <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private <T> List<T> someOf(List<T> all) {
        return all.stream().filter(each -> random.nextBoolean()).toList();
    }

    private <T> T note(String event, T detail) {
        story.add(network.now().toMillis() + " ms: " + event + " " + detail);
        return detail;
    }

    @Override
    public String toString() {
        return String.join("\n", story);
    }
}
