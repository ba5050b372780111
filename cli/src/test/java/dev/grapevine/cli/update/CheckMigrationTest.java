package dev.grapevine.cli.update;

import static dev.grapevine.crypto.generate.ConfigEdits.all;
import static dev.grapevine.crypto.generate.ConfigEdits.in;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.BftEdits;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.generate.Validity;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.Orderers;
import org.hyperledger.fabric.protos.orderer.smartbft.Options.Rotation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The steps from Raft to BFT. */
@Tag("slow")
class CheckMigrationTest extends CheckedChannel {
    private void enterMaintenance() {
        commitFourOrderers();
        commit(ConfigEdits.maintenance());
    }

    private static UnaryOperator<ConfigGroup> switchWith(UnaryOperator<ConfigGroup> slip) {
        return all(List.of(switchToBft(), slip));
    }

    @Test
    void asksForTheReleaseBeforeItVouchesForV3() throws IOException {
        ByteString update = unsigned(ConfigEdits.capability("V3_0"));

        assertThat(assertResult("UNCERTAIN", update)).contains("the channel capability V3_0", "--fabric-release");
        assertThat(check(update, "--fabric-release=2.5.17").out()).contains("INVALID", "Fabric v2.5 lacks");
        assertThat(check(update, "--fabric-release=3.1.6").exitCode()).isZero();
    }

    @Test
    void passesEachCorrectStep() throws IOException {
        commitFourOrderers();
        assertRefused("only in maintenance mode", switchToBft());
        assertOk(ConfigEdits.maintenance());
        commit(ConfigEdits.maintenance());
        assertOk(BftEdits.endOfMaintenance());
        assertThat(assertResult("OK", unsigned(switchToBft()))).contains("every orderer must be restarted");
        commit(switchToBft());
        assertThat(assertResult("OK", unsigned(BftEdits.endOfMaintenance())))
                .contains("whether every orderer has been restarted");
    }

    @Test
    void acceptsConsentersWhoseCertificatesWereRenewedOnlyOnDisk() throws IOException {
        Validity past = new Validity(
                Instant.now().minus(Duration.ofDays(20)), Instant.now().minus(Duration.ofDays(10)));
        commitFourOrderers();
        commit(ConfigEdits.raft(raft -> raft.getConsentersBuilderList().forEach(each -> {
            ByteString expired = ORDERERS.material()
                    .tlsAuthority()
                    .withValidity(past)
                    .issueTls(each.getHost(), List.of(each.getHost()))
                    .pem();
            each.setClientTlsCert(expired).setServerTlsCert(expired);
        })));

        assertOk(ConfigEdits.raft(raft -> raft.removeConsenters(3)));
        commit(ConfigEdits.maintenance());
        assertOk(switchToBft());
    }

    @Test
    void saysThatTheConfigurationIsOlderThanTheUpdate() throws IOException {
        commitFourOrderers();
        Block ofPeers = block;
        commit(ConfigEdits.maintenance());
        ByteString update = unsigned(switchToBft());
        block = ofPeers;

        assertThat(assertResult("UNCERTAIN", update))
                .contains("/Channel/Orderer/ConsensusType", "--config-block")
                .doesNotContain("refuse");
        assertThat(check(update, "--json").json().get("result").asText()).isEqualTo("uncertain");
    }

    @Test
    void predictsWhatRaftRefusesInTheSwitch() throws IOException {
        enterMaintenance();

        assertRefused("has 0 consenters, and Raft has 4", switchWith(BftEdits.consenters(Orderers.Builder::clear)));
        assertRefused(
                "lacks the consenter orderer0:7050",
                switchWith(BftEdits.consenters(
                        mapping -> mapping.getConsenterMappingBuilder(0).setPort(7060))));
        assertRefused(
                "collect_timeout is '1'", switchWith(BftEdits.options(options -> options.setCollectTimeout("1"))));
        assertRefused(
                "request_batch_max_count must be positive",
                switchWith(BftEdits.options(options -> options.setRequestBatchMaxCount(0))));
    }

    @Test
    void findsWhatRaftCommitsAndBftCannotRunWith() throws IOException {
        enterMaintenance();

        assertLocked(
                "the same identity's key",
                switchWith(BftEdits.consenters(mapping -> mapping.getConsenterMappingBuilderList()
                        .forEach(each -> each.setIdentity(NODES.get(0).pem())))));
        assertLocked("whose TLS certificate belongs to", switchWith(BftEdits.consenters(mapping -> {
            mapping.getConsenterMappingBuilder(0).setIdentity(NODES.get(1).pem());
            mapping.getConsenterMappingBuilder(1).setIdentity(NODES.get(0).pem());
        })));
        assertLocked(
                "leader rotation",
                switchWith(BftEdits.options(options ->
                        options.setLeaderRotation(Rotation.ROTATION_ON).setDecisionsPerLeader(3))));
        assertHarm(
                "refuse to leave maintenance mode: the policy BlockValidation must demand 3 of the 4",
                switchWith(in("Orderer", ConfigEdits.policy("BlockValidation", ORDERERS.mspId(), MSPRoleType.MEMBER))));
    }

    @Test
    void seesThatARaftBlockHasOneSignature() throws IOException {
        commitFourOrderers();
        UnaryOperator<ConfigGroup> mapping = channel -> in(
                        "Orderer",
                        group -> group.toBuilder()
                                .putValues(
                                        "Orderers",
                                        switchToBft()
                                                .apply(channel)
                                                .getGroupsOrThrow("Orderer")
                                                .getValuesOrThrow("Orderers"))
                                .build())
                .apply(channel);

        assertOk(all(List.of(mapping, BftEdits.blockValidation(1))));
        assertHarm("a Raft block has one signature", all(List.of(mapping, BftEdits.blockValidation(3))));
        assertUncertain(
                "only their certificates show whether the orderers of OrdererMSP satisfy it",
                all(List.of(
                        mapping,
                        BftEdits.consenters(fewer -> fewer.removeConsenterMapping(3)),
                        BftEdits.blockValidation(1))));
    }

    @Test
    void judgesAnUpdateInMaintenanceModeByTheTimeAfterwards() throws IOException {
        enterMaintenance();

        assertHarm(
                "the orderers of OrdererMSP can no longer submit transactions",
                ConfigEdits.policy("Writers", "Org1MSP", MSPRoleType.MEMBER));
    }
}
