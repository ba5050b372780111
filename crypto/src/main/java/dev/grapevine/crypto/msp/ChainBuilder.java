package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the chains from a certificate up to trusted roots, as Go's verification does: names are matched byte by byte, all
 * of a chain is judged at one instant (a second after the certificate's own NotBefore), and nothing is asked of
 * revocation. The platform's own path builder asks other questions and so comes to other answers.
 */
final class ChainBuilder {
    private static final int MAX_SIGNATURE_CHECKS = 100;
    /** Go takes this instant for "no time given", and reads the clock instead. */
    private static final Instant GO_ZERO_TIME = Instant.parse("0001-01-01T00:00:00Z");

    private final Set<Certificate> roots;
    private final Map<ByteString, List<Certificate>> rootsByName;
    private final Map<ByteString, List<Certificate>> intermediatesByName;
    private volatile boolean hasReadClock;

    ChainBuilder(List<Certificate> roots, List<Certificate> intermediates) {
        this.roots = new LinkedHashSet<>(roots);
        rootsByName = byName(this.roots);
        intermediatesByName = byName(new LinkedHashSet<>(intermediates));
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
     * The one chain of a certificate, itself first and the root last.
     *
     * @throws RefusedException if there is none, or more than one, so that it would be unclear who vouches for it
     */
    List<Certificate> onlyChain(Certificate leaf) throws RefusedException {
        Instant at = leaf.notBefore().plusSeconds(1);
        Search search = new Search(at.equals(GO_ZERO_TIME) ? readClock() : at);
        List<List<Certificate>> chains = search.chains(leaf);
        if (chains.isEmpty()) {
            throw new RefusedException("unknown-authority", leaf + " has no chain to a root" + search.hint());
        }
        List<Verdict<List<Certificate>>> judged =
                chains.stream().map(chain -> Verdict.of(() -> usable(chain))).toList();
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

    private static List<Certificate> usable(List<Certificate> chain) throws RefusedException {
        CertificatePolicies.demandSatisfied(chain);
        if (!chain.stream().allMatch(certificate -> certificate.extensions().permitsServerAuthentication())) {
            throw new RefusedException(
                    "extended-key-usage",
                    "extended key usages of " + chain.get(0) + " or of its chain exclude serverAuth");
        }
        NameConstraints.demandSatisfied(chain);
        return chain;
    }

    private enum Place {
        LEAF,
        INTERMEDIATE,
        ROOT
    }

    /** One search; it gives up after a number of signature checks, so that no certificate can keep us busy. */
    private final class Search {
        private final Instant at;
        private final List<List<Certificate>> found = new ArrayList<>();
        private int checks;
        private String lastObstacle = "";

        Search(Instant at) {
            this.at = at;
        }

        String hint() {
            return lastObstacle.isEmpty() ? "" : " (" + lastObstacle + ")";
        }

        List<List<Certificate>> chains(Certificate leaf) throws RefusedException {
            demandFit(leaf, Place.LEAF, List.of());
            if (roots.contains(leaf)) {
                return List.of(List.of(leaf));
            }
            extend(List.of(leaf));
            return found;
        }

        private void extend(List<Certificate> chain) {
            Certificate child = chain.get(chain.size() - 1);
            for (Certificate root : candidates(rootsByName, child)) {
                consider(chain, root, Place.ROOT);
            }
            for (Certificate intermediate : candidates(intermediatesByName, child)) {
                consider(chain, intermediate, Place.INTERMEDIATE);
            }
        }

        private void consider(List<Certificate> chain, Certificate candidate, Place place) {
            if (++checks > MAX_SIGNATURE_CHECKS || isInChain(candidate, chain)) {
                return;
            }
            try {
                chain.get(chain.size() - 1).demandIssuedBy(candidate);
                demandFit(candidate, place, chain);
            } catch (RefusedException e) {
                lastObstacle = String.valueOf(e.getMessage());
                return;
            }
            List<Certificate> longer = new ArrayList<>(chain);
            longer.add(candidate);
            if (place == Place.ROOT) {
                found.add(List.copyOf(longer));
            } else {
                extend(longer);
            }
        }

        private void demandFit(Certificate certificate, Place place, List<Certificate> below) throws RefusedException {
            certificate.extensions().demandAllCriticalHandled();
            if (at.isBefore(certificate.notBefore()) || at.isAfter(certificate.notAfter())) {
                throw new RefusedException(
                        "outside-validity",
                        certificate + " is valid from " + certificate.notBefore() + " to " + certificate.notAfter()
                                + ", but the chain is validated as of " + at);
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
