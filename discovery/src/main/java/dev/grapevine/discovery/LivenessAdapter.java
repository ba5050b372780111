package dev.grapevine.discovery;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Pending;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.discovery.liveness.ClockComparison;
import dev.grapevine.discovery.liveness.LivenessPorts;
import dev.grapevine.discovery.liveness.LostRoutes;
import dev.grapevine.discovery.liveness.Rumour;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.PayloadVerifier;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.SigningQueue;
import dev.grapevine.proto.Timestamp;
import dev.grapevine.proto.extension.Extension;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.GossipMessage.ContentCase;
import org.hyperledger.fabric.protos.gossip.MembershipResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives {@link dev.grapevine.discovery.liveness.Swim} its view of the membership table, the links and the identities. */
final class LivenessAdapter implements LivenessPorts {
    private final NodePorts ports;
    private final OwnAlive own;
    private final MembershipTable table;
    private final StatementVerifier verifier;
    private final SigningQueue signing;
    private final ClockComparison clocks;
    private final LostRoutes routes;

    LivenessAdapter(NodePorts ports, OwnAlive own, MembershipTable table, ClockComparison clocks, LostRoutes routes) {
        this.ports = ports;
        this.own = own;
        this.table = table;
        this.clocks = clocks;
        this.routes = routes;
        this.verifier = new StatementVerifier(ports);
        this.signing = new SigningQueue(ports.scheduler(), ports.self());
    }

    @Override
    public void echo(PkiId peer) {
        table.lastOf(peer).ifPresent(last -> {
            Envelope echo = ports.disclosure().forReceiver(last.message(), peer).envelope();
            MembershipResponse.Builder response = MembershipResponse.newBuilder();
            GossipMessage message = GossipMessage.newBuilder()
                    .setTag(GossipMessage.Tag.EMPTY)
                    .setMemRes(table.isAlive(peer) ? response.addAlive(echo) : response.addDead(echo))
                    .build();
            send(peer, SignedGossipMessage.unsigned(message));
        });
    }

    @Override
    public void send(PkiId peer, Extension message) {
        if (message.hasProbeRequest()) {
            routes.doubt(new PkiId(message.getProbeRequest().getTarget()));
        }
        send(peer, Extensions.message(clocks.stamp(message)));
    }

    private void send(PkiId peer, SignedGossipMessage message) {
        // A peer may know this node before this node knows it, and would declare this node dead if its probes had no
        // answer.
        String endpoint = table.find(peer)
                .map(known -> known.member().preferredEndpoint())
                .orElse("");
        if (!table.isUnwanted(peer) && (isLinked(peer) || !endpoint.isEmpty())) {
            ports.comm().send(message, new RemotePeer(endpoint, peer));
        }
    }

    @Override
    public boolean isLinked(PkiId peer) {
        return ports.comm().connection(peer).isPresent();
    }

    @Override
    public void ping(PkiId peer, Consumer<Boolean> answered) {
        table.find(peer)
                .ifPresentOrElse(
                        known -> ports.comm()
                                .ping(known.member().remotePeer(), verdict -> answered.accept(verdict.isAccepted())),
                        () -> answered.accept(false));
    }

    @Override
    public Optional<Timestamp> lastHeard(PkiId peer) {
        return peer.equals(own.pkiId())
                ? Optional.of(own.time())
                : table.find(peer)
                        .filter(KnownPeer::isAlive)
                        .map(known -> known.last().time());
    }

    @Override
    public Optional<Timestamp> lastKnown(PkiId peer) {
        return table.find(peer)
                .filter(known -> !known.isAlive())
                .map(known -> known.last().time());
    }

    @Override
    public Optional<Timestamp> lastBeforeFailure(PkiId peer) {
        return table.find(peer)
                .filter(KnownPeer::hasFailed)
                .map(known -> known.last().time());
    }

    @Override
    public Pending<SignedGossipMessage> sign(Extension statement) {
        return signing.sign(Extensions.message(statement).message());
    }

