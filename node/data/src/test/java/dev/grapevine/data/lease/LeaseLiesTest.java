package dev.grapevine.data.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.grapevine.data.DataNetwork;
import dev.grapevine.data.DataNetwork.Peer;
import dev.grapevine.data.Scope;
import dev.grapevine.data.lease.Lease.Terms;
import dev.grapevine.proto.extension.DataLease;
import dev.grapevine.proto.extension.Extension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that lies to voters, or to those who want a lease, keeps nobody else from having one. */
class LeaseLiesTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final DataNetwork network = new DataNetwork(1, 5);
    private final Peer liar = network.peers.get(4);
    private final List<String> voters =
            network.peers.stream().skip(1).limit(3).map(Peer::name).toList();

    @BeforeEach
    void votersReadTheirVotes() {
        network.run(Duration.ofSeconds(1));
    }

    private Lease taken(String name) {
        List<Lease> taken = new ArrayList<>();
        Peer honest = network.peers.get(0);
        honest.node.execute(
                () -> honest.leases.take(new Terms(Scope.EVERYBODY, name, Duration.ofMinutes(1), voters), taken::add));
        network.run(Duration.ofSeconds(6));
        return taken.get(0);
    }

    private static DataLease.Builder question(String name) {
        return DataLease.newBuilder()
                .setScope(Scope.EVERYBODY.name())
                .setName(name)
                .setClaim(name.hashCode())
                .setToken(1)
                .setDuration(HOUR.toMillis());
    }

    private void say(DataLease.Builder said, Peer to) {
        liar.send(Extension.newBuilder().setDataLease(said).build(), to.identity.pkiId());
    }

    private void sayToVoters(DataLease.Builder said) {
        network.peers.stream().skip(1).limit(3).forEach(voter -> say(said, voter));
    }

    @Test
    void anAnswerThatNobodyAskedForSaysNothing() {
        say(question("report").setToken(1L << 40).setGranted(false), network.peers.get(0));
        network.run(Duration.ofSeconds(1));

        assertThat(taken("report").holds()).isTrue();
    }

    @Test
    @Tag("full")
    void nobodyTakesAllPlacesOfAVoter() {
        for (int number = 0; number < 10_000; number++) {
            sayToVoters(question("lease" + number));
        }
        network.run(Duration.ofMillis(1));
        network.remove(liar);

        assertThat(taken("report").holds()).isTrue();
    }

    @Test
    void aVoterKeepsNoMoreThanItNeeds() {
        UnknownFieldSet.Field large = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFrom(new byte[60_000]))
                .build();
        sayToVoters(question("report")
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(100, large).build()));
        network.run(Duration.ofSeconds(1));

        assertThat(network.peers.get(2).loadVotes().getGivenList())
                .singleElement()
                .satisfies(vote -> assertThat(vote.getSerializedSize()).isLessThan(200));
    }

    @Test
    void aVoterThatCannotReadItsVotesAtFirstVotesLater() {
        network.unreadable = true;
        List.copyOf(network.peers).forEach(network::crash);
        network.run(Duration.ofSeconds(10));
        network.unreadable = false;
        network.run(Duration.ofMinutes(1));

        assertThat(taken("report").holds()).isTrue();
    }
}
