package dev.grapevine.gossipservice.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.gossip.Properties;
import org.junit.jupiter.api.Test;

class DepartureTest {
    @Test
    void keepsTheHeightAndOnlyTheFirstOfVeryManyChaincodes() {
        ChannelId channel = new ChannelId("lab");
        Properties announced = Properties.newBuilder()
                .setLedgerHeight(7)
                .addAllChaincodes(Collections.nCopies(
                        50_000, Chaincode.newBuilder().setName("a").build()))
                .build();
        NetworkMember member = new NetworkMember(new PkiId(ByteString.copyFromUtf8("a")), "", "", ByteString.EMPTY, 0);

        Departure gone =
                new Departure(member, "a", new MspId("Org1MSP"), "", Optional.empty(), Map.of(channel, announced));

        assertThat(gone.announcedIn(channel).getLedgerHeight()).isEqualTo(7);
        assertThat(gone.announcedIn(channel).getChaincodesCount()).isEqualTo(1_000);
        assertThat(gone.announcedIn(channel).getChaincodes(0).getName()).isEqualTo("a");
    }
}
