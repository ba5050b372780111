package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds the chains from a certificate up to trusted roots, for MSPs and for TLS, as Go's verification does: names are matched byte by byte, all
 * of a chain is judged at one instant, and nothing is asked of revocation. The platform's own path builder asks other questions and so comes
 * to other answers. Safe from any thread.
 */
public final class ChainBuilder {
    /** The reason of a refusal that trusting another CA may end. */
    public static final String UNKNOWN_AUTHORITY = "unknown-authority";

    /** The reason of a refusal because a certificate of the chain has expired, or is not valid yet. */
    public static final String OUTSIDE_VALIDITY = "outside-validity";

    /** Describes the key of a TLS certificate that cannot be used. */
    public static final String ML_DSA_IN_TLS =
            "an ML-DSA key, which Grapevine's TLS library cannot use; only its CAs may have such keys";

    private static final int MAX_TLS_RSA_BITS = 8192;
    private static final int MAX_TLS_NAME_COMPARISONS = 250_000;
    private static final int MAX_SIGNATURE_CHECKS = 100;
    /** Go takes this instant for "no time given", and reads the clock instead. */
    private static final Instant GO_ZERO_TIME = Instant.parse("0001-01-01T00:00:00Z");

    private final Set<Certificate> roots;
    private final Map<ByteString, List<Certificate>> rootsByName;
    private final Map<ByteString, List<Certificate>> intermediatesByName;
    private final FabricRules release;
    private volatile boolean hasReadClock;

    ChainBuilder(List<Certificate> roots, List<Certificate> intermediates) {
        this(roots, intermediates, FabricRules.NEWEST);
    }

    ChainBuilder(List<Certificate> roots, List<Certificate> intermediates, FabricRules release) {
        this.release = release;
        this.roots = new LinkedHashSet<>(roots);
        rootsByName = byName(this.roots);
        intermediatesByName = byName(new LinkedHashSet<>(intermediates));
    }

    /** Trusts these certificates, given in DER. Like Go's pools, it skips those that Go cannot read. */
    public static ChainBuilder trusting(List<ByteString> roots) {
        return new ChainBuilder(
                roots.stream()
                        .flatMap(der -> Verdict.of(() -> Certificate.ofDer(der)).accepted().stream())
                        .toList(),
                List.of());
    }

    /** Returns the public key of a certificate. Both are in DER. */
    public static ByteString publicKeyInfo(ByteString certificate) throws RefusedException {
        return Certificate.ofDer(certificate).publicKeyInfo();
    }

    /** Returns the alternative names of a certificate in DER. They are the ones that name constraints bind, whatever another parser finds. */
    public static Optional<AlternativeNames> alternativeNames(ByteString certificate) throws RefusedException {
        return Certificate.ofDer(certificate).extensions().alternativeNames();
    }

    private static Map<ByteString, List<Certificate>> byName(Set<Certificate> certificates) {
        Map<ByteString, List<Certificate>> byName = new TreeMap<>(ByteString.unsignedLexicographicalComparator());
        for (Certificate certificate : certificates) {
            byName.computeIfAbsent(certificate.subject(), name -> new ArrayList<>())
                    .add(certificate);
        }
        return byName;
    }

    private Instant readClock() {
        hasReadClock = true;
        return Instant.now();
    }

    boolean hasReadClock() {
        return hasReadClock;
    }

