package dev.grapevine.discovery;

import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.discovery.liveness.ClockComparison;
import dev.grapevine.discovery.liveness.LivenessListener;
import dev.grapevine.discovery.liveness.LostRoutes;
import dev.grapevine.discovery.liveness.Swim;
import dev.grapevine.discovery.store.IncarnationStore;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** Holds what this node knows of itself and of the other peers, and answers questions about it. {@link Discovery} keeps it current. On the loop only. */
public final class KnownMembers implements Membership {
    final NodePorts ports;
    final ListenerList listeners;
    final OwnAlive own;
    final MembershipTable table;
    final ClockComparison clocks;
    final MembershipRequests requests;
    final LostRoutes routes;
    final Swim swim;
    final AliveVerifier verifier;
    final TwinWatch twins;
    private final DiscoveryConfig config;

    /**
     * @param announce spreads a new alive message of this node
     * @param sync asks other peers for their membership
     */
    KnownMembers(
            DiscoveryConfig config,
            Function<Membership, NodePorts> node,
            IncarnationStore incarnations,
            LivenessListener findings,
            Runnable announce,
            Runnable sync) {
        this.config = config;
        this.ports = node.apply(this);
        this.listeners = new ListenerList(ports.scheduler());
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
                findings);
        this.verifier = new AliveVerifier(ports, swim::isSuspected);
        this.twins = new TwinWatch(ports.scheduler(), own, announce, sync);
        listeners.add(new RingKeeper(config.get(ExtensionKeys.EXTENSIONS), swim));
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

    @Override
    public boolean isAlive(PkiId pkiId) {
        return pkiId.equals(own.pkiId()) || table.isAlive(pkiId);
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
    public OptionalLong progressAt(PkiId pkiId) {
        return swim.progressAt(pkiId);
    }

    @Override
    public Optional<Duration> roundTripTo(PkiId pkiId) {
        return swim.roundTripTo(pkiId);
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

    /** Whether alive messages are being verified, which may bring further members. */
    public boolean isLearning() {
        return verifier.isBusy();
    }

    /** Whether a living peer has left probes unanswered, and has some seconds to show that it lives. */
    public boolean isSuspected(PkiId pkiId) {
        return swim.isSuspected(pkiId);
    }

    /** Whether the failure of a peer is noticed by probes: within seconds, and its leave at once. */
    public boolean isProbed(NetworkMember peer) {
        return config.probes() && peer.isExtended();
    }

    /** Whether we notice the failure of others within seconds, and not by their silence alone. */
    public boolean noticesFailures() {
        return config.probes();
    }

    /** Whether a peer has gone because it shares no channel with this peer any more. */
    public boolean hasParted(PkiId peer) {
        return endingOf(peer) == KnownPeer.Ending.PARTED;
    }

    KnownPeer.Ending endingOf(PkiId peer) {
        return table.find(peer).map(KnownPeer::ending).orElse(KnownPeer.Ending.UNSEEN);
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

    public void addListener(MembershipListener listener) {
        listeners.add(listener);
    }

    /** Nothing happens if it is not there. */
    public void removeListener(MembershipListener listener) {
        listeners.remove(listener);
    }

    /**
     * Lets those on the ring who are alive and speak the extensions.
     *
     * @param extensions whether we speak them ourselves
     */
    private record RingKeeper(boolean extensions, Swim swim) implements MembershipListener {
        @Override
        public void joined(NetworkMember member) {
            if (extensions && member.revision() > 0) {
                swim.joined(member.pkiId());
            }
        }

        @Override
        public void left(NetworkMember member) {
            swim.left(member.pkiId());
        }

        @Override
        public void restarted(NetworkMember member) {
            swim.restarted(member.pkiId());
        }

        @Override
        public void updated(NetworkMember member) {
            if (member.revision() > 0) {
                joined(member);
            } else {
                left(member);
            }
        }
    }
}
