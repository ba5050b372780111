package dev.grapevine.services.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.OrdererAddresses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiscoveryConfigurationTest {
    private static final SignatureProvider PROVIDER = SignatureProvider.fastest();

    @TempDir
    Path folder;

    @Test
    void organisationsShareTheChannelsAddressesOnlyIfNoneHasAnyOfItsOwn() throws Exception {
        assertThat(orderers()).isEqualTo(Map.of("AMSP", List.of("shared"), "BMSP", List.of("shared")));
        assertThat(orderers("own:7050")).isEqualTo(Map.of("AMSP", List.of("own"), "BMSP", List.of()));
    }

    /** The hosts of either organisation's orderers, of which the first has these endpoints and the second none. */
    private Map<String, List<String>> orderers(String... endpoints) throws Exception {
        TestOrganisation first = TestOrganisation.peers("A", 1, folder);
        TestOrganisation second = TestOrganisation.peers("B", 1, folder);
        ChannelId channel = new ChannelId("lab");
        ChannelProfile profile = ChannelProfile.of(
                channel,
                List.of(TestOrganisation.peers("C", 1, folder).asPeers()),
                List.of(
                        ChannelProfile.Organisation.ofOrderers(
                                "A", first.material().mspConfig(first.mspId()), endpoints),
                        ChannelProfile.Organisation.ofOrderers(
                                "B", second.material().mspConfig(second.mspId()))),
                Instant.now());
        Config.Builder config = ChannelConfig.ofBlock(GenesisBlock.of(profile), PROVIDER).value().message().toBuilder();
        OrdererAddresses shared =
                OrdererAddresses.newBuilder().addAddresses("shared:7050").build();
        config.getChannelGroupBuilder()
                .putValues(
                        "OrdererAddresses",
                        ConfigValue.newBuilder().setValue(shared.toByteString()).build());

        return DiscoveryConfiguration.of(
                        ChannelConfig.of(channel, config.build(), PROVIDER).value())
                .getOrderersMap()
                .entrySet()
                .stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        orderer -> orderer.getValue().getEndpointList().stream()
                                .map(endpoint -> endpoint.getHost())
                                .toList()));
    }

    @Test
    void anIdemixMspIsLeftOut() {
        HandmadeChannel channel = new HandmadeChannel();
        channel.commit(channel.idemixOrganisation());

        assertThat(channel.config().application().mspIds()).containsKey("Anonymous");
        assertThat(DiscoveryConfiguration.of(channel.config()).getMspsMap())
                .containsOnlyKeys("Org1MSP", "Org2MSP", "OrdererMSP");
    }
}
