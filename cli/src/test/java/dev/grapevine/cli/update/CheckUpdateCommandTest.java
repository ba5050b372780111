package dev.grapevine.cli.update;

import static dev.grapevine.crypto.generate.ConfigEdits.all;
import static dev.grapevine.crypto.generate.ConfigEdits.in;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.SignedUpdate;
import dev.grapevine.crypto.generate.ChangingOrganisation;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.crypto.generate.SignedEnvelope;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.orderer.etcdraft.ConfigMetadata;
import org.hyperledger.fabric.protos.orderer.etcdraft.Consenter;
import org.hyperledger.fabric.protos.orderer.etcdraft.Options;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command with a channel of two organisations, whose configuration is in a file. */
@Tag("slow")
class CheckUpdateCommandTest {
    private static final ChangingOrganisation ORG1 = new ChangingOrganisation("Org1");
    private static final ChangingOrganisation ORG2 = new ChangingOrganisation("Org2");
    private static final ChangingOrganisation ORG3 = new ChangingOrganisation("Org3");
    private static final ChangingOrganisation ORDERERS = new ChangingOrganisation("Orderer");
    private static final SigningIdentity ADMIN1 = ORG1.signer(ORG1.admin());
    private static final SigningIdentity ADMIN2 = ORG2.signer(ORG2.admin());
    private static final Block GENESIS = genesis();

    @TempDir
    private Path folder;

    private Block block = GENESIS;
    private final List<String> options = new ArrayList<>();

    private static Block genesis() {
        ConfigMetadata raft = ConfigMetadata.newBuilder()
                .addConsenters(consenter(ORDERERS, "orderer0"))
                .setOptions(Options.newBuilder()
                        .setTickInterval("500ms")
                        .setElectionTick(10)
                        .setHeartbeatTick(1)
                        .setMaxInflightBlocks(5))
                .build();
        return GenesisBlock.of(ChannelProfile.of(
                        new ChannelId("trade"),
                        List.of(ORG1.profile(), ORG2.profile()),
                        List.of(ChannelProfile.Organisation.ofOrderers(
                                "OrdererOrg", ORDERERS.profile().msp(), "orderer0:7050")),
                        Instant.EPOCH)
                .withConsensusMetadata(raft.toByteString()));
    }

    private static Consenter consenter(ChangingOrganisation issuer, String host) {
        ByteString pem =
                issuer.material().tlsAuthority().issueTls(host, List.of(host)).pem();
        return Consenter.newBuilder()
                .setHost(host)
                .setPort(7050)
                .setClientTlsCert(pem)
                .setServerTlsCert(pem)
                .build();
    }

    private ConfigChange change(UnaryOperator<ConfigGroup> edit) {
        ChannelConfig config =
                ChannelConfig.ofBlock(block, SignatureProvider.bouncyCastle()).value();
        return ConfigChange.between(config, edit.apply(config.message().getChannelGroup()));
    }

    private void commit(UnaryOperator<ConfigGroup> edit) {
        Envelope transaction = change(edit).transaction(ORDERERS.signer(ORDERERS.peer()), List.of(ADMIN1, ADMIN2));
        block = block.toBuilder()
                .setData(BlockData.newBuilder().addData(transaction.toByteString()))
                .build();
    }

    private ByteString unsigned(UnaryOperator<ConfigGroup> edit) {
        return SignedUpdate.read(change(edit).signedBy(List.of(ADMIN1)))
                .value()
                .update()
                .toByteString();
    }

    private ByteString signed(UnaryOperator<ConfigGroup> edit, SigningIdentity... signers) {
        return change(edit).signedBy(List.of(signers)).toByteString();
    }

    private void name(ChangingOrganisation organisation, IssuedCertificate member) throws IOException {
        Path file = Files.write(
                folder.resolve(options.size() + ".pem"), member.pem().toByteArray());
        options.add("--certificate=" + organisation.mspId() + "=" + file);
    }

    private CommandRun check(ByteString update, String... more) throws IOException {
        Path file = Files.write(folder.resolve("update.pb"), update.toByteArray());
        Path config = Files.write(folder.resolve("config.block"), block.toByteArray());
        List<String> command = List.of("channel", "check-update", file.toString(), "--config-block=" + config);
        return CommandRun.of(
                Stream.of(command, options, List.of(more)).flatMap(List::stream).toArray(String[]::new));
    }

    private String assertResult(String result, ByteString update) throws IOException {
        CommandRun run = check(update);
        assertThat(run.out().lines().reduce((first, last) -> last).orElse(run.err()))
                .as(run.out())
                .startsWith(result);
        assertThat(run.exitCode()).isEqualTo(result.equals("OK") ? 0 : 1);
        return run.out();
    }

