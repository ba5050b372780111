package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.BIT_STRING;
import static dev.grapevine.crypto.sign.DerCursor.BOOLEAN;
import static dev.grapevine.crypto.sign.DerCursor.INTEGER;
import static dev.grapevine.crypto.sign.DerCursor.OCTET_STRING;
import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;
import static dev.grapevine.crypto.sign.DerCursor.demand;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.proto.RefusedException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The extensions of a certificate. Each one that Go knows must have the form that Go demands, whether or not it is used later. */
final class CertificateExtensions {
    private static final String SUBJECT_KEY_IDENTIFIER = "2.5.29.14";
    private static final String AUTHORITY_KEY_IDENTIFIER = "2.5.29.35";
    private static final String AUTHORITY_INFORMATION = "1.3.6.1.5.5.7.1.1";
    private static final Set<String> NEVER_CRITICAL =
            Set.of(SUBJECT_KEY_IDENTIFIER, AUTHORITY_KEY_IDENTIFIER, AUTHORITY_INFORMATION);
    private static final String ANY_PURPOSE = "2.5.29.37.0";

    private static final int KEY_IDENTIFIER = 0x80;
    private static final int FIRST_STRUCTURE = 0xa0;
    /** Go reads nine bits of the key usage. These are their places in its first two bytes. */
    private static final int KNOWN_USAGES = 0xff80;

    private static final int SIGNS_CERTIFICATES = 0x0400;

    private final CertificatePolicies policies = new CertificatePolicies();
    private final Set<String> purposes = new HashSet<>();
    private boolean hasBasicConstraints;
    private boolean isCa;
    private long pathLength = Long.MAX_VALUE;
    private int keyUsage;
    private ByteString authorityKeyIdentifier = ByteString.EMPTY;
    private @Nullable ByteString subjectKeyIdentifier;
    private @Nullable AlternativeNames alternativeNames;
    private @Nullable NameConstraints nameConstraints;
    private @Nullable String unhandledCritical;

    /** Reads the content of the sequence of extensions. Nothing changes afterwards. */
    CertificateExtensions(ByteString content) throws RefusedException {
        Set<String> seen = new HashSet<>();
        for (DerCursor in = new DerCursor(content); !in.isAtEnd(); ) {
            DerCursor extension = in.enter(SEQUENCE);
            String oid = extension.dottedIdentifier();
            boolean critical = extension.isAt(BOOLEAN) && extension.flag();
            demand(seen.add(oid), "an extension occurs twice");
            demand(!critical || !NEVER_CRITICAL.contains(oid), "an extension must not be critical");
            boolean handled = read(oid, extension.content(OCTET_STRING));
            if (critical && !handled) {
                unhandledCritical = oid;
            }
        }
    }

    /** Returns whether Go handles the extension. */
    private boolean read(String oid, ByteString value) throws RefusedException {
        DerCursor in = new DerCursor(value);
        switch (oid) {
            case SUBJECT_KEY_IDENTIFIER -> subjectKeyIdentifier = in.content(OCTET_STRING);
            case "2.5.29.15" -> readKeyUsage(value);
            case "2.5.29.17" -> {
                alternativeNames = AlternativeNames.of(value);
                return alternativeNames.count() > 0;
            }
            case "2.5.29.19" -> readBasicConstraints(in.enter(SEQUENCE));
            case "2.5.29.30" -> {
                nameConstraints = NameConstraints.of(in);
                return nameConstraints.areAllKnown();
            }
            case "2.5.29.31" -> checkDistributionPoints(in.enter(SEQUENCE));
            case "2.5.29.32" -> policies.readPolicies(in.enter(SEQUENCE));
            case "2.5.29.33" -> policies.readMappings(in.enter(SEQUENCE));
            case AUTHORITY_KEY_IDENTIFIER -> authorityKeyIdentifier = optional(in.enter(SEQUENCE), KEY_IDENTIFIER);
            case "2.5.29.36" -> policies.readConstraints(in.enter(SEQUENCE));
            case "2.5.29.37" -> readPurposes(in.enter(SEQUENCE));
            case "2.5.29.54" -> policies.readInhibitAny(in);
            case AUTHORITY_INFORMATION -> checkAuthorityInformation(in.enter(SEQUENCE));
            default -> {
                return false;
            }
        }
        return true;
    }

