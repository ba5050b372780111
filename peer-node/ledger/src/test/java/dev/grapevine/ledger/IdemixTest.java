package dev.grapevine.ledger;

import static dev.grapevine.ledger.HandmadeChannel.ADMIN1;
import static dev.grapevine.ledger.HandmadeChannel.ADMIN2;
import static dev.grapevine.ledger.Policies.a;
import static dev.grapevine.ledger.Policies.outOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.idemix.IdemixClient;
import dev.grapevine.crypto.idemix.WireMessage;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.util.List;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.msp.IdemixMSPConfig;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Covers what a recording of Go peers cannot: the reasons of invalid transactions, and a configuration that may not follow. */
class IdemixTest {
    private static final IdemixClient MEMBER = IdemixClient.named("member");
    private static final IdemixClient ADMIN = IdemixClient.named("admin");
    private static final IdemixClient FALSE_ADMIN = MEMBER.with(IdemixClient.ROLE, ADMIN.field(IdemixClient.ROLE));

    private final HandmadeChannel channel = new HandmadeChannel();

    @BeforeEach
    void addTheOrganisation() {
        channel.with(
                "shop",
                Policies.of(outOf(1, a(MSPRoleType.ADMIN, IdemixClient.MSP))),
                CollectionConfigPackage.getDefaultInstance());
        assertThat(channel.codes(channel.idemixOrganisation())).containsExactly(VALID);
    }

    private Envelope write(SigningIdentity creator, String chaincode, SigningIdentity... endorsers) {
        return channel.draft(creator, chaincode, ChaincodeChanges.of(chaincode).write("key", "value"))
                .endorsedBy(List.of(endorsers));
    }

    private String reason(SigningIdentity creator, SigningIdentity... endorsers) {
        return channel.commit(write(creator, "shop", endorsers))
                .reasons()
                .get(0)
                .text();
    }

    @Test
    void aForgedCreatorIsExplained() {
        assertThat(reason(FALSE_ADMIN, ADMIN))
                .isEqualTo("The creator is an Idemix identity of AnonymousMSP, but its identity is not valid (the proof"
                        + " shows no credential of this MSP for the claimed OU and role).");
    }

    @Test
    void endorsementsThatDoNotCountAreExplained() {
        assertThat(reason(MEMBER, FALSE_ADMIN, MEMBER, IdemixClient.named("same-member")))
                .contains("The transaction lacks 'AnonymousMSP.admin'.")
                .containsSubsequence(
                        "of an Idemix identity of AnonymousMSP does not count, because its identity is not valid",
                        "because it is a duplicate",
                        "because it lacks the role admin");
    }

    @Test
    void onlyTheIdemixAdministratorMayChangeItsOrganisation() {
        Envelope unauthorised = channel.idemixChange(List.of(ADMIN1, ADMIN2, MEMBER, FALSE_ADMIN));
        Envelope forged = channel.idemixChange(List.of(FALSE_ADMIN));

        for (Envelope refused : List.of(unauthorised, forged)) {
            assertThatThrownBy(() -> channel.commit(refused))
                    .isInstanceOf(UndecidableException.class)
                    .hasMessageContaining("mod_policy Admins");
        }
        assertThat(channel.codes(channel.idemixChange(List.of(ADMIN)))).containsExactly(VALID);
    }

    @Test
    void anUnusableMspMayNotFollow() {
        Envelope update = channel.configuration(IdemixTest::withBrokenRevocationKey);

        assertThatThrownBy(() -> channel.commit(update))
                .isInstanceOf(UndecidableException.class)
                .hasMessageContaining("the revocation key is not");
    }

    @Test
    void aStoredConfigurationWithAnUnusableMspIsReadButValidatesNoTransaction() {
        Config.Builder stored = channel.config().message().toBuilder();
        stored.setChannelGroup(withBrokenRevocationKey(stored.getChannelGroup()));

        ChannelRules rules = new ChannelRules(ChannelConfig.of(
                        HandmadeChannel.NAME, stored.build(), channel.config().provider())
                .value());

        assertThatThrownBy(rules::requireJudgeable)
                .isInstanceOf(UndecidableException.class)
                .hasMessageContaining("the revocation key is not");
    }

    @Test
    void anIssuerOfAnotherSchemeStopsValidationOnlyWhereItsMembersCount() {
        channel.with(
                "abroad",
                Policies.of(outOf(1, a(MSPRoleType.MEMBER, "AnonymousMSP2"))),
                CollectionConfigPackage.getDefaultInstance());
        assertThat(channel.codes(channel.configuration(root -> with(
                        root,
                        IdemixMSPConfig.newBuilder()
                                .setName("AnonymousMSP2")
                                .setIpk(ByteString.copyFrom(new byte[96]))))))
                .containsExactly(VALID);
        SigningIdentity foreigner = new Foreigner();

        // The policy of the chaincode does not name the foreigner's MSP.
        assertThat(channel.codes(write(MEMBER, "shop", foreigner, ADMIN))).containsExactly(VALID);
        assertThat(reason(MEMBER, foreigner)).contains("does not name its organisation");
        assertThat(channel.config().dependsOnRelease()).isFalse();
        assertThat(channel.config()
                        .msps()
                        .deserializeAny(foreigner.serialized())
                        .rejection()
                        .detail())
                .isEqualTo(
                        "the members of the Idemix MSP AnonymousMSP2 cannot be verified: its issuer uses the scheme BBS+, which Grapevine does not support");

        assertThatThrownBy(() -> channel.commit(write(foreigner, "shop", ADMIN)))
                .isInstanceOf(UndecidableException.class)
                .hasMessageContainingAll("BBS+", "has a creator of that MSP");

        assertThatThrownBy(() -> channel.commit(write(MEMBER, "abroad", foreigner)))
                .isInstanceOf(UndecidableException.class)
                .hasMessageContaining("has an endorser of that MSP");
    }

    private record Foreigner() implements SigningIdentity {
        @Override
        public MspId mspId() {
            return new MspId("AnonymousMSP2");
        }

        @Override
        public ByteString serialized() {
            return WireMessage.of(ByteString.copyFromUtf8(mspId().name()), MEMBER.idBytes());
        }

        @Override
        public PkiId pkiId() {
            return MEMBER.pkiId();
        }

        @Override
        public ByteString sign(ByteString payload) {
            return MEMBER.sign(payload);
        }
    }

    private static ConfigGroup withBrokenRevocationKey(ConfigGroup root) {
        return with(
                root,
                IdemixMSPConfig.newBuilder().setName("BrokenMSP").setRevocationPk(ByteString.copyFromUtf8("no key")));
    }

    /** Adds an organisation. The last occurrence of a field counts, so its MSP differs from the recorded one in the given fields. */
    private static ConfigGroup with(ConfigGroup root, IdemixMSPConfig.Builder changes) {
        MSPConfig.Builder msp = IdemixClient.mspConfig().toBuilder();
        msp.setConfig(msp.getConfig().concat(changes.build().toByteString()));
        ConfigGroup.Builder organisation = IdemixClient.organisation().toBuilder();
        organisation.putValues(
                "MSP",
                organisation.getValuesOrThrow("MSP").toBuilder()
                        .setValue(msp.build().toByteString())
                        .build());
        return root.toBuilder()
                .putGroups(
                        "Application",
                        root.getGroupsOrThrow("Application").toBuilder()
                                .putGroups("Broken", organisation.build())
                                .build())
                .build();
    }
}
