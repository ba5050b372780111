package dev.grapevine.cli.update;

import static dev.grapevine.crypto.generate.ConfigEdits.all;
import static dev.grapevine.crypto.generate.ConfigEdits.in;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.generate.SignedEnvelope;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigUpdate;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Signatures, policies, refusals and input. */
@Tag("slow")
class CheckUpdateCommandTest extends CheckedChannel {
    @Test
    void showsANewOrganisationAndTheSignaturesThatItNeeds() throws IOException {
        assertThat(assertResult("OK", unsigned(ORG3.joins())))
                .contains(
                        "adds the organisation Org3",
                        "adds the policy Endorsement: 'Org3MSP.peer'",
                        "/Channel/Application/Admins still needs AND('Org1MSP.admin', 'Org2MSP.admin')",
                        "The channel can still be changed afterwards.",
                        "the chaincodes: with --config-block, no peer is asked")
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
                anchor("peer0.org1.example", 7051),
                ORG1.trusts(ORG1.renewedRoot(Duration.ZERO)),
                ORG2.revokes(ORG2.client())));

        assertThat(assertResult("OK", signed(routine, ADMIN1, ADMIN2)))
                .contains(
                        "changes the batch size max_message_count from 500 to 20",
                        "adds the anchor peer peer0.org1.example:7051",
                        "that lists 1 certificate",
                        "Stops working as intended\n  the member User1@org2.example of Org2MSP becomes invalid");
        assertThat(assertResult("UNCERTAIN", signed(ConfigEdits.without("Org2"), ADMIN1, ADMIN2)))
                .contains(
                        "removes the organisation Org2",
                        "the peers and clients of Org2MSP leave the channel",
                        "the definitions are not known");
        assertThat(assertResult("OK", signed(ConfigEdits.maintenance(), ADMIN1)))
                .contains("in maintenance mode");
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
        assertThat(assertResult("HARMFUL", unsigned(ConfigEdits.ordererEndpoints("a\nOK\u001b[2J:1"))))
                .contains("adds the orderer endpoint a\\nOK\\u001b[2J:1");
    }

    @Test
    void refusesTheBlockOfAnotherChannelOrWithoutAConfiguration() throws IOException {
        ByteString update = unsigned(ORG3.joins());
        ByteString foreign = ConfigUpdate.parseFrom(update).toBuilder()
                .setChannelId("other")
                .build()
                .toByteString();

        assertThat(assertResult("INVALID", foreign)).contains("the update is for channel 'other', not for trade");
        block = block.toBuilder().clearData().build();
        CommandRun run = check(update);
        assertThat(run.err()).contains("config.block");
        assertThat(run.exitCode()).isOne();
    }

    @Test
    void namesInputThatIsSomethingElse() throws IOException {
        Envelope transaction = SignedEnvelope.of(new ChannelId("trade"), HeaderType.MESSAGE, ByteString.EMPTY, ADMIN1);
        for (ByteString other : List.of(
                ByteString.EMPTY,
                ByteString.copyFromUtf8("{\"payload\": "),
                ByteString.copyFrom(Base64.getEncoder().encode(GENESIS.toByteArray())),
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
