package dev.grapevine.crypto.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.MadeChannel;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.sign.SigningIdentity;
import java.util.Collections;
import java.util.List;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.junit.jupiter.api.Test;

class SignatureSetTest {
    private static final ByteString DATA = ByteString.copyFromUtf8("data");
    private static final Msp MSP = MadeChannel.msp(MadeChannel.ORG1);
    private static final SignedData FIRST = signedBy(0);
    private static final SignedData SECOND = signedBy(1);
    private static final SignedData FORGED = new SignedData(FIRST.identity(), DATA, SECOND.signature());

    private static SignedData signedBy(int peer) {
        SigningIdentity signer = MadeChannel.peer(MadeChannel.ORG1, peer);
        return new SignedData(signer.serialized(), DATA, signer.sign(DATA));
    }

    private static boolean areTwoMembers(SignedData... signatures) {
        var member = SignaturePolicy.role("Org1MSP", MSPRoleType.MEMBER);
        Policy two = SignaturePolicy.compile(SignaturePolicy.outOf(2, List.of(member, member)))
                .value();
        return SignatureSet.ofAll(List.of(signatures), MSP::deserialize)
                .evaluate(two)
                .isEmpty();
    }

    @Test
    void countsEachSignerOnce() {
        assertThat(areTwoMembers(FIRST, SECOND)).isTrue();
        assertThat(areTwoMembers(FIRST, signedBy(0))).isFalse();
    }

    @Test
    void aBadSignatureNeitherCountsNorUsesItsSignerUp() {
        assertThat(areTwoMembers(FORGED, SECOND)).isFalse();
        assertThat(areTwoMembers(FORGED, FIRST, SECOND)).isTrue();
    }

    @Test
    void aClientCountsOnlyWithAKnownIdentityAndItsOwnSignature() {
        assertThat(SignatureSet.ofClient(MSP.deserialize(FIRST.identity()), FIRST)
                        .isEmpty())
                .isFalse();
        assertThat(SignatureSet.ofClient(MSP.deserialize(FIRST.identity()), FORGED)
                        .isEmpty())
                .isTrue();
        assertThat(SignatureSet.ofClient(MSP.deserialize(DATA), FIRST).isEmpty())
                .isTrue();
    }

    @Test
    void tooManySignaturesSatisfyNothing() {
        assertThat(SignatureSet.of(Collections.nCopies(SignatureSet.MAX_SIGNATURES, FIRST), MSP::deserialize)
                        .isEmpty())
                .isFalse();
        assertThat(SignatureSet.of(Collections.nCopies(SignatureSet.MAX_SIGNATURES + 1, FIRST), MSP::deserialize)
                        .isEmpty())
                .isTrue();
    }
}
