package dev.grapevine.crypto.msp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.policy.SignatureSet;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.BouncyCastle;
import dev.grapevine.crypto.sign.KnownSignatures;
import dev.grapevine.crypto.sign.SignatureBatch;
import dev.grapevine.crypto.sign.SignatureProvider;
import java.security.Provider;
import java.security.SignatureException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.bouncycastle.jcajce.provider.asymmetric.ec.SignatureSpi;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.junit.jupiter.api.Test;

/** A signature that this process has made or checked is not verified again, and vouches for nothing else. */
class KnownSignaturesTest {
    private static final ByteString MESSAGE = ByteString.copyFromUtf8("a transaction");
    private static final Organisation ORGANISATION = new Organisation();
    private static final IssuedCertificate PEER =
            ORGANISATION.material.nodes().get(0).identity();
    private static final IssuedCertificate USER =
            ORGANISATION.material.users().get(0).identity();

    private final CountingProvider arithmetic = new CountingProvider();
    private final SignatureProvider provider = SignatureProvider.of(arithmetic);
    private final X509SigningIdentity peer = signer(PEER);

    private X509SigningIdentity signer(IssuedCertificate keyOf) {
        return X509SigningIdentity.of(msp("SHA2"), PEER.pem(), keyOf.privateKey(), provider)
                .value();
    }

    /** Set up anew at each call, as by a channel's configuration. */
    private Msp msp(String hashFamily) {
        FabricMSPConfig.Builder config = ORGANISATION.config().toBuilder();
        config.getCryptoConfigBuilder().setSignatureHashFamily(hashFamily);
        return Msp.of(config.build(), MspVersion.V1_4_3, provider).value();
    }

    private Identity inChannel(IssuedCertificate certificate) {
        return Organisation.identity(msp("SHA2"), certificate);
    }

    @Test
    void ofAllOwnEndorsementsOnlyTheFirstIsEverVerified() {
        Identity validating = inChannel(PEER);

        for (int count = 0; count < 5; count++) {
            assertThat(validating.verify(peer.endorse(MESSAGE), MESSAGE)).isTrue();
        }

        assertThat(arithmetic.verifications).isEqualTo(1);
    }

    @Test
    void theSignatureOfAClientIsVerifiedOnce() {
        ByteString signature = peer.sign(MESSAGE);

        SignatureSet unused = SignatureSet.ofClient(
                msp("SHA2").deserialize(peer.serialized()), new SignedData(peer.serialized(), MESSAGE, signature));

        assertThat(inChannel(PEER).verify(signature, MESSAGE)).isTrue();
        assertThat(arithmetic.verifications).isEqualTo(1);
    }

    @Test
    void aBadSignatureStaysBadThoughAPolicyHasLetItsSignerIn() {
        ByteString forged = signer(USER).sign(MESSAGE);
        SignatureSet client = SignatureSet.ofClient(
                msp("SHA2").deserialize(peer.serialized()), new SignedData(peer.serialized(), MESSAGE, forged));

        assertThat(client.evaluate(SignaturePolicy.compile(SignaturePolicy.outOf(0, List.of()))
                        .value()))
                .isEmpty();

        assertThat(inChannel(PEER).verify(forged, MESSAGE)).isFalse();
    }

    @Test
    void aKnownSignatureCountsForNoOtherMessageSignerOrHash() {
        ByteString signature = peer.endorse(MESSAGE);

        assertThat(inChannel(PEER).verify(signature, MESSAGE.substring(1))).isFalse();
        assertThat(inChannel(USER).verify(signature, MESSAGE)).isFalse();
        assertThat(Organisation.identity(msp("SHA3"), PEER).verify(signature, MESSAGE))
                .isFalse();
        assertThat(Organisation.identity(msp("unknown"), PEER).verify(signature, MESSAGE))
                .isFalse();
    }

    @Test
    void aBatchAcceptsAKnownSignatureAndChecksAnyOther() {
        SignatureBatch batch = new SignatureBatch();

        var verdicts = Stream.of(
                        peer.endorse(MESSAGE), peer.sign(MESSAGE), signer(USER).sign(MESSAGE))
                .map(signature -> inChannel(PEER).verifyIn(batch, signature, MESSAGE))
                .toList();

        assertThat(verdicts).map(BooleanSupplier::getAsBoolean).containsExactly(true, true, false);
    }

    @Test
    void endorsementsByAKeyOfAnotherCertificateStayBad() {
        X509SigningIdentity mismatched = signer(USER);

        for (int count = 0; count < 2; count++) {
            assertThat(inChannel(PEER).verify(mismatched.endorse(MESSAGE), MESSAGE))
                    .isFalse();
        }
    }

    @Test
    void theOldestSignatureIsForgottenAndThenVerifiedAgain() {
        ByteString oldest = peer.endorse(MESSAGE);
        for (int count = 0; count < 2 * KnownSignatures.CAPACITY; count++) {
            peer.identity().remember(ByteString.copyFromUtf8("signature " + count), MESSAGE);
        }

        assertThat(inChannel(PEER).verify(oldest, MESSAGE)).isTrue();

        assertThat(arithmetic.verifications).isEqualTo(2);
    }

    /** Bouncy Castle's ECDSA, which counts its verifications. */
    private static final class CountingProvider extends Provider {
        private static final long serialVersionUID = 1;

        int verifications;

        CountingProvider() {
            super("counting", "1", "counts verifications");
            put("KeyFactory.EC", BouncyCastle.PROVIDER.get("KeyFactory.EC"));
            putService(new Service(this, "Signature", "SHA256withECDSA", "counted", null, null) {
                @Override
                public Object newInstance(Object parameter) {
                    return new SignatureSpi.ecDSA256() {
                        @Override
                        protected boolean engineVerify(byte[] signature) throws SignatureException {
                            verifications++;
                            return super.engineVerify(signature);
                        }
                    };
                }
            });
        }
    }
}
