package dev.grapevine.simulation;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.memory.MemoryNetwork;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.InnerMessages;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.simulation.scenario.Fault.Direction;
import dev.grapevine.simulation.scenario.NetworkConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A network of peers that replicate the same channels, and everything that may happen to it. Not thread-safe: time passes only in
 * {@link #run} and {@link #runUntil}.
 */
public final class SimulatedNetwork {
    /** Two for each of thirty thousand peers. */
    private static final int SHARED_MESSAGES = 1 << 16;

    static final NetworkConditions NEARBY = NetworkConditions.lan(Duration.ofMillis(2), Duration.ofMillis(1));

    private final VirtualTime world;
    private final Sites sites;
    private final SimulatedLinks links;
    private final MemoryNetwork network;
    private final ChannelId channel;
    private final Credentials credentials;
    private final SimulatedOrdering ordering;
    private final List<InnerMessages> messages;
    private final List<SimulatedPeer> peers = new ArrayList<>();
    private final Map<PkiId, SimulatedPeer> peersById = new HashMap<>();
    private final List<NetworkObserver> observers = new ArrayList<>();

    SimulatedNetwork(VirtualTime world, ChannelId channel, ByteString genesis, Credentials credentials) {
        this(world, NEARBY, channel, genesis, credentials);
    }

    SimulatedNetwork(
            VirtualTime world,
            NetworkConditions conditions,
            ChannelId channel,
            ByteString genesis,
            Credentials credentials) {
        this.world = world;
        this.sites = new Sites(world::nanoTime);
        this.links = new SimulatedLinks(world, conditions, sites);
        this.network = new MemoryNetwork(links, world::change);
        this.channel = channel;
        this.credentials = credentials;
        this.ordering = new SimulatedOrdering(channel, sites);
        ordering.order(channel, genesis);
        this.messages = Stream.generate(() -> new InnerMessages(SHARED_MESSAGES))
                .limit(world.lanes())
                .toList();
    }

    /** Adds peers to an organisation and starts them; the first one is everybody's bootstrap peer. */
    public List<SimulatedPeer> addPeers(MspId organisation, int count, UnaryOperator<SettingValues> adjust) {
        List<SimulatedPeer> added = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            added.add(addPeer(organisation, number, adjust));
        }
        added.forEach(peer -> peer.start(Duration.ZERO));
        return added;
    }

    /** Adds one peer, which does nothing before it is started. */
    public SimulatedPeer addPeer(MspId organisation, int number, UnaryOperator<SettingValues> adjust) {
        SimulatedPeer peer = new SimulatedPeer(
                this,
                peers.size(),
                credentials.identity(organisation, number),
                adjust.apply(SimulatedAddresses.settings(organisation, number)));
        peers.add(peer);
        peersById.put(peer.pkiId(), peer);
        return peer;
    }

    /** As the other, with settings that replicate out of the box. */
    public List<SimulatedPeer> addPeers(MspId organisation, int count) {
        return addPeers(organisation, count, UnaryOperator.identity());
    }

    /** Lets time pass. */
    public void run(Duration duration) {
        world.runFor(duration);
    }

    /** Lets time pass until something holds; false if it does not within {@code limit}. */
    public boolean runUntil(BooleanSupplier condition, Duration limit) {
        return world.runUntil(condition, limit);
    }

    /** Lets something happen that is no peer's doing. */
    public void in(Duration delay, Runnable task) {
        world.director().schedule(delay, task);
    }

    /** Since the simulation began. */
    public Duration now() {
        return Duration.ofNanos(world.nanoTime());
    }

    public void order(ByteString block) {
        ordering.order(channel, block);
    }

    /** Number of blocks that are ordered. */
    public long ordered() {
        return ordering.chain(channel).height();
    }

    /** Loses this fraction of all frames that follow a handshake. */
    public void lose(double fraction) {
        links.lose(fraction);
    }

    /** Shows every frame that arrives anywhere to somebody. */
    public void observe(Consumer<ByteString> observer) {
        links.observe(observer);
    }

    public void breakStreams(List<SimulatedPeer> whose) {
        Set<String> addresses = addresses(whose);
        network.breakStreams((from, to) -> addresses.contains(from));
    }

    /** Breaks every stream there is, as a router that restarts does. */
    public void breakStreams() {
        network.breakStreams((from, to) -> true);
    }

    /** Separates these peers from all others, and nobody else; the ordering service stays reachable for all. */
    public void partition(List<SimulatedPeer> separated) {
        heal();
        links.barriers().add(new Barriers.Partition(addresses(separated), Direction.BOTH));
    }

    /**
     * Separates these peers from all others, besides whom else is separated already.
     *
     * @param direction which way nothing passes, seen from these peers
     * @return ends it
     */
    public Runnable separate(List<SimulatedPeer> separated, Direction direction) {
        Barriers.Partition partition = new Barriers.Partition(addresses(separated), direction);
        links.barriers().add(partition);
        return () -> links.barriers().remove(partition);
    }

    /** Lets nothing pass between two peers until {@link #heal}. Both still reach all others. */
    public void breakLink(SimulatedPeer one, SimulatedPeer other) {
        links.barriers().breakLink(one.address(), other.address());
    }

    /** Holds everything these peers send and are sent, and lets it go after a time. */
    public void clog(List<SimulatedPeer> clogged, Duration duration) {
        links.barriers().clog(addresses(clogged), world.nanoTime(), world.nanoTime() + duration.toNanos());
    }

    /** Ends all partitions. */
    public void heal() {
        links.barriers().removePartitions();
    }

    /** Keeps these peers from reaching the ordering service. */
    public void cutOffFromOrdering(List<SimulatedPeer> peersWithout) {
        ordering.cutOff(addresses(peersWithout));
    }

    public static Set<String> addresses(List<SimulatedPeer> peers) {
        return peers.stream().map(SimulatedPeer::address).collect(Collectors.toSet());
    }

    public List<SimulatedPeer> peers() {
        return Collections.unmodifiableList(peers);
    }

    public Optional<SimulatedPeer> peer(PkiId id) {
        return Optional.ofNullable(peersById.get(id));
    }

    /** Those that are not crashed. */
    public List<SimulatedPeer> running() {
        return peers.stream().filter(SimulatedPeer::isRunning).toList();
    }

    /** The running ones that lead. */
    public List<SimulatedPeer> leaders() {
        return running().stream().filter(SimulatedPeer::isLeader).toList();
    }

    /** The running ones of an organisation that lead it. */
    public List<SimulatedPeer> leaders(MspId organisation) {
        return leaders().stream()
                .filter(peer -> peer.organisation().equals(organisation))
                .toList();
    }

    /** Whether every running peer sees every other one in the channel. */
    public boolean isComplete() {
        int others = running().size() - 1;
        return running().stream().allMatch(peer -> peer.membersAlive() == others && peer.channelMembers() == others);
    }

    /** Whether every running peer has every ordered block. That none has another block is checked at each commit. */
    public boolean allHaveEverything() {
        return peers.stream().filter(SimulatedPeer::isRunning).allMatch(SimulatedPeer::hasEverything);
    }

    /** The hash of everything that happened on the network; equal for equal runs. */
    public String traceHash() {
        return links.traceHash();
    }

    /** Timers and frames that wait for their time, of all peers. */
    public int waiting() {
        return world.waiting();
    }

    /** Timers that have fired, frames that have arrived and work that was done until now, of all peers. */
    public long events() {
        return world.processed();
    }

    public void watch(NetworkObserver observer) {
        observers.add(observer);
    }

    List<NetworkObserver> observers() {
        return observers;
    }

    VirtualTime world() {
        return world;
    }

    public Sites sites() {
        return sites;
    }

    /** Returns the first channel, to which all methods without a channel refer. */
    public ChannelId channel() {
        return channel;
    }

    public SimulatedOrdering ordering() {
        return ordering;
    }

    MemoryNetwork transports() {
        return network;
    }

    Credentials credentials() {
        return credentials;
    }

    /** The loop of a peer that starts. Peers are dealt to lanes in turn, so those of one organisation may come together. */
    VirtualTime.Node newLoop(SimulatedPeer peer) {
        return world.newNode(peer.number());
    }

    /** The messages told in passing, which all peers of one lane parse once together. */
    InnerMessages messages(SimulatedPeer peer) {
        return messages.get(peer.number() % messages.size());
    }
}
