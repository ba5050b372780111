package dev.grapevine.discovery;

import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.MembershipResponse;

/**
 * Learns from membership responses, asked for or not. Each element stands for itself: a bad one is skipped, where Fabric
 * lets it spoil all that follow.
 */
record ResponseReader(
        NodePorts ports,
        MembershipTable table,
        AliveIntake intake,
        AliveVerifier verifier,
        Reconnector reconnector,
        AliveSpread spread,
        MembershipDigests digests) {

    void receive(ReceivedMessage received) {
        MembershipResponse response = received.message().message().getMemRes();
        if (response.getAliveCount() + response.getDeadCount() > MembershipResponder.MAX_ITEMS) {
            ports.reject(
                    received.sender(),
                    "oversized-response",
                    "the response lists more than " + MembershipResponder.MAX_ITEMS + " peers; the rest is ignored");
        }
        List<Alive> alive = read(response.getAliveList(), MembershipResponder.MAX_ITEMS, received);
        reconnector.contradicted(
                received.sender().pkiId(),
                alive.stream().filter(each -> !intake.isNews(each)).toList());
        learn(
                alive.stream()
                        .filter(each -> intake.isNews(each) && !verifier.isBeingChecked(each))
                        .toList(),
                received);
        int roomForDead = Math.max(0, MembershipResponder.MAX_ITEMS - response.getAliveCount());
        List<Alive> dead = read(response.getDeadList(), roomForDead, received).stream()
                .filter(intake::isNewsOfDead)
                .toList();
        verifier.verify(dead, received, genuine -> genuine.forEach(intake::admitDead));
    }

    private void learn(List<Alive> alive, ReceivedMessage received) {
        verifier.verify(alive, received, genuine -> {
            genuine.forEach(each -> admit(each, received.sender().pkiId()));
            if (received.message().message().getMemRes().getAliveCount() >= MembershipResponder.MAX_INTRODUCED) {
                digests.askForMore();
            }
        });
    }

    /**
     * A peer of another organisation that answers for the first time is announced to our own organisation, whose peers can learn of it in
     * no other way, and ask it for the rest of its organisation.
     */
    private void admit(Alive alive, PkiId sender) {
        boolean isFirstAnswer = alive.pkiId().equals(sender) && !table.isAlive(sender);
        if (intake.admit(alive) && isFirstAnswer && !ports.isOwnOrganisation(sender)) {
            spread.newcomer(alive);
        }
    }

    private List<Alive> read(List<Envelope> elements, int most, ReceivedMessage received) {
        List<Alive> wellFormed = new ArrayList<>();
        for (Envelope element : elements.subList(0, Math.min(most, elements.size()))) {
            Verdict<Alive> verdict = read(element);
            if (verdict.isAccepted()) {
                wellFormed.add(verdict.value());
            } else {
                ports.reject(received.sender(), verdict.rejection());
            }
        }
        return wellFormed;
    }

    private Verdict<Alive> read(Envelope element) {
        try {
            return Alive.read(ports.messages().of(element));
        } catch (MalformedMessageException e) {
            return Verdict.rejected("malformed-response-element", String.valueOf(e.getMessage()));
        }
    }
}
