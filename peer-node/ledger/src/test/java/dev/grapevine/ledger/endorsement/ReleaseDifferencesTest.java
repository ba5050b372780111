package dev.grapevine.ledger.endorsement;

import static dev.grapevine.ledger.HandmadeChannel.ADMIN1;
import static dev.grapevine.ledger.HandmadeChannel.CLIENT;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.idemix.IdemixClient;
import dev.grapevine.crypto.idemix.WireMessage;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureBatch;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.form.UndecidableException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.CombinedPrincipal;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.junit.jupiter.api.Test;

/** Wherever two releases judge a signer or a policy differently, the rules of every release notice that. Ordinary input is never suspected. */
class ReleaseDifferencesTest {
    private static final ByteString MESSAGE = ByteString.copyFromUtf8("message");
    private static final IdemixClient MEMBER = IdemixClient.named("member");
    private static final MSPPrincipal OF_ORG1 =
            SignaturePolicy.role(PEER1.mspId().name(), MSPRoleType.MEMBER);

    private final Random random = new Random(20270109);
    private final List<Judge> judges = judges();

    private record Judge(ChannelConfig config, Signatures signatures, EndorsementPolicies policies) {
        List<Signer> signers(SignedData signed) {
            return signatures.signers(List.of(signed), new SignatureBatch()).get();
        }
    }

    /** What each release has found, in the order of their rules, and whether they suspect a difference. */
    private record Findings(List<Boolean> accepted, boolean isSuspected) {
        static Findings of(List<Boolean> accepted, Set<Boolean> suspicions) {
            assertThat(suspicions)
                    .as("the same suspicion under all rules, and from the caches")
                    .hasSize(1);
            Findings findings = new Findings(accepted, suspicions.contains(true));
            assertThat(findings.isSuspected() || !findings.differ())
                    .as("%s", findings)
                    .isTrue();
            return findings;
        }

        boolean differ() {
            return accepted.contains(true) && accepted.contains(false);
        }
    }

    private static List<Judge> judges() {
        HandmadeChannel channel = new HandmadeChannel();
        channel.commit(channel.idemixOrganisation());
        return Stream.of(FabricRules.values())
                .map(rules -> channel.config().under(rules).value())
                .map(config ->
                        new Judge(config, new Signatures(config.msps()), new EndorsementPolicies(config.policies())))
                .toList();
    }

    private static SignedData signed(SigningIdentity signer) {
        return new SignedData(signer.serialized(), MESSAGE, signer.sign(MESSAGE));
    }

    private Findings ofSigner(SignedData signed) {
        List<Boolean> accepted = new ArrayList<>();
        Set<Boolean> suspicions = new HashSet<>();
        for (Judge judge : judges) {
            suspicions.add(judge.signatures().dependsOnRelease(signed));
            accepted.add(
                    judge.signatures().isByMember(signed, new SignatureBatch()).getAsBoolean());
            suspicions.add(judge.signatures().dependsOnRelease(signed));
        }
        return Findings.of(accepted, suspicions);
    }

    private Findings ofPolicy(ByteString policy) {
        List<Boolean> accepted = new ArrayList<>();
        Set<Boolean> suspicions = new HashSet<>();
        SignedData endorsement = signed(PEER1);
        for (Judge judge : judges) {
            Set<Boolean> outcomes = new HashSet<>();
            for (int round = 0; round < 2; round++) {
                long before = judge.policies().differencesMet();
                outcomes.add(
                        judge.policies().satisfiedBy(judge.signers(endorsement)).test(policy));
                suspicions.add(judge.policies().differencesMet() > before);
            }
            assertThat(outcomes).hasSize(1);
            accepted.add(outcomes.contains(true));
        }
        return Findings.of(accepted, suspicions);
    }

    private static ByteString outOf(int needed, MSPPrincipal principal) {
        return ApplicationPolicy.newBuilder()
                .setSignaturePolicy(SignaturePolicy.outOf(needed, List.of(principal)))
                .build()
                .toByteString();
    }

    private static MSPPrincipal combined(int depth, int parts) {
        List<MSPPrincipal> level = Collections.nCopies(parts, OF_ORG1);
        for (int above = 0; above < depth; above++) {
            level = List.of(MSPPrincipal.newBuilder()
                    .setPrincipalClassification(MSPPrincipal.Classification.COMBINED)
                    .setPrincipal(CombinedPrincipal.newBuilder()
                            .addAllPrincipals(level)
                            .build()
                            .toByteString())
                    .build());
        }
        return level.getFirst();
    }

    /** Returns a policy with so many gates around one rule. Each gate adds two levels of messages, and needs none of its rules. */
    private static ByteString nested(int gates) {
        ByteString rule = ByteString.fromHex("0800");
        for (int gate = 0; gate < gates; gate++) {
            rule = Fields.serialise(2, Fields.serialise(2, rule));
        }
        ByteString envelope = Fields.serialise(2, rule).concat(Fields.serialise(3, OF_ORG1.toByteString()));
        return ByteString.copyFrom(Fields.serialise(1, envelope).toByteArray());
    }

