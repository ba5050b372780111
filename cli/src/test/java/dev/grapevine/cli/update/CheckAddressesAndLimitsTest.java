package dev.grapevine.cli.update;

import static dev.grapevine.crypto.generate.ConfigEdits.all;
import static dev.grapevine.crypto.generate.ConfigEdits.in;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Capabilities;
import org.hyperledger.fabric.protos.common.Capability;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.HashingAlgorithm;
import org.hyperledger.fabric.protos.common.OrdererAddresses;
import org.hyperledger.fabric.protos.orderer.BatchTimeout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Addresses, sizes, times and capabilities of a channel with Raft. */
@Tag("slow")
class CheckAddressesAndLimitsTest extends CheckedChannel {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "grpcs://orderer0:7050",
                "orderer0",
                "orderer0:0",
                "orderer0:70500",
                " orderer0:7050",
                "orderer0:7050,orderer1:7050",
                "0.0.0.0:7050",
                "[::]:7050",
                "10.0.0.300:7050",
                "::1:7050",
                "localhost:7050",
                "${HOST}:7050",
                ""
            })
    void refusesAnEndpointThatNoPeerCanDial(String address) throws IOException {
        assertHarm("no peer can dial the orderer endpoint", ConfigEdits.ordererEndpoints("orderer0:7050", address));
    }

    @Test
    void vouchesForNewEndpointsOnlyBesideAProvenOne() throws IOException {
        assertThat(assertResult(
                        "OK",
                        unsigned(ConfigEdits.ordererEndpoints(
                                "orderer0:7050", "my_orderer.example.:443", "[2001:db8::1]:7050"))))
                .contains("whether an orderer answers at [2001:db8::1]:7050");
        assertUncertain("add the new endpoints in one update", ConfigEdits.ordererEndpoints("orderer0:7051"));
    }

    @Test
    void movesTheGlobalAddressesToTheOrganisationWithoutAnAlarm() throws IOException {
        commit(all(List.of(
                ConfigEdits.ordererEndpoints(),
                channel -> channel.toBuilder()
                        .putValues(
                                "OrdererAddresses",
                                ConfigValue.newBuilder()
                                        .setModPolicy("Admins")
                                        .setValue(OrdererAddresses.newBuilder()
                                                .addAddresses("proxy:443")
                                                .build()
                                                .toByteString())
                                        .build())
                        .build())));

        assertOk(ConfigEdits.ordererEndpoints("proxy:443"));
        assertUncertain("the orderer endpoints", ConfigEdits.ordererEndpoints("proxy:444"));
    }

    @Test
    void doesNotRelyOnAnEndpointThatHasNeverWorked() throws IOException {
        commit(ConfigEdits.ordererEndpoints("orderer0:7050", "grpcs://orderer0:7050"));

        assertOk(ConfigEdits.batchCount(20));
        assertUncertain("the orderer endpoints", ConfigEdits.ordererEndpoints("grpcs://orderer0:7050"));
        commit(ConfigEdits.ordererEndpoints("grpcs://orderer0:7050"));
        assertOk(ConfigEdits.ordererEndpoints("orderer0:7050"));
    }

    @Test
    void doesNotRelyOnTheEndpointOfARemovedConsenter() throws IOException {
        commitFourOrderers();
        commit(ConfigEdits.ordererEndpoints("orderer3:7050"));

        assertUncertain("the orderer endpoints", ConfigEdits.raft(raft -> raft.removeConsenters(3)));
        assertOk(ConfigEdits.raft(raft -> raft.removeConsenters(2)));
    }

    @Test
    void doesNotTakeASeparateClusterPortForAnEndpoint() throws IOException {
        commit(ConfigEdits.ordererEndpoints("orderer0:443"));

        assertUncertain("the orderer endpoints", ConfigEdits.ordererEndpoints("orderer0:7050"));
        assertOk(ConfigEdits.ordererEndpoints("orderer0:443", "orderer0:7050"));
    }

    @Test
    void judgesAnEndpointWithTheTlsCasOfItsOrganisation() throws IOException {
        commit(ConfigEdits.ordererEndpoints("proxy:443"));

        assertOk(secondOrdererOrganisation("proxy:444"));
        assertUncertain(
                "the orderer endpoints",
                all(List.of(ConfigEdits.ordererEndpoints(), secondOrdererOrganisation("proxy:443"))));
    }

    @Test
    void reportsAnEndpointUnderTheWrongOrganisationOnlyOnce() throws IOException {
        assertHarm("is not trusted", secondOrdererOrganisation("orderer0:7050"));
        commit(secondOrdererOrganisation("orderer0:7050"));

        assertOk(ConfigEdits.batchCount(20));
    }

    private static UnaryOperator<ConfigGroup> secondOrdererOrganisation(String endpoint) {
        ChannelProfile profile = ChannelProfile.of(
                new ChannelId("other"),
                List.of(ORG1.profile()),
                List.of(ChannelProfile.Organisation.ofOrderers(
                        "Second", ORG3.profile().msp(), endpoint)),
                Instant.EPOCH);
        ConfigGroup second = ChannelConfig.ofBlock(GenesisBlock.of(profile), SignatureProvider.bouncyCastle())
                .value()
                .message()
                .getChannelGroup()
                .getGroupsOrThrow("Orderer")
                .getGroupsOrThrow("Second");
        return in(
                "Orderer",
                group -> group.toBuilder().putGroups("Second", second).build());
    }

    @Test
    void judgesAnchorPeers() throws IOException {
        assertHarm("is not of the form HOST:PORT", anchor("peer0.org1.example:7051", 7051));
        assertHarm("is not of the form HOST:PORT", anchor("peer0.org1.example", 0));
        assertHarm("leads each node to its own host", anchor("localhost", 7051));
        commit(anchor("peer0.org1.example", 7051));
        assertHarm("the channel has no anchor peer", ConfigEdits.anchors("Org1", List.of()));
    }

    @Test
    void judgesChangesOfRaftConsenters() throws IOException {
        assertUncertain(
                "the quorum is 2 of 2", ConfigEdits.raft(raft -> raft.addConsenters(consenter(ORDERERS, "orderer1"))));
        commitFourOrderers();

        assertThat(assertResult(
                        "OK", unsigned(ConfigEdits.raft(raft -> raft.addConsenters(consenter(ORDERERS, "orderer4"))))))
                .contains("the quorum is 3 of 5");
        assertOk(ConfigEdits.raft(raft -> raft.removeConsenters(3)));
        assertHarm(
                "its TLS server certificate is not for orderer5",
                ConfigEdits.raft(raft -> raft.addConsenters(
                        consenter(ORDERERS, "orderer4").toBuilder().setHost("orderer5"))));
        assertHarm("the same address", ConfigEdits.raft(raft -> raft.addConsenters(consenter(ORDERERS, "orderer0"))));
        assertUncertain(
                "only 0 of them",
                ConfigEdits.raft(raft -> raft.getConsentersBuilderList().forEach(each -> each.setPort(7060))));
    }

    @Test
    void vouchesForNumbersOnlyInTheirUsualRanges() throws IOException {
        assertOk(ConfigEdits.raft(
                raft -> raft.getOptionsBuilder().setTickInterval("1s").setMaxInflightBlocks(20)));
        assertOk(ConfigEdits.batchBytes(99 << 20));
        assertRefused(
                "a positive duration",
                ConfigEdits.raft(raft -> raft.getOptionsBuilder().setTickInterval("-500ms")));
        assertUncertain(
                "tick_interval: 1h is outside",
                ConfigEdits.raft(raft -> raft.getOptionsBuilder().setTickInterval("1h")));
        assertUncertain(
                "max_inflight_blocks: 4294967295",
                ConfigEdits.raft(raft -> raft.getOptionsBuilder().setMaxInflightBlocks(-1)));
        assertUncertain("exceed the 100 MiB", ConfigEdits.batchBytes(200 << 20));
        assertUncertain("may not fit into 30000 bytes", ConfigEdits.batchBytes(30_000));
        assertUncertain(
                "the batch timeout: 2h",
                in(
                        "Orderer",
                        ConfigEdits.value(
                                "BatchTimeout",
                                BatchTimeout.parser(),
                                old -> old.toBuilder().setTimeout("2h").build())));
    }

    @Test
    void hasNoRuleForALowerCapabilityOrAnotherHash() throws IOException {
        assertUncertain(
                "it falls below V2_5",
                in(
                        "Application",
                        ConfigEdits.value(
                                "Capabilities",
                                Capabilities.parser(),
                                old -> old.toBuilder()
                                        .clear()
                                        .putCapabilities("V2_0", Capability.getDefaultInstance())
                                        .build())));
        assertUncertain(
                "/Channel/HashingAlgorithm, field name",
                ConfigEdits.value(
                        "HashingAlgorithm",
                        HashingAlgorithm.parser(),
                        old -> old.toBuilder().setName("SHA3_256").build()));
        assertUncertain(
                "signature_hash_family",
                ORG2.editsMsp(msp -> msp.getCryptoConfigBuilder().setSignatureHashFamily("SHA3")));
    }

    @Test
    void listsAsNotCheckedOnlyWhatConcernsTheUpdate() throws IOException {
        assertThat(check(unsigned(ConfigEdits.batchCount(20)), "--json").json().get("not_checked"))
                .singleElement()
                .asString()
                .contains("still the newest");
    }
}