    /**
     * The one chain of a certificate, itself first and the root last. It is judged as of a second after the certificate's own NotBefore.
     *
     * @throws RefusedException if there is none, or more than one, so that it would be unclear who vouches for it
     */
    List<Certificate> onlyChain(Certificate leaf) throws RefusedException {
        Instant at = leaf.notBefore().plusSeconds(1);
        Search search = new Search(at.equals(GO_ZERO_TIME) ? readClock() : at, chain -> false);
        List<List<Certificate>> chains = search.chains(leaf);
        if (chains.isEmpty()) {
            throw new RefusedException(UNKNOWN_AUTHORITY, leaf + " has no chain to a root" + search.hint());
        }
        List<Verdict<List<Certificate>>> judged = chains.stream()
                .map(chain -> Verdict.of(() -> usable(chain, Purpose.SERVER)))
                .toList();
        List<List<Certificate>> usable =
                judged.stream().flatMap(each -> each.accepted().stream()).toList();
        if (usable.isEmpty()) {
            throw new RefusedException(judged.get(0).rejection());
        }
        if (usable.size() > 1) {
            throw new RefusedException("ambiguous-chain", ambiguity(usable.get(0), usable.get(1)));
        }
        NameConstraints.demandAlternativeNames(usable.get(0));
        return usable.get(0);
    }

    /**
     * Judges the certificates that the other side of a TLS handshake has sent. One usable chain suffices. The host name is left to the caller.
     *
     * @param shown in DER: the leaf, and then any certificates in any order
     */
    public void demandTlsChain(List<ByteString> shown, Purpose purpose, Instant now) throws RefusedException {
        RefusedException.require(!shown.isEmpty(), "no-certificate", "there is no certificate");
        List<Certificate> certificates = new ArrayList<>();
        for (ByteString der : shown) {
            certificates.add(withBoundedKey(Certificate.ofDer(der)));
        }
        Certificate leaf = certificates.get(0);
        leaf.demandKnownKey();
        if (leaf.key() instanceof CertifiedKey.MlDsa) {
            throw new RefusedException("unsupported-key", leaf + " has " + ML_DSA_IN_TLS);
        }
        if (leaf.key() instanceof CertifiedKey.Rsa rsa && !RsaSignatures.isUsable(rsa)) {
            throw new RefusedException("unsupported-key", leaf + " has an RSA key that is too short or malformed");
        }
        List<Verdict<List<Certificate>>> judged = new ArrayList<>();
        Search search = new Search(now, chain -> {
            judged.add(0, Verdict.of(() -> usableForTls(chain, purpose)));
            return judged.get(0).isAccepted();
        });
        search.admit(certificates.subList(1, certificates.size()));
        if (search.chains(leaf).isEmpty()) {
            throw search.failure(leaf);
        }
        if (!judged.get(0).isAccepted()) {
            throw new RefusedException(judged.get(0).rejection());
        }
    }

    private List<Certificate> usableForTls(List<Certificate> chain, Purpose purpose) throws RefusedException {
        RefusedException.require(
                NameConstraints.comparisons(chain) <= MAX_TLS_NAME_COMPARISONS,
                "name-constraint",
                "the chain has too many names and name constraints");
        return usable(chain, purpose);
    }

    private static Certificate withBoundedKey(Certificate certificate) throws RefusedException {
        if (certificate.key() instanceof CertifiedKey.Rsa rsa && rsa.modulus().bitLength() > MAX_TLS_RSA_BITS) {
            throw new RefusedException(
                    "unsupported-key", certificate + " has an RSA key of more than " + MAX_TLS_RSA_BITS + " bits");
        }
        return certificate;
    }

    /** Two certificates of one authority, an old and a new one mostly, or one certificate in two folders. */
    private static String ambiguity(List<Certificate> one, List<Certificate> other) {
        int shorter = Math.min(one.size(), other.size());
        int fork = 1;
        while (fork < shorter && one.get(fork).equals(other.get(fork))) {
            fork++;
        }
        if (fork == shorter) {
            return one.get(0) + " has two chains, since the MSP has " + one.get(fork - 1)
                    + " as a root and as an intermediate certificate; take it out of the roots (cacerts)";
        }
        boolean inOrder = one.get(fork).notBefore().isBefore(other.get(fork).notBefore());
        Certificate older = (inOrder ? one : other).get(fork);
        Certificate newer = (inOrder ? other : one).get(fork);
        return one.get(0) + " has two chains, through " + older + " and through " + newer
                + ", and an MSP allows only one; remove the second CA certificate from the MSP (cacerts or"
                + " intermediatecerts) until the first expires at " + older.notAfter();
    }

