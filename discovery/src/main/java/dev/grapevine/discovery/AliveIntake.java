package dev.grapevine.discovery;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_DISCOVERY_DUPLICATES;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Verdict;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.hyperledger.fabric.protos.gossip.GossipMessage.ContentCase;

/**
 * The way of an alive message: read it, drop it unless it is news, verify it on a worker, enter it in the table, pass it on. Membership
 * requests and responses carry alive messages too, and use the steps {@link #isNews} and {@link #admit}.
 */
final class AliveIntake {
    private final NodePorts ports;
    private final OwnAlive own;
    private final TwinWatch twins;
    private final MembershipTable table;
    private final FailureWatch failures;
    private final AliveVerifier verifier;
    private final AliveSpread spread;
    private final Meters.Counter duplicates;
    private final Set<ByteString> beingVerified = new HashSet<>();

    AliveIntake(
            NodePorts ports,
            OwnAlive own,
            TwinWatch twins,
            MembershipTable table,
            FailureWatch failures,
            AliveVerifier verifier,
            AliveSpread spread) {
        this.ports = ports;
        this.own = own;
        this.twins = twins;
        this.table = table;
        this.failures = failures;
        this.verifier = verifier;
        this.spread = spread;
        this.duplicates = GOSSIP_DISCOVERY_DUPLICATES.in(ports.meters());
    }

    /** @param source the message itself if it was pushed, else the probe or rumour that carried it */
    void receive(SignedGossipMessage message, ReceivedMessage source) {
        Verdict<Alive> read = Alive.read(message);
        if (!read.isAccepted()) {
            ports.reject(source.sender(), read.rejection());
        } else if (!isNews(read.value())) {
            passOnKnown(read.value(), source);
        } else if (!beingVerified.add(message.wire())) {
            // Several peers send copies at almost the same time, and one verification is enough for all copies.
            duplicates.increment();
        } else {
            verifier.verify(List.of(read.value()), source, genuine -> {
                beingVerified.remove(message.wire());
                genuine.forEach(alive -> admitAndPassOn(alive, source));
            });
        }
    }

    private void admitAndPassOn(Alive alive, ReceivedMessage source) {
        var before = table.find(alive.pkiId()).filter(KnownPeer::isAlive).map(KnownPeer::member);
        if (!admit(alive)) {
            passOnKnown(alive, source);
            return;
        }
        var after = table.find(alive.pkiId());
        boolean byRumour = source.message().type() != ContentCase.ALIVE_MSG;
        spread.spread(alive, source.sender().pkiId(), byRumour || !before.equals(after.map(KnownPeer::member)));
        after.ifPresent(KnownPeer::markPushed);
    }

    /** A message that a membership response brought first still has to travel on. The table's copy is verified. */
    private void passOnKnown(Alive alive, ReceivedMessage source) {
        table.find(alive.pkiId())
                .filter(peer -> peer.isUnpushedCopy(alive))
                .ifPresentOrElse(
                        peer -> {
                            peer.markPushed();
                            spread.spread(peer.last(), source.sender().pkiId(), true);
                        },
                        duplicates::increment);
    }

    /** Whether a message would change anything if it were genuine; no other message is worth a verification. */
    boolean isNews(Alive alive) {
        return isOurs(alive) ? own.isOutdatedBy(alive) : table.isNews(alive);
    }

    /** {@link #isNews} for a message from a list of the dead. A message about this peer counts in either list: it bears our signature. */
    boolean isNewsOfDead(Alive alive) {
        return isOurs(alive) ? own.isOutdatedBy(alive) : table.isNewsOfDead(alive);
    }

    /**
     * Enters a verified message, unless a newer one came during the verification.
     *
     * @return whether the table has taken the message
     */
    boolean admit(Alive alive) {
        if (!isNews(alive)) {
            return false;
        }
        if (isOurs(alive)) {
            twins.echoed(alive, true);
            return false;
        }
        if (!verifier.screening().admits(alive)) {
            failures.forget(alive.pkiId(), "the application does not admit it");
            table.markUnwanted(alive.pkiId());
            return false;
        }
        // Before the table, whose listeners may purge the peer at once.
        failures.heard(alive);
        table.learnAlive(alive);
        own.hasCompany();
        return true;
    }

    /** {@link #admit} for a message from a list of the dead. */
    void admitDead(Alive alive) {
        if (!isNewsOfDead(alive)) {
            return;
        }
        if (isOurs(alive)) {
            twins.echoed(alive, false);
        } else {
            table.learnDead(alive, "");
        }
    }

    private boolean isOurs(Alive alive) {
        return alive.pkiId().equals(own.pkiId());
    }
}
