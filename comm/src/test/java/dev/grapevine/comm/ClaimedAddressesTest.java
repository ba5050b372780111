package dev.grapevine.comm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member names addresses of others as its own. */
class ClaimedAddressesTest {
    private final World world = new World();
    private final World.Node node = world.node("node");

    private void probe(RemotePeer peer, List<Verdict<Boolean>> answers) {
        node.loop.execute(() -> node.comm.probe(peer, answers::add));
        world.run(Duration.ofSeconds(1));
    }

    private SigningIdentity member(String name) {
        SigningIdentity member = ModelledCrypto.identity(World.ORG1, name);
        node.identities.put(member.pkiId(), member.serialized(), node.loop.wallTime());
        return member;
    }

    private int dialsFor(int liars, int claims) {
        List<Verdict<Boolean>> answers = new ArrayList<>();
        for (int liar = 0; liar < liars; liar++) {
            SigningIdentity member = member("liar" + liar);
            for (int claim = 0; claim < claims; claim++) {
                RemotePeer claimed = new RemotePeer("victim" + claim + ":80", member.pkiId());
                node.loop.execute(() -> node.comm.send(Messages.control(1), claimed));
                node.loop.execute(() -> node.comm.probe(claimed, answers::add));
            }
        }
        world.run(Duration.ofSeconds(30));
        return (int) answers.stream()
                .filter(answer -> !answer.rejection().reason().equals("unproven-address"))
                .count();
    }

    @Test
    void aMemberHasUsTryFewAddresses() {
        assertThat(dialsFor(1, 60)).isLessThanOrEqualTo(ClaimedAddresses.OF_A_PEER);
    }

    @Test
    void anOrganisationHasUsTryFewAddressesHoweverManyMembersItCertifies() {
        assertThat(dialsFor(100, 10)).isLessThanOrEqualTo(ClaimedAddresses.OF_AN_ORGANISATION);
    }

    @Test
    void aMemberIsNotAliveBecauseSomebodyOfAnotherOrganisationAnswersAtItsAddress() {
        World.Node honest = world.node("honest", World.ORG2, world.config);
        List<Verdict<Boolean>> answers = new ArrayList<>();

        probe(new RemotePeer(honest.peer.endpoint(), member("liar").pkiId()), answers);

        assertThat(answers).singleElement().matches(answer -> !answer.isAccepted());
    }

    @Test
    void whoHasBeenFoundWhereItSaysIsTriedAsOftenAsNeeded() {
        World.Node other = world.node("other");
        node.linkWith(other);
        List<Verdict<Boolean>> answers = new ArrayList<>();

        for (int i = 0; i < 2 * ClaimedAddresses.OF_A_PEER; i++) {
            probe(other.peer, answers);
        }

        assertThat(answers).hasSize(2 * ClaimedAddresses.OF_A_PEER).allMatch(Verdict::isAccepted);
    }
}
