package dev.grapevine.discovery;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.discovery.liveness.ClockComparison;
import dev.grapevine.discovery.liveness.LivenessListener;
import dev.grapevine.discovery.liveness.LostRoutes;
import dev.grapevine.discovery.liveness.Swim;
import dev.grapevine.discovery.store.IncarnationStore;
import dev.grapevine.discovery.store.MembershipSnapshotStore;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RateLimit;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Timestamp;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.time.Alarm;
import dev.grapevine.proto.time.PeriodicTasks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fabric's discovery: finds the other peers, tells them that we are alive, and notices who no longer is. On the loop only;
 * nothing is sent before {@link #start}.
 */
public final class Discovery implements Membership {
    private static final int SWEEPS_PER_MEMORY = 100;

    /** How often the identities of the living are marked as used; some times in the hour after which they would go. */
    private static final Duration IDENTITY_USE = Duration.ofMinutes(15);

    /** Every peer verifies each announcement of new metadata, so after a burst of this size they are a second apart. */
    private static final int CHANGES_AT_ONCE = 10;

    private final DiscoveryConfig config;
    private final NodePorts ports;
    private final ListenerList listeners;
    private final OwnAlive own;
    private final TwinWatch twins;
    private final MembershipTable table;
    private final Swim swim;
    private final ClockComparison clocks;
    private final LostRoutes routes;
    private final Neighbourhood neighbourhood;
    private final Heartbeats heartbeats;
    private final FailureWatch failures;
    private final MembershipRequests requests;
    private final MembershipDigests digests;
    private final AliveIntake intake;
    private final MembershipResponder answerer;
    private final ResponseReader reader;
    private final Connector connector;
    private final Reconnector reconnector;
    private final QuickRedial redial;
    private final LostPeers lost;
    private final SnapshotKeeper snapshots;
    private final AliveVerifier verifier;
    private final PeriodicTasks periodic;
    private final RateLimit changes;
    private final Alarm delayedChange;
    private boolean running;

    /**
     * Reads the last incarnation and saves the one it will use.
     *
     * @param node completes the parts of the node with this membership
     * @param push pushes an alive message on, as {@link NodePorts#disclosure} lets it; told which peer it came from, null if it is ours
     */
    public Discovery(
            DiscoveryConfig config,
            Function<Membership, NodePorts> node,
            BiConsumer<SignedGossipMessage, @Nullable PkiId> push,
            IncarnationStore incarnations,
            MembershipSnapshotStore store) {
        this.config = config;
        this.ports = node.apply(this);
        this.listeners = new ListenerList(ports.scheduler());
        this.periodic = new PeriodicTasks(ports.scheduler());
        this.own = new OwnAlive(config, ports.scheduler(), ports.self(), incarnations);
        this.table = new MembershipTable(ports, listeners, config.probes());
        this.clocks = new ClockComparison(ports.scheduler());
        this.requests = new MembershipRequests(ports, own);
        this.routes = new LostRoutes(
                ports.scheduler(),
                ports.comm(),
                peer -> lookup(peer).filter(member -> isAlive(peer)).map(NetworkMember::remotePeer),
                peer -> lookup(peer).filter(this::isProbed).isPresent(),
                this::isSuspected,
                peer -> requests.ask(lookup(peer).stream().toList()));
        this.swim = new Swim(
                config.detection().swim(),
                own.pkiId(),
                ports.scheduler(),
                ports.meters(),
                new LivenessAdapter(ports, own, table, clocks, routes),
                new Findings());
        this.neighbourhood = ports.neighbourhood();
        this.heartbeats = new Heartbeats(ports, push, own, table, neighbourhood);
        AliveSpread spread = new AliveSpread(config.probes(), push, swim);
        this.failures = new FailureWatch(config, ports, table, swim);
        listeners.add(new RingKeeper(config.extensions(), swim));
        this.digests = new MembershipDigests(ports, neighbourhood, own, table);
        this.verifier = new AliveVerifier(ports, swim::isSuspected);
        this.twins = new TwinWatch(ports.scheduler(), own, this::announce, this::sync);
        this.intake = new AliveIntake(ports, own, twins, table, failures, verifier, spread);
        // Of one peer ten at once after a pause, then one a second: an answer is large, a request is not.
        RateLimit limit = new RateLimit(ports.scheduler(), 1, 10, 10_000);
        this.answerer = new MembershipResponder(
                config.probes(), ports, limit, own, table, intake, verifier, spread, digests, swim);
        this.reconnector = new Reconnector(config, ports, table, requests, swim);
        this.redial = new QuickRedial(ports, table, requests, swim);
        listeners.add(redial);
        this.reader = new ResponseReader(ports, table, intake, verifier, reconnector, spread, digests);
        this.connector = new Connector(config, ports, own, requests);
        listeners.add(connector);
        this.lost = new LostPeers(ports, requests);
        listeners.add(lost);
        this.snapshots = new SnapshotKeeper(store, ports, table, lost, own);
        this.changes = new RateLimit(ports.scheduler(), 1, CHANGES_AT_ONCE, 1);
        this.delayedChange = new Alarm(ports.scheduler());
    }

    /** The parts of the node, this membership among them. */
    public NodePorts ports() {
        return ports;
    }

    /** Loads the remembered peers, tries to reach them and the bootstrap peers, and begins to beat. */
    public void start() {
        running = true;
        own.start();
        ports.comm().onRefused(failures::refused);
        ports.comm().onBroken(this::linkBroke);
        ports.comm().onReceiving(swim::receiving);
        ports.comm().onSilent(routes::missedAcknowledgement);
        ports.comm().onParted(failures::parted);
        ports.comm().onPresumedDead(peer -> {
            routes.doubt(peer);
            failures.unreachable(peer);
        });
        ports.comm().onIdentitySwitch(this::replace);
        if (config.extensions()) {
            swim.start(config.probes());
        }
        periodic.every(config.aliveTimeInterval(), this::heartbeat);
        periodic.every(config.pullInterval(), this::sync);
        periodic.every(IDENTITY_USE, this::useIdentities);
        periodic.every(config.expirationCheckInterval(), failures::check);
        periodic.every(config.reconnectInterval(), reconnector::round);
        periodic.every(config.reconnectInterval(), lost::round);
        periodic.every(config.memory().dividedBy(SWEEPS_PER_MEMORY), this::sweep);
        // Memory of others, however odd, is no reason not to start.
        ports.scheduler().attempt(snapshots::load);
        ports.scheduler().attempt(reconnector::round);
        ports.scheduler().attempt(lost::round);
        connector.connectToBootstrap();
    }

    /** Signs the leave message, because {@link #stop} cannot wait for a remote key. Runs {@code done} whether that succeeds or not. */
    public void prepareToStop(Runnable done) {
        swim.prepareFarewell(done);
    }

    /** Says farewell to those who understand it, and falls silent; plain Fabric peers have no word for leaving. */
    public void stop() {
        if (running) {
            swim.stop();
            running = false;
            own.stop();
            twins.stop();
            periodic.stop();
            connector.stop();
            redial.stop();
            lost.stop();
            delayedChange.cancel();
            snapshots.stop();
        }
    }

    /** Takes one message of an established link; of those that are not about membership nothing is understood here. */
    public void handle(ReceivedMessage received) {
        if (!running) {
            return;
        }
        switch (received.message().type()) {
            case ALIVE_MSG -> intake.receive(received.message(), received);
            case MEM_REQ -> answerer.receive(received);
            case MEM_RES -> {
                connector.answered(received.message().message().getNonce());
                reader.receive(received);
            }
            case EMPTY -> received.message().extension().ifPresent(extension -> handle(extension, received));
            default ->
                ports.reject(
                        received.sender(),
                        "not-membership",
                        received.message().type() + " is not a membership message");
        }
    }

    private void handle(Extension extension, ReceivedMessage received) {
        if (!config.extensions()) {
            ports.reject(received.sender(), "unexpected-extension", "this peer has the protocol extensions disabled");
        } else if (extension.hasMembershipDigest()) {
            answerer.receive(extension.getMembershipDigest(), received);
        } else {
            if (extension.hasProbeAnswer()) {
                routes.responded(received.sender());
            }
            clocks.receive(extension, received.sender().pkiId());
            swim.receive(extension, received);
        }
    }

    private void replace(PkiId pkiId) {
        String why = "another identity responds at its address";
        failures.replaced(pkiId, why);
        purge(pkiId, why);
    }

    private void linkBroke(PkiId pkiId) {
        routes.doubt(pkiId);
        failures.linkBroke(pkiId);
        lookup(pkiId).filter(member -> running && isAlive(pkiId)).ifPresent(listeners::linkBroke);
    }

    private void announce() {
        own.takeNews();
        own.next().then(alive -> {
            if (config.probes()) {
                swim.announce(own.pkiId(), alive);
            }
        });
        heartbeats.beat();
    }

    private void heartbeat() {
        if (!table.extended().isEmpty() && own.takeNews()) {
            own.next().then(alive -> swim.announce(own.pkiId(), alive));
        }
        heartbeats.beat();
    }

    /** Asks for what we do not know of the membership: plain peers for all they know, and a neighbour for what differs. */
    void sync() {
        requests.ask(neighbourhood.plainPartners(any -> true, config.pullPeerNum()));
        requests.askIfReplaced(swim.neighbours());
        digests.ask();
    }

    /** Identities whose alive messages need no checking, because there are none, are in use all the same. */
    private void useIdentities() {
        alive().forEach(member ->
                ports.identities().get(member.pkiId(), ports.scheduler().wallTime()));
    }

    private void sweep() {
        table.sweep(config.memory(), connector::isLandmark, lost::add);
    }

    /** Replaces the anchor peers of a channel (all organisations') and connects to those that have to be. */
    public void connectToAnchors(ChannelId channel, List<AnchorPeer> anchors) {
        connector.connectToAnchors(channel, anchors);
    }

    /** Connects to further peers of our own organisation, in place of those that were named here before. */
    public void connect(List<String> endpoints) {
        connector.connect(endpoints);
    }

    /** Replaces the names of the seeds whose addresses are not known yet. They count as {@link #unreached}. */
    public void expectSeeds(List<String> names) {
        connector.expect(names);
    }

    /** Returns the addresses of the seeds and the failed peers that may be running, although they do not respond. */
    public List<String> unreached() {
        Set<String> taken =
                alive().stream().map(NetworkMember::preferredEndpoint).collect(Collectors.toSet());
        Stream<String> failed = table.with(KnownPeer.Presence.DEAD)
                .filter(peer -> peer.ending() == KnownPeer.Ending.SILENT)
                .map(peer -> peer.member().preferredEndpoint());
        return Stream.concat(connector.silentSeeds().stream(), failed)
                .filter(address -> !taken.contains(address))
                .distinct()
                .toList();
    }

    /** Whether alive messages are being verified, which may bring further members. */
    public boolean isLearning() {
        return verifier.isBusy();
    }

    /** Whether this peer has caught up neither in this run, nor in an earlier run that has left the addresses of other peers. */
    public boolean isNewcomer() {
        return snapshots.isNewcomer();
    }

    /** Records that this peer has caught up with the shared data. */
    public void caughtUp() {
        snapshots.caughtUp();
    }

    /** Admits only the members that a filter selects, which may respond later on the loop; before {@link #start}. */
    public void admit(BiConsumer<List<NetworkMember>, Consumer<Set<NetworkMember>>> filter) {
        verifier.screening()
                .use((members, done) -> filter.accept(members, matching -> {
                    if (running) {
                        done.accept(matching);
                    }
                }));
    }

    /** The anchors of a channel that was left may be forgotten like anybody else. */
    public void removeAnchors(ChannelId channel) {
        connector.removeAnchors(channel);
    }

    /** Declares a living peer dead at once; any newer alive message of it brings it back. */
    public void suspect(PkiId pkiId) {
        if (running) {
            failures.suspect(pkiId);
        }
    }

    /**
     * Forgets a peer whose identity was removed, or whose endpoint another peer has taken. The code that removes an identity also closes
     * the link.
     */
    public void purge(PkiId pkiId, String why) {
        Optional<NetworkMember> member = table.find(pkiId).map(KnownPeer::member);
        failures.forget(pkiId, why);
        member.ifPresent(connector::purged);
    }

    /**
     * Sets what other peers see as our metadata, and announces it.
     *
     * @throws IllegalArgumentException if it is larger than 32 KiB
     */
    public void updateMetadata(ByteString metadata) {
        own.describe(metadata);
        if (!delayedChange.isSet()) {
            announceChange();
        }
    }

    private void announceChange() {
        if (!running || table.alive().isEmpty()) {
            return;
        }
        if (changes.allows(own.pkiId())) {
            announce();
        } else {
            delayedChange.set(Duration.ofSeconds(1), this::announceChange);
        }
    }

    /** Sets the one listener that learns why a live peer goes. It is called before the membership changes. */
    public void onDeparture(BiConsumer<NetworkMember, String> listener) {
        failures.onDeparture(listener);
    }

    /** Whether a peer that has gone is still dialled, because it is not forgotten yet or is a bootstrap or anchor peer. */
    public boolean redials(NetworkMember gone) {
        return table.find(gone.pkiId()).isPresent() || connector.isLandmark(gone);
    }

    /**
     * Whether a peer that has gone is a bootstrap or anchor peer, or was seen to go and has not been forgotten since. Other peers' lists
     * do not count, because a Go peer may list a retired peer for ever.
     */
    public boolean misses(NetworkMember gone) {
        return endingOf(gone.pkiId()) != KnownPeer.Ending.UNSEEN || connector.isLandmark(gone);
    }

    /** Whether a peer has gone because it shares no channel with this peer any more. */
    public boolean hasParted(PkiId peer) {
        return endingOf(peer) == KnownPeer.Ending.PARTED;
    }

    private KnownPeer.Ending endingOf(PkiId peer) {
        return table.find(peer).map(KnownPeer::ending).orElse(KnownPeer.Ending.UNSEEN);
    }

    /** Notes that a call could not connect to an address. If a live peer has it, its route is reported until it works. */
    public void needRoute(String address) {
        alive().stream()
                .filter(member -> running && member.preferredEndpoint().equals(address))
                .forEach(member -> routes.need(member.pkiId()));
    }

    /** Checks the bootstrap peers, the routes to other peers and the clock. It should be called about once a second. */
    public List<HealthFinding> check() {
        return running
                ? Stream.of(connector.finding(), routes.look(), clocks.finding())
                        .flatMap(Optional::stream)
                        .toList()
                : List.of();
    }

    public void addListener(MembershipListener listener) {
        listeners.add(listener);
    }

    /** Nothing happens if it is not there. */
    public void removeListener(MembershipListener listener) {
        listeners.remove(listener);
    }

    /** The last alive message of everybody who is alive, ourselves included, as it may be shown to our own organisation. */
    public List<SignedGossipMessage> aliveMessages() {
        List<SignedGossipMessage> messages = new ArrayList<>();
        for (NetworkMember member : alive()) {
            table.find(member.pkiId())
                    .ifPresent(peer -> messages.add(peer.last().message()));
        }
        own.currentSigned().ifPresent(messages::add);
        return messages;
    }

    @Override
    public NetworkMember self() {
        return own.member();
    }

    @Override
    public List<NetworkMember> alive() {
        return table.alive();
    }

    /** Those known and silent, in the order of their PKI-IDs. */
    @Override
    public List<NetworkMember> dead() {
        return table.dead();
    }

    @Override
    public Optional<NetworkMember> lookup(PkiId pkiId) {
        return pkiId.equals(own.pkiId())
                ? Optional.of(self())
                : table.find(pkiId).map(KnownPeer::member);
    }

    /** Whether a living peer has left probes unanswered, and has some seconds to show that it lives. */
    public boolean isSuspected(PkiId pkiId) {
        return swim.isSuspected(pkiId);
    }

    @Override
    public OptionalLong progressAt(PkiId pkiId) {
        return swim.progressAt(pkiId);
    }

    @Override
    public Optional<Duration> roundTripTo(PkiId pkiId) {
        return swim.roundTripTo(pkiId);
    }

    /** Whether the failure of a peer is noticed by probes: within seconds, and its leave at once. */
    public boolean isProbed(NetworkMember peer) {
        return config.probes() && peer.isExtended();
    }

    /** Whether we notice the failure of others within seconds, and not by their silence alone. */
    public boolean noticesFailures() {
        return config.probes();
    }

    /** Tries a peer's gRPC Ping, which plain Fabric peers answer too; told false if that fails. */
    public void ping(NetworkMember peer, Consumer<Boolean> answered) {
        ports.comm().probe(peer.remotePeer(), verdict -> answered.accept(verdict.isAccepted()));
    }

    @Override
    public long incarnationOf(PkiId pkiId) {
        return pkiId.equals(own.pkiId())
                ? own.time().incarnation()
                : table.lastOf(pkiId).map(last -> last.time().incarnation()).orElse(0L);
    }

    @Override
    public boolean isDisplaced() {
        return twins.isDisplaced();
    }

    @Override
    public boolean hasStrangers() {
        return verifier.hasStrangers();
    }

    @Override
    public List<NetworkMember> extended() {
        return table.extended();
    }

    @Override
    public List<NetworkMember> plain() {
        return table.plain();
    }

    @Override
    public List<PkiId> neighbours() {
        return swim.neighbours();
    }

    @Override
    public boolean isAlive(PkiId pkiId) {
        return pkiId.equals(own.pkiId()) || table.isAlive(pkiId);
    }

    /** Routes the findings of the probes, as {@link #handle} routes the messages of the links. */
    private final class Findings implements LivenessListener {
        @Override
        public void alive(SignedGossipMessage message, ReceivedMessage source) {
            intake.receive(message, source);
        }

        @Override
        public void suspected(PkiId peer) {
            requests.askIfReplaced(List.of(peer));
            redial.search(peer);
            routes.doubt(peer);
        }

        @Override
        public void failed(PkiId peer, String why) {
            failures.failed(peer, why);
        }

        @Override
        public void departed(PkiId peer, Timestamp time) {
            failures.departed(peer, time);
        }
    }
}
