package dev.grapevine.simulation;

import static dev.grapevine.proto.metrics.BlockMetrics.GOSSIP_PAYLOAD_BUFFER_SIZE;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.memory.DeadAddress;
import dev.grapevine.comm.memory.MemoryTransport;
import dev.grapevine.comm.memory.Traffic;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.store.IncarnationStore;
import dev.grapevine.discovery.store.MembershipSnapshotStore;
import dev.grapevine.gossipservice.replication.ChannelSettings;
import dev.grapevine.gossipservice.replication.ChannelTrust;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.gossipservice.replication.PeerPorts;
import dev.grapevine.node.MemberPorts;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.replication.validating.ValidatingChannel;
import dev.grapevine.simulation.scenario.Behaviour;
import dev.grapevine.state.InMemoryLedger;
import dev.grapevine.state.Ledger;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One peer of a simulation, which can crash and come back with what it had on its disk. */
public final class SimulatedPeer {

    private final SimulatedNetwork network;
    private final int number;
    private final SigningIdentity identity;
    private final String address;
    private final Map<ChannelId, Stored> disk = new TreeMap<>();
    private final SimulatedMeters meters = new SimulatedMeters();
    private SettingValues settings;
    private IncarnationStore incarnations = IncarnationStore.inMemory();
    private MembershipSnapshotStore members = MembershipSnapshotStore.NONE;
    private Duration syncTime = Duration.ofMillis(1);
    private Machine machine = Machine.PERFECT;
    private @Nullable Behaviour behaviour;
    private @Nullable Surroundings surroundings;
    private @Nullable Running running;

    private record Running(VirtualTime.Node loop, MemoryTransport transport, PeerNode node) {}

    /** The part of the disk that holds one channel. */
    private final class Stored {
        private final OrderedChain ordered;
        private final ChainChecker checker;
        private ByteString lastConfig;
        private @Nullable InMemoryLedger ledger;

        Stored(OrderedChain ordered) {
            this.ordered = ordered;
            this.checker = new ChainChecker(address, ordered);
            this.lastConfig = ordered.get(0, false);
        }

        void open(VirtualTime.Node loop) {
            ledger = ledger == null ? new InMemoryLedger(loop, syncTime, lastConfig) : ledger.reopen(loop);
            checker.opened(ledger.height());
        }

        Ledger ledger() {
            return Objects.requireNonNull(ledger);
        }

        void join(PeerNode node, ChannelSettings opened) {
            node.join(opened, surroundings == null ? ledger() : surroundings.ledger(ledger()), ValidatingChannel::new)
                    .commits()
                    .add(this::committed);
        }

        private void committed(VerifiedBlock block) {
            checker.committed(block);
            if (block.isConfig()) {
                lastConfig = block.bytes();
            }
            tell(observer -> observer.committed(SimulatedPeer.this, block));
        }

        void erase() {
            ledger = null;
            lastConfig = ordered.get(0, false);
            checker.forgotten();
        }
    }

    SimulatedPeer(SimulatedNetwork network, int number, SigningIdentity identity, SettingValues settings) {
        this(network, number, identity, settings, settings.get(MembershipKeys.ENDPOINT));
    }

    private SimulatedPeer(
            SimulatedNetwork network, int number, SigningIdentity identity, SettingValues settings, String address) {
        this.network = network;
        this.number = number;
        this.identity = identity;
        this.address = address;
        this.settings = settings;
        network.ordering()
                .channels()
                .forEach(channel ->
                        disk.put(channel, new Stored(network.ordering().chain(channel))));
    }

    /** Returns a second process with this peer's identity and advertised address, and an empty disk. The network does not list it. */
    public SimulatedPeer twin() {
        return new SimulatedPeer(network, number, identity, settings, "twin." + address);
    }

    /** Gives it another machine, from its next start on. */
    public void runOn(Machine newMachine) {
        machine = newMachine;
    }

    /** Sets how long a commit takes, before its first start. */
    public void syncIn(Duration time) {
        syncTime = time;
    }

    /** Changes its settings, from its next start on. */
    public void reconfigure(UnaryOperator<SettingValues> change) {
        settings = change.apply(settings);
    }

    /** Makes it Byzantine, from its next start on. */
    public void misbehave(Behaviour how) {
        behaviour = how;
    }

    /** The surroundings of a peer, as a test wants them to be. */
    public interface Surroundings {
        PeerPorts ports(PeerPorts usual, VirtualTime.Node loop);

        Ledger ledger(Ledger usual);
    }

    /** Changes what it stands on, from its next start on. */
    public void standOn(Surroundings changed) {
        surroundings = changed;
    }

    /** Gives it a store for the members that it knows, from its next start on. */
    public void rememberMembersIn(MembershipSnapshotStore store) {
        members = store;
    }

    public boolean isByzantine() {
        return behaviour != null;
    }

    public Machine machine() {
        return machine;
    }

    /** Starts it for the first time or after a crash. */
    public void start() {
        start(Duration.ZERO);
    }

    /** As the other, with its wall clock this far from where it would be. */
    public void start(Duration clockOffset) {
        start(clockOffset, true);
    }

    public void startWithoutChannel() {
        start(Duration.ZERO, false);
    }

