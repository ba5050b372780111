package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.INTEGER;
import static dev.grapevine.crypto.sign.DerCursor.OBJECT_IDENTIFIER;
import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;
import static dev.grapevine.crypto.sign.DerCursor.demand;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.proto.RefusedException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The four extensions of a certificate that concern certificate policies, and the check of a chain against them (RFC 5280, section 6.1, as Go
 * implements it). Fabric asks for no particular policy, so they matter only where a certificate demands that there be one.
 */
final class CertificatePolicies {
    private static final ByteString ANY = ByteString.fromHex("551d2000");
    private static final int REQUIRE_EXPLICIT = 0x80;
    private static final int INHIBIT_MAPPING = 0x81;
    private static final long UNLIMITED = Long.MAX_VALUE;

    /** Hash tables would take quadratic time for policies that a sender has chosen to collide. */
    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    private final SortedSet<ByteString> policies = new TreeSet<>(ORDER);
    /** For a policy of the issuer, the policies of the subject that stand for it. */
    private final Map<ByteString, Set<ByteString>> mappings = new TreeMap<>(ORDER);
    // Each counts the certificates that may follow before a restriction begins.
    private long requireExplicit = UNLIMITED;
    private long inhibitMapping = UNLIMITED;
    private long inhibitAny = UNLIMITED;

    void readPolicies(DerCursor in) throws RefusedException {
        while (!in.isAtEnd()) {
            ByteString policy = in.enter(SEQUENCE).content(OBJECT_IDENTIFIER);
            demand(isIdentifier(policy) && policies.add(policy), "a policy is malformed or occurs twice");
        }
    }

    /** Here the parts of an identifier may be of any size. */
    private static boolean isIdentifier(ByteString content) {
        boolean begins = true;
        for (byte next : content) {
            if (begins && next == (byte) 0x80) {
                return false;
            }
            begins = next >= 0;
        }
        return begins && !content.isEmpty();
    }

    void readMappings(DerCursor in) throws RefusedException {
        while (!in.isAtEnd()) {
            DerCursor mapping = in.enter(SEQUENCE);
            mappings.computeIfAbsent(mapping.content(OBJECT_IDENTIFIER), issuers -> new TreeSet<>(ORDER))
                    .add(mapping.content(OBJECT_IDENTIFIER));
        }
    }

    void readConstraints(DerCursor in) throws RefusedException {
        requireExplicit = optionalCount(in, REQUIRE_EXPLICIT);
        inhibitMapping = optionalCount(in, INHIBIT_MAPPING);
    }

    void readInhibitAny(DerCursor in) throws RefusedException {
        inhibitAny = count(in);
    }

    private static long optionalCount(DerCursor in, int tag) throws RefusedException {
        return in.isAt(tag) ? count(new DerCursor(DerCursor.value(INTEGER, in.content(tag)))) : UNLIMITED;
    }

    private static long count(DerCursor in) throws RefusedException {
        long count = in.smallInteger();
        return count < 0 ? UNLIMITED : count;
    }

    /** Checks a chain that has its leaf first. The extensions of the root do not count. */
    static void demandSatisfied(List<Certificate> chain) throws RefusedException {
        Walk walk = new Walk();
        for (int index = chain.size() - 2; index > 0; index--) {
            walk.passAuthority(chain.get(index));
        }
        if (chain.size() > 1 && !walk.admitsLeaf(chain.get(0).extensions().policies())) {
            throw new RefusedException(
                    "certificate-policy",
                    "the chain of " + chain.get(0) + " requires a certificate policy and has none");
        }
    }

    /** The state on the way down a chain. Of the policy graph it keeps the lowest level, which alone decides whether a policy remains. */
    private static final class Walk {
        /** For each valid policy, the policies that continue it in the next certificate. */
        private Map<ByteString, Set<ByteString>> valid = Map.of(ANY, Set.of(ANY));
        /** Go stops looking at mappings below a certificate without policies. */
        private boolean interrupted;

        private long requireExplicit = UNLIMITED;
        private long inhibitMapping = UNLIMITED;
        private long inhibitAny = UNLIMITED;

        void passAuthority(Certificate authority) throws RefusedException {
            CertificatePolicies own = authority.extensions().policies();
            boolean selfIssued = authority.subject().equals(authority.issuer());
            narrow(own, selfIssued);
            if (!interrupted) {
                map(own, authority);
            }
            int step = selfIssued ? 0 : 1;
            requireExplicit = Math.min(requireExplicit - step, own.requireExplicit);
            inhibitMapping = Math.min(inhibitMapping - step, own.inhibitMapping);
            inhibitAny = Math.min(inhibitAny - step, own.inhibitAny);
        }

        boolean admitsLeaf(CertificatePolicies own) {
            narrow(own, false);
            return !valid.isEmpty() || (requireExplicit > 1 && own.requireExplicit > 0);
        }

        private void narrow(CertificatePolicies own, boolean selfIssuedAuthority) {
            Set<ByteString> expected = new TreeSet<>(ORDER);
            valid.values().forEach(expected::addAll);
            Set<ByteString> remaining = new TreeSet<>(own.policies);
            boolean any = remaining.remove(ANY);
            if (!valid.containsKey(ANY)) {
                remaining.retainAll(expected);
            }
            if (any && (inhibitAny > 0 || selfIssuedAuthority)) {
                remaining.addAll(expected);
            }
            valid = new TreeMap<>(ORDER);
            remaining.forEach(policy -> valid.put(policy, Set.of(policy)));
            interrupted |= own.policies.isEmpty();
        }

        private void map(CertificatePolicies own, Certificate authority) throws RefusedException {
            for (Map.Entry<ByteString, Set<ByteString>> mapping : own.mappings.entrySet()) {
                if (inhibitMapping <= 0) {
                    valid.remove(mapping.getKey());
                } else if (mapping.getKey().equals(ANY) || mapping.getValue().contains(ANY)) {
                    throw new RefusedException("certificate-policy", authority + " maps from or to anyPolicy");
                } else if (valid.containsKey(mapping.getKey()) || valid.containsKey(ANY)) {
                    valid.put(mapping.getKey(), mapping.getValue());
                }
            }
        }
    }
}
