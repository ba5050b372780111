package dev.grapevine.discovery;

import dev.grapevine.base.time.Pending;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.discovery.KnownPeer.Presence;
import dev.grapevine.discovery.liveness.Swim;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RateLimit;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.MembershipDigest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.MembershipRequest;
import org.hyperledger.fabric.protos.gossip.MembershipResponse;

/**
 * Answers membership requests: who is alive and who is dead, as far as the one who asks may know.
 *
 * <p>A Go peer gets the complete membership the first time, and 32 random live peers afterwards. If over two thirds of
 * all peers are Go peers, it always gets the complete membership.
 *
 * <p>A new Grapevine peer learns of at most 128 random live peers from its bootstrap peer, and asks one of those 128
 * for the rest. Otherwise the bootstrap peer would have to send the whole member list to every new peer.
 *
 * @param probes whether we judge peers by probes that share our extensions
 */
record MembershipResponder(
        boolean probes,
        NodePorts ports,
        RateLimit requests,
        OwnAlive own,
        MembershipTable table,
        AliveIntake intake,
        AliveVerifier verifier,
        AliveSpread spread,
        MembershipDigests digests,
        Swim swim) {
    /** Peers in a response at most, the living before the dead. */
    static final int MAX_ITEMS = 10_000;

    /**
     * Most members in a response to a peer that shares our extensions. That peer asks one of these members for the rest; otherwise a
     * bootstrap peer would have to tell every newcomer of every member.
     */
    static final int MAX_INTRODUCED = 128;

    /**
     * Most members in a response to a plain peer that we know already, unless most peers are plain. Such a peer asks three members every
     * four seconds and hears all heartbeats besides, so it soon learns of a member that it has missed.
     */
    private static final int MAX_REPEATED = 32;

    /** Most that the peers in a response take, in bytes: a third of the largest message Fabric accepts. */
    private static final long MAX_BYTES = 32L * 1024 * 1024;

    void receive(ReceivedMessage received) {
        PkiId sender = received.sender().pkiId();
        if (!requests.allows(sender)) {
            ports.drop("too-many-requests");
            return;
        }
        Verdict<Alive> requester = requester(received.message().message().getMemReq(), sender);
        if (!requester.isAccepted()) {
            ports.reject(sender, requester.rejection());
            return;
        }
        answerIfGenuine(requester.value(), received);
    }

    private Verdict<Alive> requester(MembershipRequest request, PkiId sender) {
        try {
            return Alive.read(ports.messages().of(request.getSelfInformation()))
                    .then(alive -> alive.pkiId().equals(sender)
                            ? Verdict.accepted(alive)
                            : Verdict.rejected(
                                    "spoofed-request",
                                    "the request contains the alive message of another peer, " + alive.pkiId()));
        } catch (MalformedMessageException e) {
            return Verdict.rejected("malformed-request", String.valueOf(e.getMessage()));
        }
    }

    /** Old self-information is not worth a signature check: the handshake has proven who asks, and nothing is learned. */
    private void answerIfGenuine(Alive requester, ReceivedMessage received) {
        boolean isStranger = table.find(requester.pkiId()).isEmpty();
        if (!intake.isNews(requester)) {
            answer(requester, received, isStranger);
            return;
        }
        verifier.verify(
                List.of(requester),
                received,
                genuine -> genuine.forEach(alive -> {
                    admit(alive);
                    answer(alive, received, isStranger);
                }));
    }

    /** A new or restarted peer introduces itself to one peer only, so that peer tells the other members at once. */
    private void admit(Alive requester) {
        boolean wasAlive = table.find(requester.pkiId())
                .filter(KnownPeer::isAlive)
                .filter(peer ->
                        peer.last().time().incarnation() == requester.time().incarnation())
                .isPresent();
        if (intake.admit(requester) && !wasAlive) {
            spread.newcomer(requester);
        }
    }

    private void answer(Alive requester, ReceivedMessage received, boolean isStranger) {
        Optional<MspId> organisation = ports.organisationOf(requester.pkiId());
        boolean reachable = !requester.endpoint().isEmpty();
        if (organisation.isEmpty() || !ports.disclosure().mayLearn(organisation.get(), reachable, own.member())) {
            ports.comm().close(requester.pkiId(), "this peer may not be disclosed to it");
            return;
        }
        if (probes && requester.revision() > 0) {
            toExtended(isStranger)
                    .then(ours -> respond(received, response(organisation.get(), reachable, ours, MAX_INTRODUCED)));
        } else {
            int most = isStranger || ports.neighbourhood().isMostlyPlain() ? MAX_ITEMS : MAX_REPEATED;
            own.current().then(ours -> respond(received, response(organisation.get(), reachable, ours, most)));
        }
    }

    /** Among peers that probe, a peer that knows us asks again only because it has given us up, and so needs a newer alive message. */
    private Pending<SignedGossipMessage> toExtended(boolean isStranger) {
        return isStranger ? own.latest() : own.recent();
    }

    private static void respond(ReceivedMessage received, MembershipResponse response) {
        received.respond(SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setNonce(received.message().message().getNonce())
                .setTag(GossipMessage.Tag.EMPTY)
                .setMemRes(response)
                .build()));
    }

    /** Answers a digest with what its sender lacks or holds otherwise. */
    void receive(MembershipDigest digest, ReceivedMessage received) {
        if (!requests.allows(received.sender().pkiId())) {
            ports.drop("too-many-requests");
            return;
        }
        PkiId sender = received.sender().pkiId();
        MembershipDigests.Answer answer = digests.answer(digest, sender);
        if (answer.living().getAliveCount() > 0) {
            respond(received, answer.living());
        }
        answer.dead().forEach(dead -> swim.tellOfDeath(sender, dead));
    }

    private MembershipResponse response(MspId organisation, boolean reachable, SignedGossipMessage ours, int most) {
        MembershipResponse.Builder response = MembershipResponse.newBuilder();
        Room room = new Room(most);
        some(disclosed(Presence.ALIVE, organisation, reachable), most - 1)
                .map(alive -> envelope(alive, organisation))
                .takeWhile(room::takes)
                .forEach(response::addAlive);
        response.addAlive(ports.disclosure().forOrganisation(ours, organisation).envelope());
        withoutReplaced(disclosed(Presence.DEAD, organisation, reachable))
                .map(dead -> envelope(dead, organisation))
                .takeWhile(room::takes)
                .forEach(response::addDead);
        return response.build();
    }

    /**
     * Leaves out the dead whose endpoint a live peer has, as after the renewal of a certificate. A Go peer would dial them, and replace its link
     * to that live peer each time.
     */
    private Stream<KnownPeer> withoutReplaced(List<KnownPeer> dead) {
        if (dead.isEmpty()) {
            return Stream.empty();
        }
        Set<String> taken = Stream.concat(Stream.of(own.member()), table.alive().stream())
                .flatMap(MembershipResponder::endpoints)
                .collect(Collectors.toSet());
        return dead.stream().filter(peer -> endpoints(peer.member()).noneMatch(taken::contains));
    }

    private static Stream<String> endpoints(NetworkMember member) {
        return Stream.of(member.endpoint(), member.internalEndpoint()).filter(endpoint -> !endpoint.isEmpty());
    }

    private List<KnownPeer> disclosed(Presence presence, MspId organisation, boolean reachable) {
        return table.with(presence)
                .filter(peer -> ports.disclosure().mayLearn(organisation, reachable, peer.member()))
                .toList();
    }

    private Stream<KnownPeer> some(List<KnownPeer> peers, int most) {
        return peers.size() <= most
                ? peers.stream()
                : PeerSelection.pick(peers, most, ports.scheduler().random()).stream();
    }

    private Envelope envelope(KnownPeer peer, MspId organisation) {
        return ports.disclosure()
                .forOrganisation(peer.last().message(), organisation)
                .envelope();
    }

    /** The room that is left in a response; one place is kept for ourselves. */
    private static final class Room {
        private int items;
        private long bytes = MAX_BYTES;

        Room(int most) {
            this.items = most - 1;
        }

        boolean takes(Envelope alive) {
            items -= 1;
            bytes -= alive.getSerializedSize();
            return items >= 0 && bytes >= 0;
        }
    }
}
