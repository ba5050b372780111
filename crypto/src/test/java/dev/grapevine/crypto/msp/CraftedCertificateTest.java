package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.BIT_STRING;
import static dev.grapevine.crypto.sign.DerCursor.INTEGER;
import static dev.grapevine.crypto.sign.DerCursor.OBJECT_IDENTIFIER;
import static dev.grapevine.crypto.sign.DerCursor.OCTET_STRING;
import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;
import static dev.grapevine.crypto.sign.DerCursor.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.RefusedException;
import java.math.BigInteger;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.math.ec.ECPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Certificates are parsed before anyone is authenticated. The timeout ends a parser that takes quadratic time. */
@Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CraftedCertificateTest {
    private static final ECPoint POINT = ECNamedCurveTable.getByName("P-256").getG();
    private static final ByteString KEY = ByteString.copyFrom(POINT.getEncoded(false));
    private static final ByteString P256 = ByteString.fromHex("06072a8648ce3d020106082a8648ce3d030107");
    private static final ByteString ZERO = ByteString.fromHex("00");
    private static final int COLLIDING_PAIRS = 11;
    private static final int COLLISIONS = 100_000;

    @Test
    void refusesACompressedKeyInsideAnOctetString() {
        ByteString wrapped = value(OCTET_STRING, ByteString.copyFrom(POINT.getEncoded(true)));
        assertThatThrownBy(() -> certificate(BigInteger.ONE, wrapped)).isInstanceOf(RefusedException.class);
    }

    @Test
    void namesOnlyTheSizeOfAHugeSerialNumber() throws RefusedException {
        assertThat(certificate(BigInteger.valueOf(255), KEY).toString()).endsWith("(serial ff)");
        assertThat(certificate(BigInteger.ONE.shiftLeft(2_000), KEY).toString()).endsWith("(serial of 2001 bits)");
    }

    @Test
    @Tag("full")
    void readsPoliciesWithEqualHashCodes() throws RefusedException {
        ByteString policies = colliding(name -> sequence(value(OBJECT_IDENTIFIER, name)));
        assertThat(withExtension("551d20", policies).isCa()).isFalse();
    }

    @Test
    @Tag("full")
    void readsPolicyMappingsWithEqualHashCodes() throws RefusedException {
        ByteString one = value(OBJECT_IDENTIFIER, ZERO);
        ByteString from = colliding(name -> sequence(value(OBJECT_IDENTIFIER, name), one));
        ByteString to = colliding(name -> sequence(one, value(OBJECT_IDENTIFIER, name)));
        assertThat(withExtension("551d21", from.concat(to)).isCa()).isFalse();
    }

    @Test
    void readsMailboxConstraintsWithEqualHashCodes() throws RefusedException {
        ByteString local = ByteString.copyFromUtf8("a@");
        ByteString mailboxes = colliding(name -> sequence(value(AlternativeNames.EMAIL, local.concat(name))));
        Certificate certificate = withExtension("551d1e", value(0xa0, mailboxes));
        assertThat(certificate.extensions().nameConstraints()).isPresent();
    }

    @Test
    void keepsNoHugeIdentityInMemory() {
        Organisation organisation = new Organisation();
        Msp msp = organisation.msp();
        ByteString pem = organisation.authority().own().pem();
        ByteString usual = Organisation.serialized(pem);
        ByteString huge = Organisation.serialized(pem.concat(ByteString.copyFrom(new byte[100_000])));
        assertThat(msp.deserialize(usual).value())
                .isSameAs(msp.deserialize(usual).value());
        assertThat(msp.deserialize(huge).value())
                .isNotSameAs(msp.deserialize(huge).value());
    }

    /** Encodes different names that all have one hash code, as texts and as bytes. */
    private static ByteString colliding(UnaryOperator<ByteString> encoding) {
        List<String> pairs = List.of("a{", "b\\", "c=");
        List<ByteString> encoded = IntStream.range(0, COLLISIONS)
                .mapToObj(number -> {
                    StringBuilder name = new StringBuilder();
                    for (int rest = number; name.length() < 2 * COLLIDING_PAIRS; rest /= pairs.size()) {
                        name.append(pairs.get(rest % pairs.size()));
                    }
                    return encoding.apply(ByteString.copyFromUtf8(name.toString()));
                })
                .toList();
        return ByteString.copyFrom(encoded);
    }

    private static Certificate withExtension(String oid, ByteString content) throws RefusedException {
        ByteString name = value(OBJECT_IDENTIFIER, ByteString.fromHex(oid));
        return certificate(BigInteger.ONE, KEY, sequence(name, value(OCTET_STRING, sequence(content))));
    }

    private static Certificate certificate(BigInteger serial, ByteString key, ByteString... extensions)
            throws RefusedException {
        ByteString algorithm = sequence(ByteString.fromHex("06082a8648ce3d040302"));
        ByteString time = value(Asn1Times.UTC, ByteString.copyFromUtf8("260101000000Z"));
        ByteString signed = sequence(
                ByteString.fromHex("a003020102"),
                value(INTEGER, ByteString.copyFrom(serial.toByteArray())),
                algorithm,
                sequence(),
                sequence(time, time),
                sequence(),
                sequence(sequence(P256), value(BIT_STRING, ZERO.concat(key))),
                value(0xa3, sequence(extensions)));
        ByteString der = sequence(signed, algorithm, value(BIT_STRING, ZERO));
        return Certificate.ofDer(ByteString.copyFrom(der.toByteArray()));
    }

    private static ByteString sequence(ByteString... parts) {
        return value(SEQUENCE, ByteString.copyFrom(List.of(parts)));
    }
}