    private void start(Duration clockOffset, boolean joins) {
        VirtualTime.Node loop = network.newLoop(this);
        loop.setClockOffset(machine.clockSkew().plus(clockOffset));
        loop.setClockDrift(machine.clockDrift());
        loop.setTaskDuration(machine.task());
        loop.setWork(machine.verification(), machine.workers());
        MemoryTransport transport = network.transports().newTransport(address, loop);
        if (behaviour != null) {
            transport.misbehave(new ByzantineBehaviour(behaviour, identity, loop.random())::inPlaceOf);
        }
        ChannelTrust trust = network.credentials().newTrust(identity.mspId());
        Map<Stored, ChannelSettings> opened = new LinkedHashMap<>();
        disk.forEach((channel, stored) -> {
            opened.put(stored, trust.open(channel, stored.lastConfig).value());
            stored.open(loop);
        });
        PeerPorts usual = ports(loop, transport, trust);
        PeerNode node = new PeerNode(surroundings == null ? usual : surroundings.ports(usual, loop), settings);
        running = new Running(loop, transport, node);
        loop.execute(() -> {
            node.onRefusal((whom, why) -> tell(observer -> observer.refused(this, whom, why)));
            node.start();
            if (joins) {
                opened.forEach((stored, configuration) -> stored.join(node, configuration));
            }
            node.membership().addListener(new MembershipListener() {
                @Override
                public void left(NetworkMember member) {
                    network.peer(member.pkiId())
                            .ifPresent(other -> tell(observer -> observer.declaredDead(SimulatedPeer.this, other)));
                }
            });
        });
    }

    private PeerPorts ports(VirtualTime.Node loop, MemoryTransport transport, ChannelTrust trust) {
        return new PeerPorts(
                new MemberPorts(
                        loop,
                        loop,
                        transport,
                        identity,
                        trust.crypto(),
                        incarnations,
                        members,
                        network.messages(this),
                        MemoryBudget.AMPLE,
                        meters),
                trust,
                network.ordering().source(address, loop),
                roots -> {},
                ByteString.EMPTY);
    }

    private void tell(Consumer<NetworkObserver> what) {
        network.world().tell(() -> network.observers().forEach(what));
    }

    /** Kills it; others notice only what a network would show them. */
    public void crash() {
        crash(DeadAddress.REFUSES);
    }

    /** Kills it, and decides what the others find when they dial it. */
    public void crash(DeadAddress remains) {
        Running killed = alive();
        killed.transport().kill(remains);
        killed.loop().stop();
        network.ordering().forget(address);
        running = null;
    }

    /** Ends it in good order. */
    public void leave() {
        Running leaving = alive();
        leaving.loop().execute(() -> {
            leaving.node().stop();
            leaving.loop().stop();
        });
        network.ordering().forget(address);
        running = null;
    }

    /** Takes away what it had on its disk: chain, incarnation, everything but its identity. Only while it is down. */
    public void loseDisk() {
        if (isRunning()) {
            throw new IllegalStateException(address + " is running");
        }
        disk.values().forEach(Stored::erase);
        incarnations = IncarnationStore.inMemory();
    }

    /** From now on each task costs it so much. */
    public void slowDown(Duration task) {
        alive().loop().setTaskDuration(task);
    }

    /** The most blocks that ever waited for their turn here. */
    public double mostBuffered() {
        return meters.peak(GOSSIP_PAYLOAD_BUFFER_SIZE.name(), network.channel().name());
    }

    /** The traffic of this peer since it was last started. */
    public Traffic traffic() {
        return alive().transport().traffic();
    }

    private Running alive() {
        if (running == null) {
            throw new IllegalStateException(address + " is not running");
        }
        return running;
    }

    public boolean isRunning() {
        return running != null;
    }

    /** From 0 on, in the order in which peers were added. */
    int number() {
        return number;
    }

    public String address() {
        return address;
    }

    public PkiId pkiId() {
        return identity.pkiId();
    }

    public MspId organisation() {
        return identity.mspId();
    }

    /** Whether other organisations may know of it. */
    public boolean isExternal() {
        return !settings.get(MembershipKeys.EXTERNAL_ENDPOINT).isEmpty();
    }

    /** How many others it believes to be alive. */
    public int membersAlive() {
        return alive().node().membership().alive().size();
    }

    public boolean believesAlive(SimulatedPeer other) {
        return alive().node().membership().isAlive(other.pkiId());
    }

    /** How many others it sees in the channel. */
    public int channelMembers() {
        return channel().map(joined -> joined.peers().size()).orElse(0);
    }

    public boolean isLeader() {
        return channel().map(JoinedChannel::isLeader).orElse(false);
    }

    /** Number of durable blocks. */
    public long height() {
        alive();
        return Objects.requireNonNull(disk.get(network.channel())).ledger().height();
    }

    /** Whether it has every ordered block of every channel. */
    public boolean hasEverything() {
        return disk.values().stream().allMatch(stored -> stored.ledger().height() == stored.ordered.height());
    }

    /** Can be dialled at another address as well, until it crashes. */
    void listenAlsoAt(String alias) {
        alive().transport().listenAlsoAt(alias);
    }

    /** The metrics of this peer since it was first started. */
    SimulatedMeters meters() {
        return meters;
    }

    SigningIdentity identity() {
        return identity;
    }

    public PeerNode node() {
        return alive().node();
    }

    public VirtualTime.Node loop() {
        return alive().loop();
    }

    public Optional<JoinedChannel> channel() {
        return alive().node().channel(network.channel());
    }
}
