package dev.grapevine.crypto.pem;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The fault of a text that should hold PEM, and what would be right: half a sentence that follows the file's name. */
public final class PemFault {
    private static final Pattern BEGIN_WITHIN_A_LINE = Pattern.compile("(?m)^.+-----BEGIN ");
    private static final List<String> BYTE_ORDER_MARKS = List.of("\u00ef\u00bb\u00bf", "\u00fe\u00ff", "\u00ff\u00fe");
    private static final char DER_SEQUENCE = '0';

    private final String text;
    private final List<String> types;

    public PemFault(ByteString text) {
        this.text = text.toString(StandardCharsets.ISO_8859_1);
        this.types = Pem.all(text).stream().map(Pem::type).toList();
    }

    /** Why there is no certificate in it. */
    public String noCertificate() {
        if (types.isEmpty()) {
            return noBlock("openssl x509 -inform der");
        }
        if (types.contains("TRUSTED CERTIFICATE")) {
            return "holds a TRUSTED CERTIFICATE, which only OpenSSL reads; convert it with: openssl x509 -in OLD -out"
                    + " NEW";
        }
        return "holds no certificate but " + types + (holdsKey() ? "; are the certificate and key files swapped?" : "");
    }

    /** Why there is no revocation list in it, where there is no block at all. */
    public String noRevocationList() {
        return noBlock("openssl crl -inform der");
    }

    /** Why there is no private key in it. */
    public String noPrivateKey() {
        if (types.isEmpty()) {
            return noBlock("openssl pkey -inform der");
        }
        if (!holdsKey()) {
            return "holds no private key but " + types
                    + (types.contains("CERTIFICATE") ? "; are the certificate and key files swapped?" : "");
        }
        return Stream.of("BEGIN ENCRYPTED PRIVATE KEY", "Proc-Type: 4,ENCRYPTED")
                        .anyMatch(text::contains)
                ? "holds an encrypted private key; decrypt it with: openssl pkey -in OLD -out NEW"
                : "holds a private key that is damaged or of an unsupported type; use ECDSA (P-256, P-384,"
                        + " P-521), Ed25519 or RSA (not RSASSA-PSS)";
    }

    private boolean holdsKey() {
        return types.stream().anyMatch(type -> type.endsWith("PRIVATE KEY"));
    }

    private String noBlock(String conversion) {
        if (text.isBlank()) {
            return "is empty";
        }
        if (text.charAt(0) == DER_SEQUENCE) {
            return "is in DER, not in PEM; convert it with: " + conversion + " -in OLD -out NEW";
        }
        if (BYTE_ORDER_MARKS.stream().anyMatch(text::startsWith)) {
            return "begins with a byte order mark; save it as plain text without one";
        }
        Matcher within = BEGIN_WITHIN_A_LINE.matcher(text);
        if (within.find()) {
            long line = text.substring(0, within.start()).lines().count() + 1;
            return "has text before -----BEGIN in line " + line + "; the marker must start the line";
        }
        return text.contains("-----BEGIN ")
                ? "holds a damaged PEM block; copy the file again"
                : "holds no PEM block, which begins with -----BEGIN and ends with -----END";
    }
}