    private static ByteString optional(DerCursor in, int tag) throws RefusedException {
        return in.isAt(tag) ? in.content(tag) : ByteString.EMPTY;
    }

    private void readKeyUsage(ByteString value) throws RefusedException {
        new DerCursor(value).bits();
        byte[] content = new DerCursor(value).content(BIT_STRING).toByteArray();
        keyUsage = ByteBuffer.wrap(Arrays.copyOfRange(content, 1, 3)).getShort() & KNOWN_USAGES;
    }

    private void readBasicConstraints(DerCursor in) throws RefusedException {
        hasBasicConstraints = true;
        isCa = in.isAt(BOOLEAN) && in.flag();
        if (in.isAt(INTEGER)) {
            pathLength = in.smallInteger();
            demand(pathLength >= 0, "the path length constraint is negative");
        }
    }

    private void readPurposes(DerCursor in) throws RefusedException {
        while (!in.isAtEnd()) {
            purposes.add(in.dottedIdentifier());
        }
    }

    private static void checkDistributionPoints(DerCursor in) throws RefusedException {
        while (!in.isAtEnd()) {
            DerCursor point = in.enter(SEQUENCE);
            if (point.isAt(FIRST_STRUCTURE)) {
                DerCursor names = point.enter(FIRST_STRUCTURE).enter(FIRST_STRUCTURE);
                while (names.isAt(AlternativeNames.URI)) {
                    names.element();
                }
            }
        }
    }

    private static void checkAuthorityInformation(DerCursor in) throws RefusedException {
        while (!in.isAtEnd()) {
            DerCursor access = in.enter(SEQUENCE);
            access.identifier();
            optional(access, AlternativeNames.URI);
        }
    }

    boolean isCa() {
        return isCa;
    }

    /** How many certificate authorities may stand between this one and the leaf. */
    long pathLength() {
        return pathLength;
    }

    /** @throws RefusedException if this is no certificate authority, or one that may not sign certificates */
    void demandMaySignCertificates(int certificateVersion) throws RefusedException {
        boolean leaf = hasBasicConstraints ? !isCa : certificateVersion == 3;
        boolean forbidden = keyUsage != 0 && (keyUsage & SIGNS_CERTIFICATES) == 0;
        if (leaf || forbidden) {
            throw new RefusedException("no-authority", "the issuer is not entitled to sign certificates");
        }
    }

    /** Whether the extended key usages allow the purpose with this object identifier. */
    boolean permits(String purpose) {
        return purposes.isEmpty() || purposes.contains(purpose) || purposes.contains(ANY_PURPOSE);
    }

    Optional<ByteString> subjectKeyIdentifier() {
        return Optional.ofNullable(subjectKeyIdentifier);
    }

    /** The bytes are empty if the certificate does not name its issuer's key. */
    ByteString authorityKeyIdentifier() {
        return authorityKeyIdentifier;
    }

    Optional<AlternativeNames> alternativeNames() {
        return Optional.ofNullable(alternativeNames);
    }

    Optional<NameConstraints> nameConstraints() {
        return Optional.ofNullable(nameConstraints);
    }

    CertificatePolicies policies() {
        return policies;
    }

    /** @throws RefusedException if a critical extension is one that Go does not handle */
    void demandAllCriticalHandled() throws RefusedException {
        if (unhandledCritical != null) {
            throw new RefusedException(
                    "unhandled-critical-extension", "the extension " + unhandledCritical + " is critical");
        }
    }
}