    private ByteString mutated(ByteString original) {
        byte[] bytes = original.toByteArray();
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        return ByteString.copyFrom(bytes);
    }

    @Test
    void ordinaryInputIsNotSuspected() {
        Findings good = new Findings(List.of(true, true, true, true), false);
        for (SigningIdentity signer : List.of(PEER1, PEER2, ADMIN1, CLIENT, MEMBER, IdemixClient.named("admin"))) {
            assertThat(ofSigner(signed(signer))).isEqualTo(good);
        }
        assertThat(ofPolicy(outOf(1, combined(8, 3)))).isEqualTo(good);
        assertThat(ofPolicy(outOf(0, OF_ORG1))).isEqualTo(good);
        assertThat(ofPolicy(HandmadeChannel.MAJORITY.toByteString()).isSuspected())
                .isFalse();
        assertThat(judges).noneMatch(judge -> judge.config().dependsOnRelease());
    }

    @Test
    void aBorrowedProofCountsOnlyUnderOlderRulesThoughItIsCached() {
        IdemixClient admin = IdemixClient.named("admin");
        IdemixClient impostor = MEMBER.with(IdemixClient.ROLE, admin.field(IdemixClient.ROLE))
                .with(IdemixClient.PROOF, admin.field(IdemixClient.PROOF));

        assertThat(ofSigner(signed(admin)).accepted()).containsOnly(true);
        assertThat(ofSigner(signed(impostor)).accepted()).containsExactly(true, true, true, false);
    }

    @Test
    void aSignatureThatAnOlderReleaseHasRememberedIsJudgedAnew() {
        SignedData plain = signed(MEMBER);
        ByteString longNonce = Fields.serialise(
                4, ByteString.fromHex("00").concat(plain.signature().substring(104)));
        SignedData padded =
                new SignedData(plain.identity(), MESSAGE, plain.signature().concat(longNonce));
        assertThat(judges.getFirst()
                        .config()
                        .msps()
                        .deserializeAny(plain.identity())
                        .value()
                        .verifyAndRemember(padded.signature(), MESSAGE))
                .isTrue();

        assertThat(ofSigner(padded).accepted()).containsExactly(true, true, true, false);
    }

    @Test
    void aCommitmentAtInfinityIsHashedInOneFormOnlyByTheNewestRelease() {
        SignedData signed = new SignedData(MEMBER.serialized(), MESSAGE, MEMBER.signAtInfinity(MESSAGE));

        assertThat(ofSigner(signed).accepted()).containsExactly(false, false, false, true);
    }

    @Test
    void noMutatedIdemixIdentityDiffersUnnoticed() {
        int differing = 0;
        for (int round = 0; round < 60; round++) {
            IdemixClient changed = new IdemixClient(mutated(MEMBER.idBytes()), MEMBER.secret(), MEMBER.blinding());
            differing += ofSigner(signed(changed)).differ() ? 1 : 0;
        }
        assertThat(differing).isPositive();
    }

    @Test
    void noMutatedCertificateIsSuspectedByOnlySomeReleases() throws InvalidProtocolBufferException {
        SignedData good = signed(PEER1);
        ByteString der = Pem.first(SerializedIdentity.parseFrom(good.identity()).getIdBytes())
                .orElseThrow()
                .content();
        int suspected = 0;
        for (int round = 0; round < 600; round++) {
            ByteString identity = WireMessage.of(
                    ByteString.copyFromUtf8(PEER1.mspId().name()), Pem.encode("CERTIFICATE", mutated(der)));
            suspected += ofSigner(new SignedData(identity, MESSAGE, good.signature()))
                            .isSuspected()
                    ? 1
                    : 0;
        }
        assertThat(suspected).isPositive();
    }

    @Test
    void noMutatedPolicyDiffersUnnoticed() {
        int differing = 0;
        for (int round = 0; round < 200; round++) {
            int parts = random.nextInt(20) == 0 ? 1023 + random.nextInt(3) : 1;
            ByteString policy = outOf(random.nextInt(4) - 1, combined(random.nextInt(11), parts));
            differing +=
                    ofPolicy(random.nextBoolean() ? policy : mutated(policy)).differ() ? 1 : 0;
        }
        assertThat(differing).isGreaterThan(20);
    }

    @Test
    void onlyFabric25ReadsAPolicyBeyondTenThousandLevels() {
        assertThat(ofPolicy(nested(4_998))).isEqualTo(new Findings(List.of(true, true, true, true), false));
        assertThat(ofPolicy(nested(4_999)).accepted()).containsExactly(true, true, false, false);
        assertThat(ofPolicy(nested(EndorsementPolicies.MAX_DEPTH / 2 - 2)).accepted())
                .containsExactly(true, true, false, false);
        assertThatThrownBy(() -> ofPolicy(nested(EndorsementPolicies.MAX_DEPTH / 2)))
                .isInstanceOf(UndecidableException.class)
                .hasMessageContaining("levels of messages");
    }
}
