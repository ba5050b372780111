package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.node.doctor.Finding;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.ListedPeer;
import dev.grapevine.proto.admin.PeerList;
import dev.grapevine.replication.page.PeerLists;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChannelZonesTest {
    private static ListedPeer.Builder peer(String zone) {
        return ListedPeer.newBuilder()
                .setOrganisation("Org1MSP")
                .setExtended(true)
                .setZone(zone);
    }

    private static ChannelZones seenBy(ListedPeer.Builder self, ListedPeer.Builder... others) {
        PeerList.Builder list = PeerList.newBuilder().addPeers(self.setPkiId("ab"));
        Stream.of(others).forEach(list::addPeers);
        return new ChannelZones("lab", "ab", list.build());
    }

    @Test
    void countsTheLiveGrapevinePeersOfTheOrganisation() {
        ChannelZones zones = seenBy(
                peer("far"),
                peer("far"),
                peer(""),
                peer("").setExtended(false),
                peer("Far").setOrganisation("Org2MSP"),
                peer("old").setState(ListedPeer.State.GONE));

        assertThat(zones.findings())
                .containsExactly(Finding.good("channel lab has the zones no label (1 peer), far (2 peers)"));
    }

    @Test
    void saysNothingWithoutLabelsOrWithoutAList() {
        assertThat(seenBy(peer(""), peer("")).findings()).isEmpty();
        assertThat(seenBy(peer(""), peer("")).own()).isEmpty();
        assertThat(new ChannelZones("lab", "ab", PeerList.getDefaultInstance()).findings())
                .isEmpty();
    }

    @Test
    void notesLabelsThatAreNotInEffect() {
        ListedPeer.Builder self = peer("far");
        self.getSupplyBuilder().setExplanation("It pulls. " + PeerLists.NO_ZONE_COUNTS);

        assertThat(seenBy(self).own()).isEmpty();
        assertThat(seenBy(self).findings())
                .map(Finding::text)
                .singleElement()
                .asString()
                .startsWith("note   channel lab has zones that are not in effect: far (1 peer)");
    }

    @Test
    void notesLabelsThatDifferOnlyInCase() {
        assertThat(seenBy(peer("home"), peer("far"), peer("Far")).findings())
                .filteredOn(finding -> finding.level() == Finding.Level.NOTE)
                .map(Finding::what)
                .containsExactly("channel lab has zones whose labels differ only in case: Far, far");
    }

    @Test
    void aLeaderLeadsItsZone() {
        ChannelStatusResponse leading = ChannelStatusResponse.newBuilder()
                .setIsLeader(true)
                .setMspId("Org1MSP")
                .build();

        assertThat(RunningPeer.facts("lab", leading, seenBy(peer("far")).own(), Optional.of(List.of())))
                .map(Finding::what)
                .containsExactly("channel lab is at height 0; this peer leads zone far of Org1MSP there");
    }
}
