package dev.grapevine.crypto.msp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.sign.EcdsaSignature;
import dev.grapevine.crypto.sign.SignatureProvider;
import java.io.IOException;
import java.math.BigInteger;
import java.security.interfaces.ECPublicKey;
import java.util.List;
import java.util.function.BinaryOperator;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.junit.jupiter.api.Test;

class SanitisingTest {
    private final Organisation organisation = new Organisation();
    private final Msp msp = organisation.msp();
    private final IssuedCertificate low = organisation.authority().issueIdentity("peer", NodeRole.PEER);

    @Test
    void aCertificateWithHighSIsTheSameIdentityUnderAnotherPkiId() throws IOException {
        Identity lowS = Organisation.identity(msp, low);
        Identity highS =
                msp.deserialize(Organisation.serialized(highS(low.pem()))).value();
        assertThat(highS.validate()).isEmpty();
        assertThat(highS.identifier()).isEqualTo(lowS.identifier());
        assertThat(highS.pkiId()).isNotEqualTo(lowS.pkiId());
        assertThat(highS.canonical()).isEqualTo(lowS.serialized()).isNotEqualTo(highS.serialized());
    }

    @Test
    void ourOwnIdentityIsSerialisedWithLowS() throws IOException {
        X509SigningIdentity own = X509SigningIdentity.of(
                        msp, highS(low.pem()), low.privateKey(), SignatureProvider.bouncyCastle())
                .value();
        assertThat(own.serialized()).isEqualTo(Organisation.serialized(low.pem()));
        assertThat(own.pkiId()).isEqualTo(own.identity().pkiId());
    }

    @Test
    void aRootWithHighSIsGoodToo() {
        assertThat(organisation
                        .setUp(MspVersion.V1_4_3, config -> {
                            try {
                                return config.clearFabricNodeOus()
                                        .addAdmins(low.pem())
                                        .setRootCerts(0, highS(config.getRootCerts(0)));
                            } catch (IOException e) {
                                throw new AssertionError(e);
                            }
                        })
                        .isAccepted())
                .isTrue();
    }

    /** Each of these values solves the equation modulo the order, but Go demands that s lies between zero and the order. */
    @Test
    void aCertificateWhoseSIsOutOfRangeIsRefused() throws IOException {
        List<BinaryOperator<BigInteger>> changes = List.of(
                (order, s) -> order.add(s), (order, s) -> order.add(order).subtract(s), (order, s) -> s.negate());
        for (BinaryOperator<BigInteger> change : changes) {
            assertThat(msp.deserialize(Organisation.serialized(withS(low.pem(), change)))
                            .accepted())
                    .isEmpty();
        }
    }

    private ByteString highS(ByteString pem) throws IOException {
        return withS(pem, BigInteger::subtract);
    }

    /** @param change computes the new s from the order of the curve and the old s */
    private ByteString withS(ByteString pem, BinaryOperator<BigInteger> change) throws IOException {
        org.bouncycastle.asn1.x509.Certificate certificate = org.bouncycastle.asn1.x509.Certificate.getInstance(
                Pem.first(pem).orElseThrow().content().toByteArray());
        BigInteger order = ((ECPublicKey)
                        organisation.authority().own().certificate().getPublicKey())
                .getParams()
                .getOrder();
        EcdsaSignature signature = EcdsaSignature.parse(
                        ByteString.copyFrom(certificate.getSignature().getOctets()))
                .orElseThrow();
        ByteString der = new EcdsaSignature(signature.r(), change.apply(order, signature.s())).toDer();
        DERSequence changed = new DERSequence(new ASN1Encodable[] {
            certificate.getTBSCertificate(), certificate.getSignatureAlgorithm(), new DERBitString(der.toByteArray())
        });
        return Pem.encode("CERTIFICATE", ByteString.copyFrom(changed.getEncoded()));
    }
}
