package dev.grapevine.discovery;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_DISCOVERY_MEMBERS;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.Printable;
import dev.grapevine.base.Shares;
import dev.grapevine.discovery.KnownPeer.Presence;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Timestamp;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one table of peers: Fabric's seven maps and its alive store in one, so that a peer cannot be in none or two of them.
 * Every change of a peer's presence happens here.
 *
 * <p>The table has 20,000 slots, as has the table of identities. An alive message or an identity takes one slot for
 * every 2 KiB or part of it.
 */
final class MembershipTable {
    private static final int MAX_UNWANTED = 10_000;

    /** The places for alive messages, including those of forgotten peers. The organisations share them, and a message that finds no room is ignored. */
    static final int CAPACITY = 20_000;

    private static final Logger LOG = LoggerFactory.getLogger(MembershipTable.class);

    private final NodePorts ports;
    private final MembershipListener listener;
    private final Meters.Gauge aliveGauge;
    private final Meters.Gauge deadGauge;
    private final Shares<MspId> shares = new Shares<>(CAPACITY);
    private final Map<PkiId, KnownPeer> peers = new HashMap<>();
    private final boolean probes;
    private final LivingMembers living;
    private int dead;
    /** The peers that the application has refused lately. */
    private final Set<PkiId> unwanted = Collections.newSetFromMap(BoundedMap.ofLastPut(MAX_UNWANTED));

    private long version;
    private Runnable onChange = () -> {};

    /** @param probes whether those who share our extensions are judged by probes, so that their heartbeats are no news */
    MembershipTable(NodePorts ports, MembershipListener listener, boolean probes) {
        this.ports = ports;
        this.probes = probes;
        this.living = new LivingMembers(member -> probes && member.isExtended());
        this.listener = listener;
        this.aliveGauge = GOSSIP_DISCOVERY_MEMBERS.in(ports.meters(), "alive");
        this.deadGauge = GOSSIP_DISCOVERY_MEMBERS.in(ports.meters(), "dead");
    }

    /** A peer that is alive or dead. */
    Optional<KnownPeer> find(PkiId pkiId) {
        return Optional.ofNullable(peers.get(pkiId)).filter(peer -> !peer.isForgotten());
    }

    /** Returns the last alive message of a peer, even of a forgotten one. */
    Optional<Alive> lastOf(PkiId pkiId) {
        return Optional.ofNullable(peers.get(pkiId)).map(KnownPeer::last);
    }

    boolean isAlive(PkiId pkiId) {
        return find(pkiId).filter(KnownPeer::isAlive).isPresent();
    }

    /** The living, in the order of their PKI-IDs; the same list as long as nobody comes, goes or changes. */
    List<NetworkMember> alive() {
        return living.all();
    }

    /** The living who share our extensions and are judged by probes. */
    List<NetworkMember> extended() {
        return living.extended();
    }

    /** The living members that wait for heartbeats and the other messages of Fabric's protocol. */
    List<NetworkMember> plain() {
        return living.plain();
    }

    private Timestamp time(Alive message) {
        return probes ? message.time() : message.sent();
    }

    /** Changes with every alive message that is taken, and with every member that comes or goes. */
    long version() {
        return version;
    }

    boolean hasDead() {
        return dead > 0;
    }

    /** The dead, in the order of their PKI-IDs. */
    List<NetworkMember> dead() {
        return with(Presence.DEAD).map(KnownPeer::member).toList();
    }

    /** In the order of their PKI-IDs. */
    Stream<KnownPeer> with(Presence presence) {
        return presence == Presence.ALIVE
                ? alive().stream().map(member -> known(member.pkiId()))
                : peers.values().stream()
                        .filter(peer -> peer.presence() == presence)
                        .sorted(Comparator.comparing(KnownPeer::pkiId));
    }

    private KnownPeer known(PkiId pkiId) {
        return Objects.requireNonNull(peers.get(pkiId));
    }

    /** Whether a message would change the table, should it prove genuine. */
    boolean isNews(Alive message) {
        KnownPeer peer = peers.get(message.pkiId());
        return peer == null
                ? peers.size() < CAPACITY && hasRoom(ports.organisationOf(message.pkiId()), message.places())
                : peer.isNews(time(message), ports.scheduler().wallNanos())
                        && hasRoom(
                                peer.organisation(),
                                message.places() - peer.last().places());
    }

    /** A peer whose identity is not known yet is judged again when it is. */
    private boolean hasRoom(Optional<MspId> organisation, int more) {
        return more <= 0 || organisation.isEmpty() || shares.hasRoomFor(organisation.get(), more);
    }

    /** Whether a message from somebody's list of the dead would be learned: only if we do not know the peer at all. */
    boolean isNewsOfDead(Alive message) {
        return find(message.pkiId()).isEmpty() && isNews(message);
    }

    /** Takes a verified message that is news: the peer is alive, whatever its state was. */
    void learnAlive(Alive message) {
        boolean wasAlive = isAlive(message.pkiId());
        Optional<NetworkMember> before = find(message.pkiId()).map(KnownPeer::member);
        unwanted.remove(message.pkiId());
        boolean restarted = wasAlive
                && find(message.pkiId())
                        .filter(peer -> peer.last().time().incarnation()
                                != message.time().incarnation())
                        .isPresent();
        NetworkMember now = take(message, "", Presence.ALIVE).member();
        if (!wasAlive) {
            listener.joined(now);
        } else if (!before.equals(Optional.of(now))) {
            living.put(now);
            changed();
            listener.updated(now);
        }
        if (restarted) {
            listener.restarted(now);
        }
    }

