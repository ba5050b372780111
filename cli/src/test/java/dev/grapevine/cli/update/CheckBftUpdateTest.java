package dev.grapevine.cli.update;

import static dev.grapevine.crypto.generate.ConfigEdits.all;
import static dev.grapevine.crypto.generate.ConfigEdits.in;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.generate.BftEdits;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.crypto.msp.NodeRole;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Capabilities;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.orderer.smartbft.Options.Rotation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Updates of a channel with four BFT orderers. */
@Tag("slow")
class CheckBftUpdateTest extends CheckedChannel {
    @BeforeEach
    void migrate() {
        commitFourOrderers();
        commit(switchToBft());
    }

    private static UnaryOperator<ConfigGroup> fifth(int id, IssuedCertificate identity) {
        var tls = consenter(ORDERERS, "orderer4");
        return BftEdits.consenters(mapping -> mapping.addConsenterMappingBuilder()
                .setId(id)
                .setHost("orderer4")
                .setPort(7050)
                .setMspId(ORDERERS.mspId())
                .setIdentity(identity.pem())
                .setClientTlsCert(tls.getClientTlsCert())
                .setServerTlsCert(tls.getServerTlsCert()));
    }

    @Test
    void demandsThatBlockValidationFollowsTheConsenters() throws IOException {
        UnaryOperator<ConfigGroup> addition =
                fifth(5, ORDERERS.material().authority().issueIdentity("orderer4", NodeRole.ORDERER));

        assertThat(assertResult("OK", unsigned(addition))).contains("the quorum is 4 of 5");
        assertRefused(
                "BlockValidation must demand 4 of the 5 consenters",
                all(List.of(addition, BftEdits.blockValidation(3))));
        assertOk(BftEdits.consenters(mapping -> mapping.removeConsenterMapping(3)));
    }

    @Test
    void findsConsentersThatCannotTakePart() throws IOException {
        IssuedCertificate good = ORDERERS.material().authority().issueIdentity("orderer4", NodeRole.ORDERER);

        assertHarm("cannot sign blocks", fifth(5, ORG1.peer()));
        assertHarm("its ID is 0", fifth(0, good));
        assertLocked("another consenter has the same ID", fifth(4, good));
        assertLocked("the same identity's key", fifth(5, NODES.get(0)));
        assertUncertain("is a client's, a peer's or an administrator's", fifth(5, ORDERERS.admin()));
        assertLocked(
                "the ID of no MSP",
                BftEdits.consenters(
                        mapping -> mapping.getConsenterMappingBuilder(3).setMspId("Orderer")));
        assertLocked(
                "the ID of no MSP",
                BftEdits.consenters(
                        mapping -> mapping.getConsenterMappingBuilder(3).setMspId("")));
        assertHarm(
                "is not for orderer9",
                BftEdits.consenters(
                        mapping -> mapping.getConsenterMappingBuilder(3).setHost("orderer9")));
        assertUncertain(
                "only 0 of them work as before",
                BftEdits.consenters(
                        mapping -> mapping.getConsenterMappingBuilderList().forEach(each -> each.setPort(7060))));
    }

    @Test
    void seesThatARevocationEndsAConsenter() throws IOException {
        name(ORDERERS, ORDERERS.admin());

        assertHarm("the consenter orderer1:7050 cannot take part", revoking(NODES.subList(1, 2)));
        assertLocked("only 2 consenters can take part", revoking(NODES.subList(1, 3)));
    }

    private static UnaryOperator<ConfigGroup> revoking(List<IssuedCertificate> nodes) {
        return in(
                "Orderer",
                in(
                        "OrdererOrg",
                        ConfigEdits.msp(msp -> msp.addRevocationList(
                                Revocation.list(ORDERERS.material().authority(), nodes)))));
    }

    @Test
    void judgesTheOptionsAsTheyAreInForce() throws IOException {
        assertOk(BftEdits.options(options -> options.setRequestPoolSize(5_000).setRequestBatchMaxCount(0)));
        assertRefused(
                "leader rotation",
                BftEdits.options(options ->
                        options.setLeaderRotation(Rotation.ROTATION_ON).setDecisionsPerLeader(3)));
        assertRefused(
                "request_forward_timeout exceeds request_complain_timeout",
                BftEdits.options(options -> options.setRequestComplainTimeout("1s")));
        assertRefused("at least its number of transactions", ConfigEdits.batchCount(Integer.MAX_VALUE));
        assertUncertain(
                "leader_heartbeat_timeout: 1ms is outside",
                BftEdits.options(options -> options.setLeaderHeartbeatTimeout("1ms")));
        assertLocked("request_max_bytes is 2000", BftEdits.options(options -> options.setRequestMaxBytes(2_000)));
        assertLocked(
                "request_max_bytes above absolute_max_bytes",
                BftEdits.options(options -> options.setRequestMaxBytes(1 << 30)));
    }

    @Test
    void needsTheEndpointsOfAQuorumAndTheCapability() throws IOException {
        assertOk(ConfigEdits.ordererEndpoints("orderer0:7050", "orderer1:7050", "orderer2:7050"));
        assertHarm("it must reach 3 BFT orderers", ConfigEdits.ordererEndpoints("orderer0:7050"));
        assertLocked(
                "only with the channel capability V3_0",
                ConfigEdits.value(
                        "Capabilities",
                        Capabilities.parser(),
                        old -> old.toBuilder().removeCapabilities("V3_0").build()));
    }
}