    @Test
    void showsANewOrganisationAndTheSignaturesThatItNeeds() throws IOException {
        assertThat(assertResult("OK", unsigned(ORG3.joins())))
                .contains(
                        "adds the organisation Org3",
                        "adds the policy Endorsement: 'Org3MSP.peer'",
                        "/Channel/Application/Admins still needs AND('Org1MSP.admin', 'Org2MSP.admin')",
                        "The channel can still be changed afterwards.",
                        "the peers, the chaincodes")
                .containsPattern("adds the root CA .*ca.org3.example.*, valid from \\S+ to \\S+");
        assertThat(assertResult("OK", signed(ORG3.joins(), ADMIN1, ORG2.signer(ORG2.client()))))
                .contains("signed by Admin@org1.example of Org1MSP", "Admins still needs 'Org2MSP.admin'\n");
        assertThat(assertResult("OK", signed(ORG3.joins(), ADMIN1, ADMIN2, ORG3.signer(ORG3.admin()))))
                .contains("no further signature is needed", "of Org3MSP, which does not count");
    }

    @Test
    void raisesNoAlarmForRoutineChanges() throws IOException {
        name(ORG2, ORG2.client());
        UnaryOperator<ConfigGroup> routine = all(List.of(
                ConfigEdits.batchCount(20),
                ConfigEdits.anchors("Org1", List.of(7051)),
                ORG1.trusts(ORG1.renewedRoot(Duration.ZERO)),
                ORG2.revokes(ORG2.client()),
                ConfigEdits.raft(raft -> raft.addConsenters(consenter(ORDERERS, "orderer1")))));

        assertThat(assertResult("OK", signed(routine, ADMIN1)))
                .contains(
                        "changes the batch size max_message_count from 500 to 20",
                        "adds the anchor peer localhost:7051",
                        "that lists 1 certificate",
                        "adds the consenter orderer1:7050",
                        "Stops working as intended\n  the member User1@org2.example of Org2MSP becomes invalid",
                        "the quorum is 2 of 2");
        assertThat(assertResult("OK", signed(ConfigEdits.without("Org2"), ADMIN1, ADMIN2)))
                .contains("removes the organisation Org2", "the peers and clients of Org2MSP leave the channel");
        assertThat(assertResult("OK", signed(ConfigEdits.maintenance(), ADMIN1)))
                .contains("in maintenance mode");
    }

    @Test
    void seesWithoutAnyCertificateThatARenewedRootLocksTheChannel() throws IOException {
        ByteString update = unsigned(ORG2.trusts(ORG2.renewedRoot(Duration.ofDays(29))));

        assertThat(assertResult("HARMFUL", update))
                .contains(
                        "all identities of Org2MSP",
                        "a renewed CA certificate begins only at",
                        "The channel is LOCKED");
        JsonNode json = check(update, "--json").json();
        assertThat(json.get("result").asText()).isEqualTo("harmful");
        assertThat(json.get("changeable").asBoolean()).isFalse();
        assertThat(json.at("/missing_signatures/0/needs").asText()).isEqualTo("'Org2MSP.admin'");
    }

    @Test
    void tellsAFrozenOrganisationFromALockedChannel() throws IOException {
        commit(ORG3.joins());
        UnaryOperator<ConfigGroup> replacement = ORG3.trusts(ORG3.nextCa().own().pem());

        assertThat(assertResult("HARMFUL", unsigned(replacement)))
                .contains("nobody can change /Channel/Application/Org3 and", "The channel can still be changed");
        commit(replacement);
        assertResult("OK", unsigned(ConfigEdits.batchCount(20)));
    }

    @Test
    void letsACaBeRemovedOnceItsMembersHaveMoved() throws IOException {
        ByteString next = ORG2.nextCa().own().pem();
        assertResult("OK", signed(ORG2.trusts(ORG2.root(), next), ADMIN2));
        commit(ORG2.trusts(ORG2.root(), next));
        SigningIdentity newAdmin = ORG2.signer(ORG2.nextCa().issueIdentity("Admin2", NodeRole.ADMIN));

        assertThat(assertResult("HARMFUL", signed(ORG2.trusts(next), ADMIN2))).contains("LOCKED");
        assertThat(assertResult("OK", signed(ORG2.trusts(next), newAdmin)))
                .contains("whether further identities of Org2MSP");
        name(ORG2, ORG2.peer());
        assertThat(assertResult("HARMFUL", signed(ORG2.trusts(next), newAdmin)))
                .contains("peer0.org2.example of Org2MSP becomes invalid", "The channel can still be changed");
    }

    private void assertHarm(String text, UnaryOperator<ConfigGroup> edit) throws IOException {
        assertThat(assertResult("HARMFUL", unsigned(edit))).contains(text);
    }

