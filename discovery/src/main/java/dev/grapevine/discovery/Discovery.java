package dev.grapevine.discovery;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.PeriodicTasks;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.discovery.liveness.LivenessListener;
import dev.grapevine.discovery.liveness.Swim;
import dev.grapevine.discovery.store.IncarnationStore;
import dev.grapevine.discovery.store.MembershipSnapshotStore;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RateLimit;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Timestamp;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.health.HealthFinding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fabric's discovery: finds the other peers, tells them that we are alive, and notices who no longer is. On the loop only;
 * nothing is sent before {@link #start}. {@link KnownMembers} answers questions about the peers, and {@link Dialling} reaches absent ones.
 */
public final class Discovery {
    /** How often the identities of the living are marked as used; some times in the hour after which they would go. */
    private static final Duration IDENTITY_USE = Duration.ofMinutes(15);

    /** Every peer verifies each announcement of new metadata, so after a burst of this size they are a second apart. */
    private static final int CHANGES_AT_ONCE = 10;

    private final DiscoveryConfig config;
    private final KnownMembers members;
    private final Dialling dialling;
    private final NodePorts ports;
    private final OwnAlive own;
    private final Swim swim;
    private final Neighbourhood neighbourhood;
    private final Heartbeats heartbeats;
    private final FailureWatch failures;
    private final MembershipDigests digests;
    private final AliveIntake intake;
    private final MembershipResponder answerer;
    private final ResponseReader reader;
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
        this.members = new KnownMembers(config, node, incarnations, new Findings(), this::announce, this::sync);
        this.ports = members.ports;
        this.own = members.own;
        this.swim = members.swim;
        MembershipTable table = members.table;
        AliveVerifier verifier = members.verifier;
        this.periodic = new PeriodicTasks(ports.scheduler());
        this.neighbourhood = ports.neighbourhood();
        this.heartbeats = new Heartbeats(ports, push, own, table, neighbourhood);
        AliveSpread spread = new AliveSpread(config.probes(), push, swim);
        this.failures = new FailureWatch(config, ports, table, swim);
        this.digests = new MembershipDigests(ports, neighbourhood, own, table);
        this.intake = new AliveIntake(ports, own, members.twins, table, failures, verifier, spread);
        // Of one peer ten at once after a pause, then one a second: an answer is large, a request is not.
        RateLimit limit = new RateLimit(ports.scheduler(), 1, 10, 10_000);
        this.answerer = new MembershipResponder(
                config.probes(), ports, limit, own, table, intake, verifier, spread, digests, swim);
        this.dialling = new Dialling(config, members, store);
        this.reader = new ResponseReader(ports, table, intake, verifier, dialling.reconnector, spread, digests);
        this.changes = new RateLimit(ports.scheduler(), 1, CHANGES_AT_ONCE, 1);
        this.delayedChange = new Alarm(ports.scheduler());
    }

    /** The parts of the node, this membership among them. */
    public NodePorts ports() {
        return ports;
    }

    public KnownMembers membership() {
        return members;
    }

    public Dialling dialling() {
        return dialling;
    }

    /** Loads the remembered peers, tries to reach them and the bootstrap peers, and begins to beat. */
    public void start() {
        running = true;
        own.start();
        ports.comm().onRefused(failures::refused);
        ports.comm().onBroken(this::linkBroke);
        ports.comm().onReceiving(swim::receiving);
        ports.comm().onSilent(members.routes::missedAcknowledgement);
        ports.comm().onParted(failures::parted);
        ports.comm().onPresumedDead(peer -> {
            members.routes.doubt(peer);
            failures.unreachable(peer);
        });
        ports.comm().onIdentitySwitch(this::replace);
        if (config.get(ExtensionKeys.EXTENSIONS)) {
            swim.start(config.probes());
        }
        periodic.every(config.get(MembershipKeys.ALIVE_TIME_INTERVAL), this::heartbeat);
        periodic.every(config.get(GossipKeys.PULL_INTERVAL), this::sync);
        periodic.every(IDENTITY_USE, this::useIdentities);
        periodic.every(config.expirationCheckInterval(), failures::check);
        dialling.start(periodic);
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
            members.twins.stop();
            periodic.stop();
            delayedChange.cancel();
            dialling.stop();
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
                dialling.connector().answered(received.message().message().getNonce());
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
        if (!config.get(ExtensionKeys.EXTENSIONS)) {
            ports.reject(received.sender(), "unexpected-extension", "this peer has the protocol extensions disabled");
        } else if (extension.hasMembershipDigest()) {
            answerer.receive(extension.getMembershipDigest(), received);
        } else {
            if (extension.hasProbeAnswer()) {
                members.routes.responded(received.sender());
            }
            members.clocks.receive(extension, received.sender().pkiId());
            swim.receive(extension, received);
        }
    }

    private void replace(PkiId pkiId) {
        String why = "another identity responds at its address";
        failures.replaced(pkiId, why);
        purge(pkiId, why);
    }

    private void linkBroke(PkiId pkiId) {
        members.routes.doubt(pkiId);
        failures.linkBroke(pkiId);
        members.lookup(pkiId)
                .filter(member -> running && members.isAlive(pkiId))
                .ifPresent(members.listeners::linkBroke);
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
        if (!members.extended().isEmpty() && own.takeNews()) {
            own.next().then(alive -> swim.announce(own.pkiId(), alive));
        }
        heartbeats.beat();
    }

    /** Asks for what we do not know of the membership: plain peers for all they know, and a neighbour for what differs. */
    void sync() {
        members.requests.ask(neighbourhood.plainPartners(any -> true, config.get(GossipKeys.PULL_PEER_NUM)));
        members.requests.askIfReplaced(swim.neighbours());
        digests.ask();
    }

    /** Identities whose alive messages need no checking, because there are none, are in use all the same. */
    private void useIdentities() {
        members.alive()
                .forEach(member ->
                        ports.identities().get(member.pkiId(), ports.scheduler().wallTime()));
    }

    /** Admits only the members that a filter selects, which may respond later on the loop; before {@link #start}. */
    public void admit(BiConsumer<List<NetworkMember>, Consumer<Set<NetworkMember>>> filter) {
        members.verifier
                .screening()
                .use((candidates, done) -> filter.accept(candidates, matching -> {
                    if (running) {
                        done.accept(matching);
                    }
                }));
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
        Optional<NetworkMember> member = members.table.find(pkiId).map(KnownPeer::member);
        failures.forget(pkiId, why);
        member.ifPresent(dialling.connector()::purged);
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
        if (!running || members.alive().isEmpty()) {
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

    /** Notes that a call could not connect to an address. If a live peer has it, its route is reported until it works. */
    public void needRoute(String address) {
        members.alive().stream()
                .filter(member -> running && member.preferredEndpoint().equals(address))
                .forEach(member -> members.routes.need(member.pkiId()));
    }

    /** Checks the bootstrap peers, the routes to other peers and the clock. It should be called about once a second. */
    public List<HealthFinding> check() {
        return running
                ? Stream.of(dialling.connector().finding(), members.routes.look(), members.clocks.finding())
                        .flatMap(Optional::stream)
                        .toList()
                : List.of();
    }

    /** Tries a peer's gRPC Ping, which plain Fabric peers answer too; told false if that fails. */
    public void ping(NetworkMember peer, Consumer<Boolean> answered) {
        ports.comm().probe(peer.remotePeer(), verdict -> answered.accept(verdict.isAccepted()));
    }

    /** Routes the findings of the probes, as {@link #handle} routes the messages of the links. */
    private final class Findings implements LivenessListener {
        @Override
        public void alive(SignedGossipMessage message, ReceivedMessage source) {
            intake.receive(message, source);
        }

        @Override
        public void suspected(PkiId peer) {
            members.requests.askIfReplaced(List.of(peer));
            dialling.redial.search(peer);
            members.routes.doubt(peer);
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