    /** Takes a genuine message of a peer that is said to be dead. */
    void learnDead(Alive message, String internalEndpoint) {
        take(message, internalEndpoint, Presence.DEAD);
    }

    private KnownPeer take(Alive message, String internalEndpoint, Presence presence) {
        long wall = ports.scheduler().wallNanos();
        long now = ports.scheduler().nanoTime();
        version++;
        KnownPeer peer = peers.get(message.pkiId());
        if (peer == null) {
            Optional<MspId> organisation = ports.organisationOf(message.pkiId());
            organisation.ifPresent(of -> shares.enter(of, message.places()));
            peer = new KnownPeer(message, organisation, time(message), internalEndpoint, presence, wall, now);
            peers.put(message.pkiId(), peer);
            moved(peer, Presence.FORGOTTEN);
        } else {
            Presence before = peer.presence();
            int more = message.places() - peer.last().places();
            peer.organisation().ifPresent(of -> shares.enter(of, more));
            peer.take(message, time(message), presence, wall, now);
            moved(peer, before);
        }
        return peer;
    }

    /** Notes that the application does not want a peer, until an alive message of that peer is taken. */
    void markUnwanted(PkiId pkiId) {
        unwanted.add(pkiId);
    }

    boolean isUnwanted(PkiId pkiId) {
        return unwanted.contains(pkiId);
    }

    /** A living peer dies. Does nothing to any other. */
    void bury(PkiId pkiId, boolean failed) {
        find(pkiId)
                .filter(KnownPeer::isAlive)
                .ifPresent(peer -> end(peer, Presence.DEAD, failed ? listener::failed : listener::left));
    }

    /** Takes the late leave message of a peer that was declared failed. */
    void leftAfterAll(PkiId pkiId) {
        find(pkiId).filter(KnownPeer::hasFailed).ifPresent(peer -> {
            peer.ended(KnownPeer.Ending.LEFT);
            listener.leftAfterAll(peer.member());
        });
    }

    /** A peer leaves every view at once; its old messages stay refused. */
    void forget(PkiId pkiId) {
        find(pkiId).ifPresent(peer -> end(peer, Presence.FORGOTTEN, listener::left));
    }

    private void end(KnownPeer peer, Presence next, Consumer<NetworkMember> event) {
        Presence before = peer.presence();
        peer.become(next);
        moved(peer, before);
        if (before == Presence.ALIVE) {
            event.accept(peer.member());
        }
    }

    /**
     * Forgets the dead without news for {@code memory}, and after twice that even their timestamps. Fabric keeps those
     * learned from membership responses for ever; here they go the same way.
     *
     * @param kept the dead that are never forgotten, for after a long partition they are the only way back
     * @param lost told of each forgotten peer that has not left in good order
     */
    void sweep(Duration memory, Predicate<NetworkMember> kept, Consumer<NetworkMember> lost) {
        if (peers.size() == living.size()) {
            return;
        }
        long now = ports.scheduler().nanoTime();
        with(Presence.DEAD)
                .filter(peer -> peer.silence(now) > memory.toNanos())
                .toList()
                .forEach(peer -> expire(peer, kept.test(peer.member()), lost));
        List<KnownPeer> gone = peers.values().stream()
                .filter(peer -> peer.isForgotten() && peer.silence(now) > 2 * memory.toNanos())
                .toList();
        for (KnownPeer peer : gone) {
            peers.remove(peer.pkiId());
            peer.organisation().ifPresent(of -> shares.leave(of, peer.last().places()));
        }
    }

    /** Both log lines are in Fabric's words. */
    private void expire(KnownPeer peer, boolean kept, Consumer<NetworkMember> lost) {
        NetworkMember member = peer.member();
        if (!kept) {
            LOG.info(
                    "Removing member: Endpoint: {}, InternalEndpoint: {}, PKIID: {}",
                    Printable.of(member.endpoint()),
                    Printable.of(member.internalEndpoint()),
                    peer.pkiId());
            end(peer, Presence.FORGOTTEN, listener::left);
            if (!peer.ending().isOrderly()) {
                lost.accept(member);
            }
        } else if (peer.spare()) {
            LOG.info(
                    "Do not remove bootstrap or anchor peer endpoint {} from membership; it is offline and is still redialled",
                    Printable.of(member.preferredEndpoint()));
        }
    }

    private void moved(KnownPeer peer, Presence from) {
        Presence to = peer.presence();
        if (from == to) {
            return;
        }
        dead += (to == Presence.DEAD ? 1 : 0) - (from == Presence.DEAD ? 1 : 0);
        if (to == Presence.ALIVE) {
            living.put(peer.member());
        } else {
            living.remove(peer.pkiId());
        }
        changed();
    }

    private void changed() {
        version++;
        aliveGauge.set(living.size());
        deadGauge.set(dead);
        ports.scheduler().attempt(onChange);
    }

    /** Sets the listener for members that come, go or move. */
    void onChange(Runnable listener) {
        onChange = listener;
    }
}
