package dev.grapevine.crypto.msp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.RefusedException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.CertificateList;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;

class RevocationListTest {
    private final Organisation organisation = new Organisation();
    private final CertificateAuthority authority = organisation.authority();
    private final IssuedCertificate stolen = authority.issueIdentity("stolen", NodeRole.PEER);
    private final IssuedCertificate lost = authority.issueIdentity("lost", NodeRole.CLIENT);

    private static Certificate certificate(IssuedCertificate issued) throws RefusedException {
        return Certificate.ofPem(issued.pem());
    }

    private RevocationList listOf(IssuedCertificate... revoked) throws RefusedException {
        return RevocationList.of(Revocation.list(authority, List.of(revoked)));
    }

    private static RevocationList withByte(RevocationList list, int place, int value) throws RefusedException {
        byte[] der = list.der().toByteArray();
        der[place] = (byte) value;
        return RevocationList.of(ByteString.copyFrom(der));
    }

    private static RevocationList withWrongSignature(RevocationList list) throws RefusedException {
        int last = list.der().size() - 1;
        return withByte(list, last, list.der().byteAt(last) ^ 1);
    }

    @Test
    void onlyAListThatItsCaHasSignedRevokes() throws Exception {
        Certificate ca = certificate(authority.own());
        RevocationList genuine = listOf(stolen);
        RevocationList forged = withWrongSignature(genuine);

        assertThat(genuine.revokes(certificate(stolen), ca)).isTrue();
        assertThat(genuine.whyIgnored(List.of(ca))).isEmpty();
        assertThat(forged.revokes(certificate(stolen), ca)).isFalse();
        assertThat(forged.whyIgnored(List.of(ca)).orElseThrow()).startsWith("no CA of the MSP has signed it");
        assertThat(RevocationList.of(Revocation.unattributed(authority))
                        .whyIgnored(List.of(ca))
                        .orElseThrow())
                .startsWith("it has no authority key identifier");
    }

    @Test
    void onlySignedListsWithAllItsSerialNumbersCoverAList() throws Exception {
        List<Certificate> cas = List.of(certificate(authority.own()));
        RevocationList both = listOf(stolen, lost);

        assertThat(both.isCoveredBy(List.of(listOf(stolen), listOf(lost)), cas)).isTrue();
        assertThat(both.isCoveredBy(List.of(both), List.of())).isTrue();
        assertThat(both.isCoveredBy(List.of(listOf(stolen)), cas)).isFalse();
        assertThat(both.isCoveredBy(List.of(withWrongSignature(both)), cas)).isFalse();
    }

    @Test
    void aMalformedTimeOrNameAndTrailingDataAreRefused() throws Exception {
        RevocationList list = listOf(stolen);
        List<Integer> places = Pattern.compile("\\d{12}Z|ca\\.org1\\.test")
                .matcher(list.der().toString(ISO_8859_1))
                .results()
                .map(MatchResult::start)
                .toList();

        assertThat(places)
                .hasSizeGreaterThan(2)
                .allSatisfy(place ->
                        assertThatThrownBy(() -> withByte(list, place, 0xff)).isInstanceOf(RefusedException.class));
        assertThatThrownBy(() -> RevocationList.of(list.der().concat(ByteString.copyFrom(new byte[1]))))
                .isInstanceOf(RefusedException.class);
    }

    @Test
    void aSignatureThatIsNoPairOfNumbersIsRefused() throws Exception {
        RevocationList list = listOf(stolen);
        int signature = list.der().size()
                - CertificateList.getInstance(list.der().toByteArray())
                        .getSignature()
                        .getOctets()
                        .length;

        assertThatThrownBy(() -> withByte(list, signature, 0x31)).hasMessageContaining("not an ECDSA signature");
    }

    @Test
    void theKeyIdentifierMayFollowOtherExtensionsButHaveNoConstructedSerialNumber() throws Exception {
        assertThat(withAuthority("3003800107").whyIgnored(List.of()).orElseThrow())
                .endsWith("identifier is 07");
        assertThat(withAuthority("3005800107a200").whyIgnored(List.of()).orElseThrow())
                .startsWith("it has no authority key identifier");
    }

    private RevocationList withAuthority(String hex) throws Exception {
        return RevocationList.of(ByteString.copyFrom(new X509v2CRLBuilder(
                        new X500Name("CN=ca"), authority.own().certificate().getNotBefore())
                .addExtension(Extension.cRLNumber, false, new ASN1Integer(1))
                .addExtension(
                        Extension.authorityKeyIdentifier, false, Hex.parse(hex).toByteArray())
                .build(new JcaContentSignerBuilder("SHA256withECDSA")
                        .build(authority.own().privateKey()))
                .getEncoded()));
    }
}
