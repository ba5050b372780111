package dev.grapevine.interop.release;

import com.google.protobuf.ByteString;
import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets recorded members sign new messages, although their keys are gone. A twin is a certificate of the same length with another P-256 key and a new
 * signature, so it can replace the original in any message. All twins have the same key, and a certificate gets one only if a known CA has issued it.
 */
final class Twins {
    private static final Pattern PEM =
            Pattern.compile("(?<=-----BEGIN CERTIFICATE-----\n)[A-Za-z0-9+/=\n]+(?=\n-----END)");
    private static final String ALGORITHM = "SHA256withECDSA";

    private final KeyPair key;
    private final Set<PublicKey> authorities = new HashSet<>();
    private final Map<String, String> twins = new HashMap<>();

    Twins() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        key = generator.generateKeyPair();
    }

    /** Replaces the certificates in a message that has one character for each byte. A CA must have appeared before its members. */
    String in(String message) {
        return PEM.matcher(message).replaceAll(found -> twins.computeIfAbsent(found.group(), this::twin));
    }

    /** Signs a payload for the twin of an identity. If the recorded signature was wrong, that is returned. */
    ByteString signAgain(String identity, ByteString message, ByteString signature, ByteString payload)
            throws GeneralSecurityException {
        Matcher found = PEM.matcher(identity);
        if (!found.find()
                || !isLow(signature.toByteArray())
                || !verifies(parse(found.group()).getPublicKey(), message.toByteArray(), signature.toByteArray())) {
            return signature;
        }
        return ByteString.copyFrom(sign(payload.toByteArray(), this::isLow));
    }

    private String twin(String base64) {
        try {
            X509Certificate original = parse(base64);
            if (original.getBasicConstraints() >= 0) {
                authorities.add(original.getPublicKey());
            }
            byte[] signed = original.getTBSCertificate();
            byte[] signature = original.getSignature();
            if (authorities.stream().noneMatch(authority -> verifies(authority, signed, signature))) {
                return base64;
            }
            byte[] changed = replace(
                    signed,
                    original.getPublicKey().getEncoded(),
                    key.getPublic().getEncoded());
            byte[] der = replace(
                    replace(original.getEncoded(), signed, changed),
                    signature,
                    sign(changed, candidate -> candidate.length == signature.length));
            return Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        } catch (GeneralSecurityException e) {
            // Nobody can sign with a certificate that does not parse.
            return base64;
        }
    }

    private static X509Certificate parse(String base64) throws GeneralSecurityException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(
                        new ByteArrayInputStream(Base64.getMimeDecoder().decode(base64)));
    }

    private static byte[] replace(byte[] bytes, byte[] part, byte[] replacement) {
        Charset each = StandardCharsets.ISO_8859_1;
        return new String(bytes, each)
                .replace(new String(part, each), new String(replacement, each))
                .getBytes(each);
    }

    /** Signs until the random signature has the wanted form. */
    private byte[] sign(byte[] message, Predicate<byte[]> wanted) throws GeneralSecurityException {
        Signature signer = Signature.getInstance(ALGORITHM);
        signer.initSign(key.getPrivate());
        byte[] signature;
        do {
            signer.update(message);
            signature = signer.sign();
        } while (!wanted.test(signature));
        return signature;
    }

    /** Fabric refuses a signature whose S is in the upper half, where it needs 33 bytes. */
    private boolean isLow(byte[] signature) {
        return signature.length > 3 && signature.length - 6 - signature[3] <= 32;
    }

    private static boolean verifies(PublicKey signer, byte[] message, byte[] signature) {
        try {
            Signature verifier = Signature.getInstance(ALGORITHM);
            verifier.initVerify(signer);
            verifier.update(message);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
