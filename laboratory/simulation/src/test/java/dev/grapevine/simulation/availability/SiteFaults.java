package dev.grapevine.simulation.availability;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.memory.Frame;
import dev.grapevine.comm.memory.MemoryTransport;
import dev.grapevine.gossipservice.replication.PeerPorts;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.simulation.SimulatedNetwork;
import dev.grapevine.simulation.SimulatedOrdering;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.simulation.Sites;
import dev.grapevine.simulation.availability.SitesNetwork.Site;
import dev.grapevine.simulation.availability.SitesNetwork.Supply;
import dev.grapevine.state.Ledger;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Runs a {@link SitesNetwork} through one fault of a peer, a link or a line, as a seed chooses it. The seed may also add Go siblings, and put orderers
 * at the far sites. None of these choices depends on the labels.
 */
final class SiteFaults {
    enum Fault {
        BROKEN_LINK,
        SLOW_STREAM,
        SLOW_MEMBER,
        RESTART,
        OUTAGE
    }

    private final SitesNetwork sites;
    private final SplittableRandom random;
    private final List<String> story = new ArrayList<>();
    private final Fault fault;
    private final Sites.Line ofSlowOrderer = new Sites.Line(Duration.ofMillis(20), 1e9);
    private final SlowMember slowMember = new SlowMember();
    private Site site;
    private SimulatedPeer victim;

    private SiteFaults(long seed, boolean isLabelled, List<Fault> faults) {
        random = new SplittableRandom(~seed);
        fault = note("fault", oneOf(faults));
        sites = new SitesNetwork(seed, Supply.of(seed), isLabelled, this::prepare);
    }

    /** Runs one of these faults with right labels and without any, and compares the delays. */
    static void compare(long seed, Fault... faults) {
        SiteFaults labelled = new SiteFaults(seed, true, List.of(faults)).run();
        assertThat(labelled.victim.channel().orElseThrow().gossip().zones().areInForce())
                .isTrue();
        labelled.sites.assertKeepsUpWith(new SiteFaults(seed, false, List.of(faults)).run().sites, labelled);
    }

    private void prepare(SitesNetwork unstarted) {
        SimulatedNetwork network = unstarted.scenario.network();
        site = oneOf(unstarted.sites);
        victim = random.nextInt(4) == 0 ? oneOf(site.peers()) : unstarted.likelyLeaderOf(site);
        note("of", victim.address());
        boolean hasGoSiblings = random.nextInt(3) == 0;
        for (Site each : unstarted.sites) {
            if (hasGoSiblings && random.nextBoolean()) {
                SimulatedPeer sibling = goSibling(network);
                note("Go sibling at site " + unstarted.sites.indexOf(each), sibling.address());
                if (!each.equals(unstarted.sites.get(0))) {
                    network.sites().place(sibling, each.line());
                }
            }
        }
        List<OrdererEndpoint> orderers = SimulatedOrdering.nodes().endpoints();
        if (random.nextInt(3) == 0) {
            int far = note("an orderer at site", random.nextInt(1, unstarted.sites.size()));
            network.sites().place(orderers.get(1), unstarted.sites.get(far).line());
        }
        if (fault == Fault.SLOW_STREAM) {
            network.sites().place(orderers.get(0), ofSlowOrderer);
            network.peers().forEach(peer -> network.ordering().cutRoutes(peer.address(), orderers.subList(0, 1)));
            network.ordering().cutRoutes(victim.address(), orderers.subList(1, orderers.size()));
        } else if (fault == Fault.SLOW_MEMBER) {
            victim.standOn(slowMember);
        }
    }

    /** Adds a Go peer that only pulls, beside which labels count. */
    private static SimulatedPeer goSibling(SimulatedNetwork network) {
        return ModelledGoPeer.of(network.addPeer(
                ORG1,
                network.peers().size(),
                settings -> settings.with(ElectionKeys.USE_LEADER_ELECTION, false)
                        .with(ElectionKeys.ORG_LEADER, true)
                        .with(DeliveryKeys.BLOCK_GOSSIP_ENABLED, false)));
    }

    /** Orders blocks before, during and after the fault, and waits until every peer has them. */
    private SiteFaults run() {
        sites.order(4);
        Runnable repair = begin();
        sites.order(30);
        repair.run();
        sites.order(4);
        sites.scenario.allBlocksArriveWithin(Duration.ofMinutes(2));
        return this;
    }

    private Runnable begin() {
        SimulatedNetwork network = sites.scenario.network();
        return switch (fault) {
            case BROKEN_LINK -> {
                List<SimulatedPeer> near =
                        site.peers().size() > 1 && random.nextInt(4) > 0 ? site.peers() : network.peers();
                SimulatedPeer other =
                        oneOf(near.stream().filter(peer -> peer != victim).toList());
                note("to", other.address());
                network.breakLink(victim, other);
                yield network::heal;
            }
            case SLOW_STREAM -> {
                // A sibling stands in for as long as the victim reaches only one orderer, and would hide the fault.
                network.ordering().cutRoutes(victim.address(), List.of());
                network.run(Duration.ofSeconds(30));
                ofSlowOrderer.setRate(8.0 * sites.blockBytes / note("seconds for a block", slowPace()));
                yield () -> ofSlowOrderer.setRate(1e9);
            }
            case SLOW_MEMBER -> {
                slowMember.pause = (long) (1e9 * note("seconds between blocks", slowPace()));
                yield () -> slowMember.pause = 0;
            }
            case RESTART -> {
                victim.crash();
                yield victim::start;
            }
            case OUTAGE -> sites.cutOff(sites.troubled());
        };
    }

    /** Returns between 1 and 30 seconds, which is longer than the time between two ordered blocks. */
    private double slowPace() {
        return Math.pow(30, random.nextDouble());
    }

    /** Lets a peer announce all that a sound one does, and pause after each message with blocks. It drops such messages during the pause. */
    private static final class SlowMember implements SimulatedPeer.Surroundings {
        private long pause;
        private long sentAt;

        @Override
        public PeerPorts ports(PeerPorts usual, VirtualTime.Node loop) {
            ((MemoryTransport) usual.member().transport())
                    .misbehave(frame -> passes(frame, loop.nanoTime()) ? List.of(frame) : List.of());
            return usual;
        }

        private boolean passes(ByteString frame, long now) {
            if (pause == 0 || !carriesBlocks(frame)) {
                sentAt = pause == 0 ? now : sentAt;
                return true;
            }
            boolean isDue = now - sentAt >= pause;
            sentAt = isDue ? now : sentAt;
            return isDue;
        }

        private static boolean carriesBlocks(ByteString frame) {
            try {
                return Frame.parse(frame).carriesBlocks();
            } catch (MalformedMessageException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public Ledger ledger(Ledger usual) {
            return usual;
        }
    }

    private <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private <T> T note(String choice, T detail) {
        story.add(choice + " " + detail);
        return detail;
    }

    @Override
    public String toString() {
        return String.join(", ", story);
    }
}
