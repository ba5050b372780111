package dev.grapevine.crypto.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkDescriptionTest {
    private static final ChannelId CHANNEL = new ChannelId("mychannel");

    @TempDir
    Path base;

    /** A benchmark reads the keys that an earlier run has left in its directory. */
    @Test
    void theMembersAreGeneratedAtFixedPaths() throws IOException {
        NetworkDescription network = NetworkDescription.local(base, 2, 2);
        network.generate();

        assertThat(List.of(network.orderer(), network.peer(2, 1), network.user(1, "Admin")))
                .allSatisfy(member -> assertThat(List.of(member.certificate(), member.key(), member.tlsCa()))
                        .allSatisfy(file -> assertThat(file).isNotEmptyFile()))
                .extracting(member -> member.identity().mspId().name(), MemberFiles::directory)
                .containsExactly(
                        tuple(
                                "OrdererMSP",
                                base.resolve("ordererOrganizations/orderer.local/orderers/orderer0.orderer.local")),
                        tuple("Org2MSP", base.resolve("peerOrganizations/org2.local/peers/peer1.org2.local")),
                        tuple("Org1MSP", base.resolve("peerOrganizations/org1.local/users/Admin@org1.local")));
    }

    @Test
    void aProfileHasTheEndpointsOfEachOrganisation() throws IOException {
        Endpoint anchor = new Endpoint("localhost", 9051);
        NetworkDescription network = NetworkDescription.local(base, 2, 1)
                .withOrderers(new Endpoint("localhost", 7050))
                .withAnchorPeers(2, anchor);
        network.generate();

        ChannelProfile profile = network.profile(CHANNEL);

        assertThat(profile.application())
                .extracting(each -> each.msp().getName(), ChannelProfile.Organisation::anchorPeers)
                .containsExactly(tuple("Org1MSP", List.of()), tuple("Org2MSP", List.of(anchor)));
        assertThat(profile.orderers().get(0).ordererEndpoints()).containsExactly("localhost:7050");
    }

    @Test
    void aProfileNamesTheOrganisationWhoseKeysAreMissing() {
        assertThatThrownBy(() -> NetworkDescription.local(base, 1, 1).profile(CHANNEL))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("cannot read the MSP of Org1: there is no directory");
    }
}
