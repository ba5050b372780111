package dev.grapevine.channel;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.MemberProperties;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZonesTest {
    private static final NetworkMember EAST = member("1", "east", Capability.REVISION);
    private static final NetworkMember WEST = member("2", "west", Capability.REVISION);
    private static final NetworkMember GO = member("3", "", 0);
    private static final Zones.Group ALL = Zones.Group.of(List.of(EAST, WEST), List.of(GO));

    private static NetworkMember member(String id, String zone, int revision) {
        ByteString metadata = MemberProperties.newBuilder()
                .putProperties("zone", zone)
                .build()
                .toByteString();
        return new NetworkMember(new PkiId(ByteString.copyFromUtf8(id)), "", "", metadata, revision);
    }

    @Test
    void aZoneHasThePeersWithItsLabelAndTheGoPeers() {
        Zones east = Zones.of(member("0", "east", Capability.REVISION), ALL, any -> Zones.Support.FULL);
        Zones unlabelled = Zones.of(member("0", "", Capability.REVISION), ALL, any -> Zones.Support.FULL);

        assertThat(east.own().all()).containsExactly(EAST, GO);
        assertThat(east.others()).containsExactly(List.of(WEST));
        assertThat(unlabelled.own().all()).containsExactly(GO);
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, false, false",
        "WITHOUT_GO_PEERS, true, false",
        "WITHOUT_GO_PEERS, false, true",
        "FULL, true, true"
    })
    void labelsCountOnlyIfEveryPeerCanKeepToThem(Zones.Support ofOne, boolean hasGoPeer, boolean count) {
        Zones.Group others = Zones.Group.of(List.of(WEST), hasGoPeer ? List.of(GO) : List.of());

        for (NetworkMember one : List.of(EAST, WEST)) {
            Zones zones = Zones.of(EAST, others, each -> each.equals(one) ? ofOne : Zones.Support.FULL);

            assertThat(zones.areInForce()).isEqualTo(count);
            assertThat(zones.isOwn(WEST.pkiId())).isEqualTo(!count);
        }
    }
}
