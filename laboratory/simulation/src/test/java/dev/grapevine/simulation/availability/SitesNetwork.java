package dev.grapevine.simulation.availability;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Comparators;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.simulation.NetworkObserver;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedNetwork;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.simulation.Sites;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** One organisation at the orderers' site and at one or two far ones, as a seed chooses it. */
final class SitesNetwork {
    /** The ways in which the far sites get their blocks. */
    enum Supply {
        ELECTED,
        STATIC_LEADER_AT_EACH_SITE,
        STAND_IN,
        NO_ROUTE,
        NO_LEADER,
        EVERY_PEER_PULLS;

        static Supply of(long seed) {
            return values()[(int) (seed % values().length)];
        }
    }

    record Site(List<SimulatedPeer> peers, Sites.Line line) {}

    private record Ordered(ChannelId channel, long number) {}

    private record Commit(String peer, Ordered block) {}

    private static final Duration MOST_DELAY = Duration.ofSeconds(5);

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
    private final Map<Commit, Duration> delays = new LinkedHashMap<>();

    SitesNetwork(long seed, Supply supply, boolean isLabelled) {
        this(seed, supply, isLabelled, sites -> {});
    }

    /** @param beforeStart may add peers and place orderers */
    SitesNetwork(long seed, Supply supply, boolean isLabelled, Consumer<SitesNetwork> beforeStart) {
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
        beforeStart.accept(this);
        network.peers().forEach(SimulatedPeer::start);
        network.run(Duration.ofSeconds(30));
        network.watch(new NetworkObserver() {
            @Override
            public void committed(SimulatedPeer peer, VerifiedBlock block) {
                Ordered ordered = new Ordered(block.channel(), block.number());
                Duration since = orderedAt.get(ordered);
                if (since != null) {
                    longestDelays.merge(peer, network.now().minus(since), Comparators::max);
                    delays.put(
                            new Commit(peer.address(), ordered), network.now().minus(since));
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

    private SettingValues configure(SettingValues electing, boolean isFirstOfSite) {
        SettingValues leader =
                electing.with(ElectionKeys.USE_LEADER_ELECTION, false).with(ElectionKeys.ORG_LEADER, true);
        SettingValues follower = electing.with(ElectionKeys.USE_LEADER_ELECTION, false);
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

    SimulatedPeer likelyLeaderOf(Site site) {
        return supply == Supply.ELECTED || supply == Supply.NO_ROUTE || supply == Supply.STAND_IN
                ? Collections.min(site.peers(), Comparator.comparing(SimulatedPeer::pkiId))
                : site.peers().get(0);
    }

    /** Separates a site's Grapevine peers from all other peers and from the orderers, and returns what ends that. */
    Runnable cutOff(Site site) {
        network.partition(site.peers());
        network.ordering().drop(SimulatedNetwork.addresses(site.peers()));
        return () -> {
            network.heal();
            network.ordering().drop(Set.of());
        };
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

    /**
     * Checks that no peer has committed a block over five seconds later than in the same network without labels. The one exception is a site whose
     * line was saturated for longer than that. The order in which its blocks cross is then a matter of chance, so each may take that much longer.
     */
    void assertKeepsUpWith(SitesNetwork unlabelled, Object story) {
        assertThat(delays.keySet()).isNotEmpty().isEqualTo(unlabelled.delays.keySet());
        Commit worst = Collections.max(
                delays.keySet(),
                Comparator.comparing(commit ->
                        delays.get(commit).minus(unlabelled.delays.get(commit)).minus(allowance(commit))));
        assertThat(delays.get(worst))
                .as(
                        "the delay of %s, which is %s without labels; %s; %s",
                        worst, unlabelled.delays.get(worst), this, story)
                .isLessThanOrEqualTo(unlabelled.delays.get(worst).plus(allowance(worst)));
    }

    private Duration allowance(Commit commit) {
        return network.sites()
                .lineOf(commit.peer())
                .map(Sites.Line::longestSaturation)
                .filter(saturation -> saturation.compareTo(MOST_DELAY) > 0)
                .orElse(Duration.ZERO)
                .plus(MOST_DELAY);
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
