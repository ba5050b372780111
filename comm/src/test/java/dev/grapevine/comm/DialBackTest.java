package dev.grapevine.comm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.extension.DialBack;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.gossip.ConnEstablish;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.junit.jupiter.api.Test;

class DialBackTest {
    private final World world = new World();
    private final World.Node helper = world.node("helper");
    private final World.Node asking = world.node("asking");

    /** Has the helper dial a peer, which probes it from elsewhere, as a program beside the peer does. */
    private Optional<DialBack> ask(World.Node helpingOne, SigningIdentity as, String... addresses)
            throws MalformedMessageException {
        World.Stranger program = world.stranger("program" + Arrays.hashCode(addresses) + world.time.nanoTime());
        FrameStream stream = program.dial(helpingOne);
        ConnEstablish.Builder introduction = ConnEstablish.newBuilder()
                .setPkiId(as.pkiId().bytes())
                .setIdentity(as.serialized())
                .setTlsCertHash(stream.localTlsHash())
                .setProbe(true);
        stream.send(SignedGossipMessage.signed(
                        GossipMessage.newBuilder()
                                .setTag(GossipMessage.Tag.EMPTY)
                                .setConn(Capability.mark(introduction, List.of(addresses)))
                                .build(),
                        as)
                .wire());
        world.run(Duration.ofSeconds(1));
        assertThat(program.ends).singleElement().matches(StreamEnd::clean);
        return program.frames.size() < 2
                ? Optional.empty()
                : SignedGossipMessage.parse(program.frames.get(1)).extension().map(answer -> answer.getDialBack());
    }

    @Test
    void tellsAPeerWhereItIsFoundAndWhatIsInTheWayElsewhere() throws MalformedMessageException {
        DialBack answer = ask(helper, asking.identity, asking.peer.endpoint(), "nobody:7051")
                .orElseThrow();

        assertThat(answer.getFaultList()).hasSize(2);
        assertThat(answer.getFault(0)).isEmpty();
        assertThat(answer.getFault(1)).contains("nobody:7051");
    }

    @Test
    void tellsItsTime() throws MalformedMessageException {
        DialBack answer = ask(helper, asking.identity, asking.peer.endpoint()).orElseThrow();

        assertThat(answer.getTime())
                .isBetween(
                        helper.loop.wallTime().minusSeconds(1).toEpochMilli(),
                        helper.loop.wallTime().toEpochMilli());
    }

    @Test
    void findsOnlyWhoAsksThere() throws MalformedMessageException {
        World.Node other = world.node("other");

        DialBack answer = ask(helper, asking.identity, other.peer.endpoint()).orElseThrow();

        assertThat(answer.getFault(0)).contains("expected").contains("found");
    }

    @Test
    void tellsOtherOrganisationsNothingOfWhatIsInTheWay() throws MalformedMessageException {
        SigningIdentity foreigner = ModelledCrypto.identity(new MspId("Org2MSP"), "foreigner");

        DialBack answer = ask(helper, foreigner, "nobody:7051").orElseThrow();

        assertThat(answer.getFault(0)).isEqualTo("the peer was not found at that address");
    }

    @Test
    void triesAddressesWhereItDoesNotFindWhoAsksAFewTimesOnly() throws MalformedMessageException {
        World.Node other = world.node("other");
        for (int attempt = 0; attempt < ClaimedAddresses.OF_A_PEER; attempt++) {
            assertThat(ask(helper, asking.identity, other.peer.endpoint())
                            .orElseThrow()
                            .getFault(0))
                    .contains("expected");
        }

        assertThat(ask(helper, asking.identity, other.peer.endpoint())
                        .orElseThrow()
                        .getFault(0))
                .contains("is not dialled");
    }

    @Test
    void dialsNobodyForWhoNamesTooManyAddresses() throws MalformedMessageException {
        assertThat(ask(helper, asking.identity, "a:1", "b:1", "c:1")).isEmpty();
    }

    @Test
    void isNotDoneByAPlainPeer() throws MalformedMessageException {
        assertThat(ask(world.fabricLike("plain"), asking.identity, asking.peer.endpoint()))
                .isEmpty();
    }
}
