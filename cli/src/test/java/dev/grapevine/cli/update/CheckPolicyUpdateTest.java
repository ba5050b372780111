package dev.grapevine.cli.update;

import static dev.grapevine.crypto.generate.ConfigEdits.all;
import static dev.grapevine.crypto.generate.ConfigEdits.in;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.sign.SignatureProvider;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ImplicitMetaPolicy;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.OrganizationUnit;
import org.hyperledger.fabric.protos.common.Policy;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each policy is judged with the signers that it gets in use. No certificate of a member is known, unless a test names one. */
@Tag("slow")
class CheckPolicyUpdateTest extends CheckedChannel {
    private static final MSPPrincipal ADMIN = SignaturePolicy.role("Org1MSP", MSPRoleType.ADMIN);

    @Test
    void noPolicyOfAChannelBecomesUnsatisfiableOrOpenWithoutAnAlarm() throws IOException {
        List<String> paths = new ArrayList<>();
        addPolicies(
                paths,
                "",
                ChannelConfig.ofBlock(block, SignatureProvider.bouncyCastle())
                        .value()
                        .message()
                        .getChannelGroup());
        assertThat(paths).contains("/Readers", "/Orderer/BlockValidation", "/Application/Org1/Endorsement");

        for (String path : paths) {
            assertThat(check(unsigned(replace(path, SignaturePolicy.outOf(2, List.of(ADMIN)))))
                            .out())
                    .as(path)
                    .containsPattern("\nHARMFUL|\nINVALID");
            assertHarm("needs no signature", replace(path, SignaturePolicy.outOf(0, List.of(ADMIN))));
        }
    }

    private static void addPolicies(List<String> paths, String path, ConfigGroup group) {
        group.getPoliciesMap().keySet().forEach(name -> paths.add(path + "/" + name));
        group.getGroupsMap().forEach((name, below) -> addPolicies(paths, path + "/" + name, below));
    }

    private static UnaryOperator<ConfigGroup> replace(String path, SignaturePolicyEnvelope policy) {
        int slash = path.indexOf('/', 1);
        return slash < 0
                ? ConfigEdits.policy(path.substring(1), policy)
                : in(path.substring(1, slash), replace(path.substring(slash), policy));
    }

    @Test
    void seesThatARequestHasOneSignature() throws IOException {
        Policy all = Policy.newBuilder()
                .setType(Policy.PolicyType.IMPLICIT_META_VALUE)
                .setValue(ImplicitMetaPolicy.newBuilder()
                        .setRule(ImplicitMetaPolicy.Rule.ALL)
                        .setSubPolicy("Readers")
                        .build()
                        .toByteString())
                .build();

        assertHarm(
                "the peers of Org1MSP can no longer read from orderers",
                channel -> channel.toBuilder()
                        .putPolicies(
                                "Readers",
                                channel.getPoliciesOrThrow("Readers").toBuilder()
                                        .setPolicy(all)
                                        .build())
                        .build());
        assertHarm(
                "nobody can use the resource event/Block: no single signature",
                ConfigEdits.acl("event/Block", "/Channel/Application/Admins"));
        assertOk(ConfigEdits.acl("event/Block", "/Channel/Application/Org1/Admins"));
    }

    @Test
    void doubtsAnAclThatNoPeerFollows() throws IOException {
        assertUncertain("the ACL of peer/propose", ConfigEdits.acl("peer/propose", "Writers"));
        assertUncertain(
                "the ACL of _lifecycle/InstallChaincode", ConfigEdits.acl("_lifecycle/InstallChaincode", "Writers"));
    }

    @Test
    void takesAnEmptyAclForTheDefaultAsAGoPeerDoes() throws IOException {
        assertOk(ConfigEdits.acl("peer/Propose", ""));
    }

    @Test
    void judgesTheDefaultThatReplacesARemovedAcl() throws IOException {
        commit(all(List.of(
                ConfigEdits.acl("peer/Propose", "Readers"), in("Application", ConfigEdits.withoutPolicy("Writers")))));

        assertHarm("nobody can use the resource peer/Propose", ConfigEdits.acl("event/Block", "Readers"));
    }

    @Test
    void callsAChannelLockedIfPeersWouldRefuseTheCorrection() throws IOException {
        MSPPrincipal orderer = SignaturePolicy.role(ORDERERS.mspId(), MSPRoleType.MEMBER);

        assertLocked(
                "a Raft block has one signature",
                replace("/Orderer/BlockValidation", SignaturePolicy.outOf(2, List.of(orderer, orderer))));
    }

    @Test
    void asksForTheSignersThatARoleDoesNotImply() throws IOException {
        UnaryOperator<ConfigGroup> twoAdmins =
                ORG1.edits(ConfigEdits.policy("Admins", SignaturePolicy.outOf(2, List.of(ADMIN, ADMIN))));
        MSPPrincipal unit = MSPPrincipal.newBuilder()
                .setPrincipalClassification(MSPPrincipal.Classification.ORGANIZATION_UNIT)
                .setPrincipal(OrganizationUnit.newBuilder()
                        .setMspIdentifier("Org1MSP")
                        .setOrganizationalUnitIdentifier("board")
                        .build()
                        .toByteString())
                .build();

        assertUncertain(
                "no known member is",
                ORG1.edits(ConfigEdits.policy("Admins", SignaturePolicy.outOf(1, List.of(unit)))));
        assertUncertain("more signers of one organisation than are known", twoAdmins);
        MSPPrincipal ofOrderers = SignaturePolicy.role(ORDERERS.mspId(), MSPRoleType.MEMBER);
        assertUncertain(
                "more signers",
                ORG1.edits(ConfigEdits.policy("Admins", SignaturePolicy.outOf(2, List.of(ofOrderers, ofOrderers)))));
        name(ORG1, ORG1.admin());
        name(ORG1, ORG1.material().authority().issueIdentity("Admin2", NodeRole.ADMIN));
        assertOk(twoAdmins);
    }

    @Test
    void findsANewOrganisationWhosePolicyNamesAnotherMsp() throws IOException {
        assertHarm(
                "of Org3MSP cannot read from peers",
                all(List.of(ORG3.joins(), ORG3.edits(ConfigEdits.policy("Readers", "Org3", MSPRoleType.MEMBER)))));
    }
}
