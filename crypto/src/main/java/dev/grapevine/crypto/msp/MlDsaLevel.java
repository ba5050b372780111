package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.BIT_STRING;
import static dev.grapevine.crypto.sign.DerCursor.OBJECT_IDENTIFIER;
import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.DerCursor;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Optional;
import java.util.stream.Stream;

/** The parameter sets of ML-DSA (FIPS 204). One object identifier names both the keys and the signatures of each. */
enum MlDsaLevel {
    ML_DSA_44(17, 1312),
    ML_DSA_65(18, 1952),
    ML_DSA_87(19, 2592);

    private static final String NAME = "ML-DSA";

    private final int lastArc;
    private final int keyBytes;

    MlDsaLevel(int lastArc, int keyBytes) {
        this.lastArc = lastArc;
        this.keyBytes = keyBytes;
    }

    static Optional<MlDsaLevel> of(String oid) {
        return Stream.of(values())
                .filter(level -> oid.equals("2.16.840.1.101.3.4.3." + level.lastArc))
                .findFirst();
    }

    int keyBytes() {
        return keyBytes;
    }

    /** Verifies a signature with an empty context. */
    boolean verifies(ByteString key, ByteString signature, ByteString message) {
        ByteString oid =
                DerCursor.value(OBJECT_IDENTIFIER, ByteString.fromHex("6086480165030403%02x".formatted(lastArc)));
        ByteString bits =
                DerCursor.value(BIT_STRING, ByteString.copyFrom(new byte[1]).concat(key));
        ByteString info =
                DerCursor.value(SEQUENCE, DerCursor.value(SEQUENCE, oid).concat(bits));
        try {
            Signature engine = Signature.getInstance(NAME);
            engine.initVerify(KeyFactory.getInstance(NAME).generatePublic(new X509EncodedKeySpec(info.toByteArray())));
            engine.update(message.asReadOnlyByteBuffer());
            return engine.verify(signature.toByteArray());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime lacks " + NAME, e);
        } catch (GeneralSecurityException malformedSignature) {
            return false;
        }
    }
}