    private List<Certificate> usable(List<Certificate> chain, Purpose purpose) throws RefusedException {
        CertificatePolicies.demandSatisfied(chain);
        if (!chain.stream().allMatch(certificate -> certificate.extensions().permits(purpose.oid))) {
            throw new RefusedException(
                    "extended-key-usage",
                    "extended key usages of " + chain.get(0) + " or of its chain exclude " + purpose.label);
        }
        NameConstraints.demandSatisfied(chain, release);
        return chain;
    }

    /** The extended key usage that all certificates of a chain must allow. An MSP asks for a server's, which is Go's default. */
    public enum Purpose {
        SERVER("serverAuth", "1.3.6.1.5.5.7.3.1"),
        CLIENT("clientAuth", "1.3.6.1.5.5.7.3.2");

        private final String label;
        private final String oid;

        Purpose(String label, String oid) {
            this.label = label;
            this.oid = oid;
        }
    }

    private enum Place {
        LEAF,
        INTERMEDIATE,
        ROOT
    }

    /** A certificate, and one that has the name of its issuer. */
    private record Link(Certificate issuer, Certificate child) {
        int keyMismatch() {
            return mismatch(issuer, child.extensions().authorityKeyIdentifier());
        }
    }

    /** One search; it gives up after a number of signature checks, so that no certificate can keep us busy. */
    private final class Search {
        private final Instant at;
        private final Predicate<List<Certificate>> suffices;
        private final List<List<Certificate>> found = new ArrayList<>();
        private Map<ByteString, List<Certificate>> intermediates = intermediatesByName;
        private int checks;
        private final List<Rejection> obstacles = new ArrayList<>();
        private boolean metNamesake;
        private boolean done;

        /** @param suffices ends the search at a chain, which spares the signature checks with all other CAs of the same name */
        Search(Instant at, Predicate<List<Certificate>> suffices) {
            this.at = at;
            this.suffices = suffices;
        }

        String hint() {
            return obstacles.isEmpty() ? "" : " (" + obstacles.get(obstacles.size() - 1) + ")";
        }

        /** Says why there is no chain. A CA whose signature does not match is not the issuer, so its other faults do not matter. */
        RefusedException failure(Certificate leaf) {
            String unknown = metNamesake
                    ? "its CA has the same name as a trusted one, but another key, as when certificates are generated twice"
                    : "its issuer is " + leaf.issuerName();
            return new RefusedException(obstacles.stream()
                    .filter(obstacle -> !obstacle.reason().equals(Certificate.BAD_SIGNATURE))
                    .findFirst()
                    .orElse(new Rejection(UNKNOWN_AUTHORITY, unknown)));
        }

        /**
         * Takes as intermediates those certificates whose signatures lead back to a root. No chain is lost that way, and a stranger cannot
         * have us verify signatures with costly keys of its own choice, as a search from the leaf would.
         */
        void admit(List<Certificate> sent) {
            Set<Certificate> all = new LinkedHashSet<>(sent);
            all.removeIf(roots::contains);
            Set<Certificate> vouchedFor = new HashSet<>();
            Queue<Link> links = new PriorityQueue<>(Comparator.comparingInt(Link::keyMismatch));
            for (Certificate child : all) {
                rootsByName.getOrDefault(child.issuer(), List.of()).forEach(root -> links.add(new Link(root, child)));
            }
            int budget = MAX_SIGNATURE_CHECKS;
            while (!links.isEmpty() && budget > 0) {
                Link link = links.remove();
                Certificate next = link.child();
                if (!vouchedFor.contains(next) && budget-- > 0 && hasIssued(link.issuer(), next)) {
                    vouchedFor.add(next);
                    all.stream()
                            .filter(child -> child.issuer().equals(next.subject()))
                            .forEach(child -> links.add(new Link(next, child)));
                }
            }
            all.retainAll(vouchedFor);
            intermediates = byName(all);
        }

