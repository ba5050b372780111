package dev.grapevine.ledger.endorsement;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SatisfiabilityTest {
    private static final String MAJORITY = "/Channel/Application/Endorsement";
    private static final CollectionConfigPackage NONE = CollectionConfigPackage.getDefaultInstance();

    private static ChannelConfig config;

    @BeforeAll
    static void threeOrganisations(@TempDir Path folder) throws IOException {
        NetworkDescription network = NetworkDescription.local(folder, 3, 1);
        network.generate();
        config = ChannelConfig.ofBlock(
                        GenesisBlock.of(network.profile(new ChannelId("trade"))), SignatureProvider.fastest())
                .value();
    }

    @Test
    void aRemovedOrganisationMattersOnlyIfThePolicyNeedsIt() {
        Satisfiability after = new Satisfiability(changed(application -> application.removeGroups(group("Org3MSP"))));

        assertThat(after.obstacles(named(MAJORITY), NONE)).isEmpty();
        assertThat(after.obstacles(signed(peers(2, "Org1MSP", "Org2MSP", "Org3MSP")), NONE))
                .isEmpty();
        assertThat(after.obstacles(signed(peers(2, "Org1MSP", "Org3MSP")), NONE))
                .containsExactly("its endorsement policy AND('Org1MSP.peer', 'Org3MSP.peer') cannot be satisfied,"
                        + " because Org3MSP is not an organisation of the channel");
    }

    @Test
    void aMajorityNamesTheOrganisationsThatLackThePolicy() {
        assertThat(new Satisfiability(withoutEndorsement("Org2MSP")).obstacles(named(MAJORITY), NONE))
                .isEmpty();

        ChannelConfig after = withoutEndorsement("Org2MSP", "Org3MSP");
        assertThat(new Satisfiability(after).obstacles(named(MAJORITY), NONE))
                .containsExactly("its endorsement policy " + MAJORITY + " cannot be satisfied, because"
                        + " Org2MSP has no policy Endorsement, and Org3MSP has no policy Endorsement");
        assertThat(DemandText.of(after.policy(MAJORITY).demand()))
                .startsWith("OutOf(2, 'Org1MSP.peer', <the missing policy /Channel/Application/" + group("Org2MSP")
                        + "/Endorsement>");
    }

    @Test
    void anUnknownOrMalformedPolicyIsAnObstacle() {
        Satisfiability now = new Satisfiability(config);

        assertThat(now.obstacles(named("/Channel/Application/Audit"), NONE))
                .containsExactly(
                        "its endorsement policy /Channel/Application/Audit is not in the channel's configuration");
        assertThat(now.obstacles(ByteString.copyFromUtf8("junk"), NONE))
                .containsExactly("its endorsement policy is malformed");
        assertThat(now.obstacles(signed(peers(2, "Org1MSP")), NONE))
                .singleElement()
                .asString()
                .endsWith("it demands 2 of 1 signatures");
    }

    @Test
    void anOrganisationMayNeedSeveralPeers() {
        assertThat(new Satisfiability(config).obstacles(signed(peers(2, "Org1MSP", "Org1MSP")), NONE))
                .isEmpty();
    }

    @Test
    void anOrganisationWithoutValidIdentitiesCannotEndorse() {
        assertThat(new Satisfiability(config, principal -> Optional.of("has no valid identity"))
                        .obstacles(signed(peers(1, "Org1MSP")), NONE))
                .singleElement()
                .asString()
                .endsWith("Org1MSP has no valid identity");
    }

    @Test
    void aCollectionNeedsAMemberAndItsOwnEndorsers() {
        CollectionConfigPackage.Builder collections = CollectionConfigPackage.newBuilder();
        var orphan = collections
                .addConfigBuilder()
                .getStaticCollectionConfigBuilder()
                .setName("orphan");
        orphan.getMemberOrgsPolicyBuilder().setSignaturePolicy(peers(1, "Org9MSP"));
        var shared = collections
                .addConfigBuilder()
                .getStaticCollectionConfigBuilder()
                .setName("shared");
        shared.getMemberOrgsPolicyBuilder().setSignaturePolicy(peers(1, "Org1MSP", "Org9MSP"));
        shared.getEndorsementPolicyBuilder().setSignaturePolicy(peers(1, "Org9MSP"));

        String cause = " 'Org9MSP.peer' cannot be satisfied, because Org9MSP is not an organisation of the channel";
        assertThat(new Satisfiability(config).obstacles(named(MAJORITY), collections.build()))
                .containsExactly(
                        "its collection orphan has no members: the policy" + cause,
                        "its collection shared cannot be written: the endorsement policy" + cause);
    }

    private static ChannelConfig withoutEndorsement(String... mspIds) {
        return changed(application -> Stream.of(mspIds)
                .map(SatisfiabilityTest::group)
                .forEach(name -> application.putGroups(
                        name,
                        application.getGroupsOrThrow(name).toBuilder()
                                .removePolicies("Endorsement")
                                .build())));
    }

    private static String group(String mspId) {
        return config.application().organisation(new MspId(mspId)).orElseThrow().name();
    }

    private static ChannelConfig changed(Consumer<ConfigGroup.Builder> change) {
        Config.Builder next = config.message().toBuilder();
        ConfigGroup.Builder application = next.getChannelGroup().getGroupsOrThrow("Application").toBuilder();
        change.accept(application);
        next.getChannelGroupBuilder().putGroups("Application", application.build());
        return ChannelConfig.of(config.channel(), next.build(), config.provider())
                .value();
    }

    private static SignaturePolicyEnvelope peers(int needed, String... mspIds) {
        return SignaturePolicy.outOf(
                needed,
                Stream.of(mspIds)
                        .map(id -> SignaturePolicy.role(id, MSPRoleType.PEER))
                        .toList());
    }

    private static ByteString signed(SignaturePolicyEnvelope policy) {
        return ApplicationPolicy.newBuilder().setSignaturePolicy(policy).build().toByteString();
    }

    private static ByteString named(String path) {
        return ApplicationPolicy.newBuilder()
                .setChannelConfigPolicyReference(path)
                .build()
                .toByteString();
    }
}