    @Override
    public Pending<SignedGossipMessage> refute() {
        return own.next();
    }

    @Override
    public Optional<SignedGossipMessage> forReceiver(Rumour rumour, PkiId receiver) {
        boolean allowed =
                mayHearOf(rumour.about(), receiver) && (!rumour.isAccusation() || mayHearOf(rumour.by(), receiver));
        if (!allowed) {
            return Optional.empty();
        }
        SignedGossipMessage statement = rumour.statement();
        return Optional.of(
                statement.type() == ContentCase.ALIVE_MSG
                        ? ports.disclosure().forReceiver(statement, receiver)
                        : statement);
    }

    @Override
    public boolean mayHearOf(PkiId subject, PkiId receiver) {
        Optional<SignedGossipMessage> alive = subject.equals(own.pkiId())
                ? own.latestSigned()
                : table.find(subject).map(known -> known.last().message());
        Optional<NetworkMember> member = table.find(receiver).map(KnownPeer::member);
        return alive.isPresent()
                && member.filter(ports.disclosure().receiversOf(alive.get())).isPresent();
    }

    @Override
    public SignedGossipMessage parse(ByteString statement) throws MalformedMessageException {
        return ports.messages().parse(statement);
    }

    @Override
    public void verify(SignedGossipMessage statement, PkiId signer, ReceivedMessage source, Runnable genuine) {
        verifier.verify(statement, signer, source, genuine);
    }

    @Override
    public boolean isVerifyingFarewell(PkiId peer) {
        return verifier.beingChecked.values().stream()
                .flatMap(statement -> statement.extension().stream())
                .anyMatch(said -> said.getFarewell().getPeer().equals(peer.bytes()));
    }

    @Override
    public void afterChecks(Runnable task) {
        ports.workers().submit(() -> true, (done, failure) -> task.run());
    }

    @Override
    public void reject(ReceivedMessage source, String reason, String detail) {
        ports.reject(source.sender(), reason, detail);
    }

    /**
     * Checks the signatures of accusations and farewells on the workers; one check is enough for the copies that several neighbours send at
     * almost the same time. What accuses ourselves goes before everything that waits for the workers, for we have little time to refute it.
     */
    private static final class StatementVerifier {
        /** Being checked at most; what comes beyond is dropped, for others say the same. */
        private static final int MAX_IN_FLIGHT = 1_000;

        private final Logger log = LoggerFactory.getLogger(StatementVerifier.class);
        private final NodePorts ports;
        private final Map<ByteString, SignedGossipMessage> beingChecked = new HashMap<>();

        StatementVerifier(NodePorts ports) {
            this.ports = ports;
        }

        void verify(SignedGossipMessage statement, PkiId signer, ReceivedMessage source, Runnable genuine) {
            Optional<PayloadVerifier> verifier = ports.verifierOf(signer);
            if (verifier.isEmpty()) {
                ports.drop("statement-of-unknown-identity");
                return;
            }
            if (beingChecked.size() >= MAX_IN_FLIGHT) {
                ports.drop("too-many-statements");
                return;
            }
            ByteString wire = statement.wire();
            if (beingChecked.putIfAbsent(wire, statement) != null) {
                return;
            }
            Runnable release = source.hold();
            ports.workers().submit(isAgainstUs(statement), () -> statement.verify(verifier.get()), (good, failure) -> {
                beingChecked.remove(wire);
                release.run();
                if (failure != null) {
                    log.warn("Could not verify a liveness message: signer={}", signer, failure);
                } else if (Boolean.TRUE.equals(good)) {
                    genuine.run();
                } else {
                    ports.reject(
                            source.sender(),
                            "bad-statement-signature",
                            "the liveness message was not signed by " + signer);
                }
            });
        }

        private boolean isAgainstUs(SignedGossipMessage statement) {
            return statement
                    .extension()
                    .filter(said -> said.getAccusation()
                            .getAccused()
                            .equals(ports.self().pkiId().bytes()))
                    .isPresent();
        }
    }
}