        private boolean hasIssued(Certificate issuer, Certificate child) {
            try {
                child.demandIssuedBy(issuer);
                return true;
            } catch (RefusedException e) {
                obstacles.add(e.rejection());
                metNamesake |= roots.contains(issuer);
                return false;
            }
        }

        List<List<Certificate>> chains(Certificate leaf) throws RefusedException {
            demandFit(leaf, Place.LEAF, List.of());
            if (roots.contains(leaf)) {
                note(List.of(leaf));
            } else {
                extend(List.of(leaf));
            }
            return found;
        }

        private void note(List<Certificate> chain) {
            found.add(chain);
            done = suffices.test(chain);
        }

        private void extend(List<Certificate> chain) {
            Certificate child = chain.get(chain.size() - 1);
            for (Certificate root : candidates(rootsByName, child)) {
                consider(chain, root, Place.ROOT);
            }
            for (Certificate intermediate : candidates(intermediates, child)) {
                consider(chain, intermediate, Place.INTERMEDIATE);
            }
        }

        private void consider(List<Certificate> chain, Certificate candidate, Place place) {
            if (done || ++checks > MAX_SIGNATURE_CHECKS || isInChain(candidate, chain)) {
                return;
            }
            if (!hasIssued(candidate, chain.get(chain.size() - 1))) {
                return;
            }
            try {
                demandFit(candidate, place, chain);
            } catch (RefusedException e) {
                obstacles.add(e.rejection());
                return;
            }
            List<Certificate> longer = new ArrayList<>(chain);
            longer.add(candidate);
            if (place == Place.ROOT) {
                note(List.copyOf(longer));
            } else {
                extend(longer);
            }
        }

        private void demandFit(Certificate certificate, Place place, List<Certificate> below) throws RefusedException {
            certificate.extensions().demandAllCriticalHandled();
            if (at.isBefore(certificate.notBefore()) || at.isAfter(certificate.notAfter())) {
                throw new RefusedException(
                        OUTSIDE_VALIDITY,
                        certificate
                                + (at.isAfter(certificate.notAfter())
                                        ? " expired at " + certificate.notAfter()
                                        : " is not valid before " + certificate.notBefore())
                                + ", and the chain is validated as of " + at);
            }
            if (place == Place.INTERMEDIATE && !certificate.isCa()) {
                throw new RefusedException("no-authority", certificate + " is not a CA certificate");
            }
            if (below.size() - 1 > certificate.extensions().pathLength()) {
                throw new RefusedException(
                        "path-too-long", certificate + " has a path length constraint that the chain exceeds");
            }
        }
    }

    /** Returns the possible issuers, those with the matching key identifier first. The order matters when the search gives up. */
    private static List<Certificate> candidates(Map<ByteString, List<Certificate>> byName, Certificate child) {
        ByteString wanted = child.extensions().authorityKeyIdentifier();
        return byName.getOrDefault(child.issuer(), List.of()).stream()
                .sorted(Comparator.comparingInt(candidate -> mismatch(candidate, wanted)))
                .toList();
    }

    private static int mismatch(Certificate candidate, ByteString wanted) {
        ByteString own = candidate.extensions().subjectKeyIdentifier().orElse(ByteString.EMPTY);
        if (own.equals(wanted)) {
            return 0;
        }
        return own.isEmpty() || wanted.isEmpty() ? 1 : 2;
    }

    /** Whether the chain has a certificate with the same subject, key and alternative names. Go stops at one that differs only in having any. */
    private static boolean isInChain(Certificate candidate, List<Certificate> chain) {
        Optional<ByteString> names = candidate.extensions().alternativeNames().map(AlternativeNames::der);
        for (Certificate link : chain) {
            if (link.subject().equals(candidate.subject())
                    && link.publicKeyInfo().equals(candidate.publicKeyInfo())) {
                Optional<ByteString> others =
                        link.extensions().alternativeNames().map(AlternativeNames::der);
                if (others.equals(names) || others.isPresent() != names.isPresent()) {
                    return others.equals(names);
                }
            }
        }
        return false;
    }
}
