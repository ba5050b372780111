package dev.grapevine.channel;

import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.discovery.Neighbourhood;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossip.CountedHold;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RateLimit;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.extension.StateInfoDigest;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.StateInfoPullRequest;
import org.hyperledger.fabric.protos.gossip.StateInfoSnapshot;

/** The pull of state info: requests to a few random members, snapshots for those who ask, each element judged by itself. */
final class StateInfoExchange {
    /** Elements of one snapshot that are looked at, and sent. */
    private static final int MAX_ITEMS = 10_000;

    private final NodePorts ports;
    private final GossipConfig config;
    private final ChannelId channel;
    private final ChannelView view;
    private final StateInfoCache cache;
    private final StateInfoIntake intake;
    private final StateInfoSpread spread;
    private final RateLimit requests;
    private final StateInfoDigests digests;
    private final Neighbourhood neighbourhood;

    StateInfoExchange(
            NodePorts ports,
            GossipConfig config,
            ChannelId channel,
            ChannelView view,
            StateInfoCache cache,
            StateInfoIntake intake,
            StateInfoSpread spread) {
        this.ports = ports;
        this.config = config;
        this.channel = channel;
        this.view = view;
        this.cache = cache;
        this.intake = intake;
        this.spread = spread;
        this.neighbourhood = ports.neighbourhood();
        this.digests = new StateInfoDigests(ports, channel, view, cache);
        this.requests = RateLimit.ofSnapshots(ports.scheduler());
    }

    /** Takes the state info of a peer, well-formed or not. */
    void take(ReceivedMessage received) {
        SignedGossipMessage message = received.message();
        String fault = MessageForm.faultOfStateInfo(message);
        if (fault != null) {
            ports.reject(received.sender(), "malformed-state-info", fault);
        } else if (received.sender().revision() == 0 && spread.isHeightOfExtended(message)) {
            ports.drop("height-by-way-of-a-plain-peer");
        } else {
            take(message, received, spread.isForAll(message), received.hold());
        }
    }

    private void take(SignedGossipMessage message, ReceivedMessage source, boolean passedOn, Runnable release) {
        intake.take(message, source.sender(), added -> {
            if (added && passedOn) {
                spread.passOn(message, source.sender().pkiId());
            }
            release.run();
        });
    }

    /** Asks for what we lack, as is done periodically: plain peers for all they know, and a neighbour for what differs. */
    void request() {
        request(neighbourhood.plainPartners(
                member -> view.isOfChannel(member.pkiId()), config.get(GossipKeys.PULL_PEER_NUM)));
        digests.ask();
    }

    private void request(List<NetworkMember> chosen) {
        if (!chosen.isEmpty()) {
            GossipMessage request = GossipMessage.newBuilder()
                    .setTag(GossipMessage.Tag.CHAN_OR_ORG)
                    .setStateInfoPullReq(StateInfoPullRequest.newBuilder()
                            .setChannelMAC(channel.mac(ports.self().pkiId())))
                    .build();
            ports.comm()
                    .send(
                            SignedGossipMessage.unsigned(request),
                            chosen.stream().map(NetworkMember::remotePeer).toList());
        }
    }

    void askHeightOf(PkiId peer) {
        digests.askHeightOf(peer);
    }

    boolean refreshHeights(long ownHeight) {
        return digests.refreshHeights(ownHeight);
    }

    /** Answers a request: everything for our own organisation; for others without our peers that have no external endpoint. */
    void answer(ReceivedMessage request) {
        if (allows(request)) {
            MspId organisation = request.sender().mspId();
            boolean ownOrganisation = organisation.equals(ports.self().mspId());
            respond(
                    request,
                    cache.all().stream()
                            .filter(element -> ownOrganisation || isPublic(StateInfoCache.subject(element)))
                            .sorted(Comparator.comparing(
                                    element -> acquaintance(StateInfoCache.subject(element), organisation))));
        }
    }

    /**
     * How likely a requester is to have a peer's identity, the likeliest first. A Go peer stops reading a snapshot at the first peer whose
     * identity it lacks. It may lack a dead peer's identity for good, because we can pass on only the identities that we have pulled.
     */
    private enum Acquaintance {
        RESPONDER,
        ALIVE_IN_EITHER_ORGANISATION,
        ALIVE_ELSEWHERE,
        DEAD
    }

    private Acquaintance acquaintance(PkiId peer, MspId requester) {
        if (peer.equals(ports.self().pkiId())) {
            return Acquaintance.RESPONDER;
        }
        if (!ports.membership().isAlive(peer)) {
            return Acquaintance.DEAD;
        }
        return ports.isOwnOrganisation(peer) || ports.organisationOf(peer).equals(Optional.of(requester))
                ? Acquaintance.ALIVE_IN_EITHER_ORGANISATION
                : Acquaintance.ALIVE_ELSEWHERE;
    }

    /** Answers a digest with what its sender lacks, if anything. */
    void answer(StateInfoDigest digest, ReceivedMessage request) {
        if (allows(request)) {
            List<SignedGossipMessage> told = digests.answer(
                    digest, request.sender().pkiId(), request.sender().mspId());
            if (!told.isEmpty()) {
                respond(request, told.stream());
            }
        }
    }

    private boolean allows(ReceivedMessage request) {
        boolean allowed = requests.allows(request.sender().pkiId());
        if (!allowed) {
            ports.drop("too-many-state-info-requests");
        }
        return allowed;
    }

    private void respond(ReceivedMessage request, Stream<SignedGossipMessage> elements) {
        StateInfoSnapshot.Builder snapshot = StateInfoSnapshot.newBuilder();
        elements.limit(MAX_ITEMS).forEach(element -> snapshot.addElements(element.envelope()));
        request.respond(SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setChannel(channel.bytes())
                .setTag(GossipMessage.Tag.CHAN_OR_ORG)
                .setStateSnapshot(snapshot)
                .build()));
    }

    private boolean isPublic(PkiId peer) {
        return !ports.isOwnOrganisation(peer) || ports.hasExternalEndpoint(peer);
    }

    /**
     * Takes the elements of a snapshot, asked for or not. They are passed on where state info goes to neighbours only: the copy that
     * is pushed later is no news any more and would end its way here.
     */
    void takeSnapshot(ReceivedMessage received) {
        StateInfoSnapshot snapshot = received.message().message().getStateSnapshot();
        int count = Math.min(snapshot.getElementsCount(), MAX_ITEMS);
        CountedHold holds = CountedHold.on(received);
        for (Envelope element : snapshot.getElementsList().subList(0, count)) {
            try {
                takeElement(ports.messages().of(element), received, holds);
            } catch (MalformedMessageException e) {
                ports.reject(received.sender(), "malformed-snapshot-element", String.valueOf(e.getMessage()));
            }
        }
        holds.release();
    }

    private void takeElement(SignedGossipMessage element, ReceivedMessage received, CountedHold holds) {
        String fault = MessageForm.faultOfStateInfo(element);
        if (fault != null) {
            ports.reject(received.sender(), "malformed-snapshot-element", fault);
        } else if (ports.membership().lookup(StateInfoCache.subject(element)).isEmpty()) {
            ports.drop("state-info-of-unknown-member");
        } else {
            boolean passedOn = cache.isFresh(element)
                    && ports.isExtended(StateInfoCache.subject(element))
                    && spread.isForAll(element);
            holds.add();
            take(element, received, passedOn, holds::release);
        }
    }
}