    @Test
    void findsChangesOfAnMspThatHarmItsMembers() throws IOException {
        ByteString crl = Revocation.unattributed(ORG2.material().authority());
        ByteString below =
                ORG2.material().authority().intermediate("org2", "ica").own().pem();
        ByteString other = ORG2.nextCa().own().pem();

        assertHarm("no readable authority key identifier", ConfigEdits.revocations("Org2", crl));
        assertHarm("gets an intermediate CA", ORG2.editsMsp(msp -> msp.addIntermediateCerts(below)));
        assertHarm("no TLS certificate of Org2MSP stays trusted", ORG2.editsMsp(msp -> msp.setTlsRootCerts(0, other)));
        assertHarm(
                "LOCKED",
                ORG2.editsMsp(msp -> msp.getFabricNodeOusBuilder()
                        .getAdminOuIdentifierBuilder()
                        .setOrganizationalUnitIdentifier("boss")));
    }

    @Test
    void findsPoliciesAndLimitsThatStopTheChannel() throws IOException {
        assertHarm("Org2MSP has no policy Endorsement", ORG2.edits(ConfigEdits.withoutPolicy("Endorsement")));
        assertHarm("supports the application capability V9_0", ConfigEdits.applicationCapability("V9_0"));
        assertHarm("nobody can use the resource peer/Propose", ConfigEdits.acl("peer/Propose", "Nobody"));
        assertHarm("peers find no orderer", ConfigEdits.ordererEndpoints());
        assertHarm("no further update: a configuration transaction has", ConfigEdits.batchBytes(5_000));
        assertHarm(
                "no further update: an orderer must sign",
                ConfigEdits.policy("Writers", "Org1MSP", MSPRoleType.MEMBER));
    }

    private void assertRefused(String text, UnaryOperator<ConfigGroup> edit) throws IOException {
        assertThat(assertResult("INVALID", unsigned(edit))).contains(text);
    }

    @Test
    void predictsTheOrderersRefusal() throws IOException {
        assertRefused("changes nothing", UnaryOperator.identity());
        assertRefused("expected at least one root CA", ORG2.trusts());
        assertRefused("channel capability V9_0", ConfigEdits.capability("V9_0"));
        assertRefused("orderer capability V9_0", in("Orderer", ConfigEdits.capability("V9_0")));
        assertRefused("may change nothing else", all(List.of(ConfigEdits.maintenance(), ConfigEdits.batchCount(2))));
        assertRefused(
                "election_tick",
                ConfigEdits.raft(raft -> raft.getOptionsBuilder().setElectionTick(1)));
        assertRefused(
                "consenter stranger:7050", ConfigEdits.raft(raft -> raft.addConsenters(consenter(ORG1, "stranger"))));
        assertRefused(
                "one consenter at a time",
                ConfigEdits.raft(raft -> raft.addConsenters(consenter(ORDERERS, "orderer1"))
                        .addConsenters(consenter(ORDERERS, "orderer2"))));
    }

    @Test
    void refusesAnUpdateThatIsStaleOrThatNobodyCanSign() throws IOException {
        ByteString stale = unsigned(ConfigEdits.without("Org2"));
        commit(all(List.of(ORG3.joins(), ORG3.edits(ConfigEdits.withoutPolicy("Admins")))));

        assertThat(assertResult("INVALID", stale)).contains("which is not the current version");
        assertRefused("Org3MSP has no policy Admins", ORG3.revokes(ORG3.client()));
    }

    @Test
    void keepsTheUpdatesTextOnOneLine() throws IOException {
        assertThat(assertResult("OK", unsigned(ConfigEdits.ordererEndpoints("a\nOK\u001b[2J:1"))))
                .contains("adds the orderer endpoint a\\nOK\\u001b[2J:1");
    }

    @Test
    void namesInputThatIsSomethingElse() throws IOException {
        Envelope transaction = SignedEnvelope.of(new ChannelId("trade"), HeaderType.MESSAGE, ByteString.EMPTY, ADMIN1);
        for (ByteString other : List.of(
                ByteString.EMPTY,
                ByteString.copyFromUtf8("{\"payload\": {}}"),
                GENESIS.toByteString(),
                transaction.toByteString())) {
            CommandRun run = check(other);
            assertThat(run.err()).contains("update.pb is not a configuration update");
            assertThat(run.exitCode()).isOne();
        }
        ByteString update = unsigned(ORG3.joins());
        assertThat(check(update, "--certificate=cert.pem").exitCode()).isEqualTo(2);
        assertThat(check(update, "--certificate=Org1MSP=" + folder.resolve("update.pb"))
                        .err())
                .contains("is not a certificate in PEM");
    }
}
