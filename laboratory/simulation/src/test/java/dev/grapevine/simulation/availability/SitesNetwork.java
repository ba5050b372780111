package dev.grapevine.simulation.availability;

import static dev.grapevine.simulation.Scenario.ORG1;

import com.google.common.collect.Comparators;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.election.ElectionConfig;
import dev.grapevine.peer.replication.PeerSettings;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.simulation.NetworkObserver;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedNetwork;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.simulation.Sites;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** One organisation at the orderers' site and at one or two far ones, as a seed chooses it. */
final class SitesNetwork {
    /** The ways in which the far sites get their blocks. */
    enum Supply {
        ELECTED,
        STATIC_LEADER_AT_EACH_SITE,
        STAND_IN,
        NO_ROUTE,
        NO_LEADER,
        EVERY_PEER_PULLS
    }

    record Site(List<SimulatedPeer> peers, Sites.Line line) {}

    private record Ordered(ChannelId channel, long number) {}

    final Scenario scenario;
    final Supply supply;
    final List<Site> sites = new ArrayList<>();
    final int blockBytes;
    final double bitsASecond;
    final Duration roundTrip;
    private final SimulatedNetwork network;
    private final List<ChannelId> channels = new ArrayList<>();
    private final Map<Ordered, Duration> orderedAt = new HashMap<>();
    private final Map<SimulatedPeer, Duration> longestDelays = new HashMap<>();

    SitesNetwork(long seed, Supply supply, boolean isLabelled) {
        SplittableRandom random = new SplittableRandom(seed);
        this.supply = supply;
        scenario = Scenario.starting(seed, 0, ORG1);
        network = scenario.network();
        blockBytes = random.nextBoolean() ? 30_000 : 100_000;
        // A block takes between 5 ms and 300 ms on the line.
        bitsASecond = 8.0 * blockBytes / (0.005 * Math.pow(60, random.nextDouble()));
        roundTrip = Duration.ofMillis(random.nextInt(10, 200));
        channels.add(network.channel());
        if (random.nextInt(3) == 0) {
            channels.add(scenario.addChannel("second"));
        }
        for (int count = random.nextInt(2, 4); count > 0; count--) {
            addSite(random.nextInt(1, 4), isLabelled ? "site" + count : "");
        }
        if (supply == Supply.NO_ROUTE) {
            network.cutOffFromOrdering(troubled().peers());
        }
        network.peers().forEach(SimulatedPeer::start);
        network.run(Duration.ofSeconds(30));
        network.watch(new NetworkObserver() {
            @Override
            public void committed(SimulatedPeer peer, VerifiedBlock block) {
                Duration since = orderedAt.get(new Ordered(block.channel(), block.number()));
                if (since != null) {
                    longestDelays.merge(peer, network.now().minus(since), Comparators::max);
                }
            }
        });
    }

    private void addSite(int peers, String zone) {
        Site site = new Site(new ArrayList<>(), new Sites.Line(roundTrip, bitsASecond));
        while (site.peers().size() < peers) {
            SimulatedPeer peer = network.addPeer(
                    ORG1,
                    network.peers().size(),
                    settings -> configure(settings, site.peers().isEmpty()));
            Scenario.label(peer, zone);
            if (!sites.isEmpty()) {
                network.sites().place(peer, site.line());
            }
            site.peers().add(peer);
        }
        sites.add(site);
    }

    private PeerSettings configure(PeerSettings electing, boolean isFirstOfSite) {
        PeerSettings leader = electing.withElection(ElectionConfig.defaults().leading());
        PeerSettings follower = electing.withElection(ElectionConfig.defaults());
        return switch (supply) {
            case ELECTED, NO_ROUTE -> electing;
            case STATIC_LEADER_AT_EACH_SITE -> isFirstOfSite ? leader : follower;
            case STAND_IN -> network.peers().isEmpty() ? leader : follower;
            case NO_LEADER -> isFirstOfSite && sites.size() != 1 ? leader : ModelledGoPeer.withoutFallback(follower);
            case EVERY_PEER_PULLS -> leader;
        };
    }

    /** Returns the far site that lacks a route or a leader, and whose line fails. */
    Site troubled() {
        return sites.get(1);
    }

    /** Starts the measurements anew, and orders one block a second, in the channels by turns. */
    void order(int blocks) {
        longestDelays.clear();
        sites.forEach(site -> site.line().takeCarried());
        for (int block = 0; block < blocks; block++) {
            ChannelId channel = channels.get(orderedAt.size() % channels.size());
            orderedAt.put(new Ordered(channel, 1L + orderedAt.size() / channels.size()), network.now());
            scenario.orderIn(channel, blockBytes);
            network.run(Duration.ofSeconds(1));
        }
    }

    Duration longestDelayAt(Site site) {
        return site.peers().stream()
                .map(longestDelays::get)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Returns the copies of each block that a site needs. */
    int copiesFor(Site site) {
        return supply == Supply.EVERY_PEER_PULLS ? site.peers().size() : 1;
    }

    /** Returns the time in which a site's streams bring a block. */
    Duration timeOnLine(Site site) {
        return site.equals(sites.get(0))
                ? Duration.ZERO
                : roundTrip.dividedBy(2).plusNanos((long) (copiesFor(site) * 8e9 * blockBytes / bitsASecond));
    }

    @Override
    public String toString() {
        return "%s with %s peers, %d channels, %d bytes, %.1f Mbit/s and %d ms"
                .formatted(
                        supply,
                        sites.stream().map(site -> site.peers().size()).toList(),
                        channels.size(),
                        blockBytes,
                        bitsASecond / 1e6,
                        roundTrip.toMillis());
    }
}
