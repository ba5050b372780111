package dev.grapevine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.simulation.scenario.NetworkConditions;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/** The common part of the scenarios: a network that is up, and waiting for things with a limit. */
public final class Scenario {
    public static final MspId ORG1 = new MspId("Org1MSP");
    static final MspId ORG2 = new MspId("Org2MSP");

    /** Fabric's bound for noticing a silent peer: the expiration time-out, one check of it, one heartbeat's way. */
    static final Duration DECLARED_DEAD = Duration.ofSeconds(25 + 3);

    /** A peer's last message may have gone to a few others only; these pass it on when they are asked, every 4 s. */
    static final Duration LAST_SIGN_OF_LIFE = Duration.ofSeconds(3 * 4);

    private final ModelledNetwork modelled;
    private final SimulatedNetwork network;

    private Scenario(ModelledNetwork modelled) {
        this.modelled = modelled;
        this.network = modelled.network();
    }

    /** One organisation, whose peers know each other and have a leader. */
    public static Scenario running(long seed, int peers) {
        return running(seed, peers, UnaryOperator.identity());
    }

    public static Scenario running(long seed, int peers, UnaryOperator<SettingValues> adjust) {
        Scenario scenario = new Scenario(new ModelledNetwork(seed, ORG1));
        scenario.network.addPeers(ORG1, peers, adjust);
        scenario.settles();
        return scenario;
    }

    /** One organisation that is up on these links. */
    public static Scenario runningOn(long seed, int peers, NetworkConditions links) {
        Scenario scenario = new Scenario(new ModelledNetwork(seed, links, List.of(ORG1), 1));
        scenario.network.addPeers(ORG1, peers);
        scenario.settles();
        return scenario;
    }

    /** Lets a peer push to Go peers, and take part in their election. */
    public static SettingValues pushingToAll(SettingValues settings) {
        return settings.with(DeliveryKeys.BLOCK_GOSSIP_ENABLED, true);
    }

    /** Returns the seeds of a test. {@code -Dseeds=1000} asks for more, and {@code -Dseeds.from=1001} for others. */
    public static LongStream seeds(long usually) {
        long first = Long.getLong("seeds.from", 1);
        return LongStream.range(first, first + Long.getLong("seeds", usually));
    }

    /** Lets time pass, and checks after every event that this peer alone leads. */
    public void keepsLeader(SimulatedPeer leader, Duration time) {
        assertThat(network.runUntil(() -> !network.leaders().equals(List.of(leader)), time))
                .as("a change of the leader %s; %s", leader.address(), describe())
                .isFalse();
    }

    /** One organisation, whose peers have only just started and stand on what a test gives them. */
    static Scenario standingOn(
            long seed, int peers, SimulatedPeer.Surroundings surroundings, UnaryOperator<SettingValues> adjust) {
        Scenario scenario = new Scenario(new ModelledNetwork(seed, ORG1));
        for (int number = 0; number < peers; number++) {
            SimulatedPeer peer = scenario.network.addPeer(ORG1, number, adjust);
            peer.standOn(surroundings);
            peer.start();
        }
        return scenario;
    }

    /** Two organisations of so many peers each. */
    static Scenario runningTwoOrganisations(long seed, int peers) {
        Scenario scenario = starting(seed, peers, ORG1, ORG2);
        scenario.settles();
        return scenario;
    }

    /** Organisations of so many peers each, which have only just started. */
    public static Scenario starting(long seed, int peers, MspId... organisations) {
        Scenario scenario = new Scenario(new ModelledNetwork(seed, organisations));
        for (MspId organisation : organisations) {
            scenario.network.addPeers(organisation, peers);
        }
        return scenario;
    }

    public SimulatedNetwork network() {
        return network;
    }

    public List<SimulatedPeer> peers() {
        return network.peers();
    }

    public SimulatedPeer peer(int number) {
        return network.peers().get(number);
    }

    public void order(int blocks) {
        modelled.order(blocks, 500);
    }

    public void orderOfSize(int blocks, int bytes) {
        modelled.order(blocks, bytes);
    }

    /** Adds a channel, which the peers join that are added afterwards. */
    public ChannelId addChannel(String name) {
        ChannelId channel = new ChannelId(name);
        modelled.addChannel(channel);
        return channel;
    }

    public void orderIn(ChannelId channel, int bytes) {
        modelled.orderIn(channel, bytes);
    }

    /** Labels a peer from its next start on. */
    public static void label(SimulatedPeer peer, String zone) {
        peer.reconfigure(settings -> settings.with(MembershipKeys.ZONE, zone));
    }

    public void order(ByteString content) {
        modelled.order(content);
    }

    void orderConfiguration() {
        modelled.orderConfiguration();
    }

    /** The peers that have a stream of blocks from an orderer. */
    public List<SimulatedPeer> readers() {
        return peers().stream()
                .filter(peer -> network.ordering().readers().contains(peer.address()))
                .toList();
    }

    public void refuseAtOrderers(SimulatedPeer peer) {
        network.ordering().refuse(peer.address());
    }

    void revoke(SimulatedPeer peer) {
        modelled.revoke(peer);
    }

    /** Orders blocks one at a time, as load goes on. */
    public void order(int blocks, Duration pause) {
        for (int number = 0; number < blocks; number++) {
            order(1);
            network.run(pause);
        }
    }

    public SimulatedPeer leader(MspId organisation) {
        List<SimulatedPeer> leaders = network.leaders(organisation);
        assertThat(leaders).as("leaders of " + organisation).hasSize(1);
        return leaders.get(0);
    }

    /** Waits until everybody sees everybody and each organisation has exactly one leader. */
    public void settles() {
        within(Duration.ofSeconds(150), "full membership", network::isComplete);
        within(Duration.ofSeconds(60), "one leader in each organisation", this::oneLeaderEach);
    }

    public boolean oneLeaderEach() {
        return network.running().stream()
                .map(SimulatedPeer::organisation)
                .distinct()
                .allMatch(organisation -> network.leaders(organisation).size() == 1);
    }

    /** Waits until everybody has all blocks. That they are the ordered ones is checked at every commit. */
    public void allBlocksArriveWithin(Duration limit) {
        within(limit, "everybody has every block", network::allHaveEverything);
    }

    public void within(Duration limit, String what, BooleanSupplier condition) {
        assertThat(network.runUntil(condition, limit))
                .as("%s within %s of virtual time; %s", what, limit, describe())
                .isTrue();
    }

    private String describe() {
        StringBuilder text = new StringBuilder("ordered " + network.ordered());
        for (SimulatedPeer peer : network.running()) {
            text.append(String.format(
                    "%n  %s height %d, sees %d, in channel %d%s",
                    peer.address(),
                    peer.height(),
                    peer.membersAlive(),
                    peer.channelMembers(),
                    peer.isLeader() ? ", leads" : ""));
        }
        return text.toString();
    }
}
