package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;
import static dev.grapevine.crypto.sign.DerCursor.demand;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.names.AddressRanges;
import dev.grapevine.crypto.names.HostSyntax;
import dev.grapevine.crypto.names.Mailbox;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.proto.RefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The name constraints of a CA. As in Go, they bind the alternative names of the certificates below it, and never their subjects. */
record NameConstraints(Subtrees permitted, Subtrees excluded) {
    private static final int PERMITTED = 0xa0;
    private static final int EXCLUDED = 0xa1;
    private static final String MALFORMED = "the name constraints are malformed";

    static NameConstraints of(DerCursor value) throws RefusedException {
        DerCursor in = value.enter(SEQUENCE);
        ByteString permitted = in.isAt(PERMITTED) ? in.content(PERMITTED) : ByteString.EMPTY;
        ByteString excluded = in.isAt(EXCLUDED) ? in.content(EXCLUDED) : ByteString.EMPTY;
        demand(value.isAtEnd() && in.isAtEnd() && permitted.size() + excluded.size() > 0, MALFORMED);
        return new NameConstraints(new Subtrees(permitted), new Subtrees(excluded));
    }

    boolean areAllKnown() {
        return permitted.allKnown && excluded.allKnown;
    }

    /** Whether Go 1.27 refuses a certificate with these constraints, which earlier versions accept. */
    boolean areObsolete() {
        return Stream.of(permitted, excluded)
                .anyMatch(names -> names.ranges.hasMappedAddress()
                        || names.mailboxes.stream().anyMatch(Mailbox::hasSecondSeparator));
    }

    boolean dependOnRelease() {
        return areObsolete() || permitted.ranges.hasHostBits() || excluded.ranges.hasHostBits();
    }

    /** Returns an upper bound of the comparisons with domains that {@link #demandSatisfied} makes for a chain. */
    static long comparisons(List<Certificate> chain) {
        long names = 0;
        long comparisons = 0;
        for (Certificate link : chain) {
            comparisons += names
                    * link.extensions()
                            .nameConstraints()
                            .map(own -> own.permitted.domainCount() + own.excluded.domainCount())
                            .orElse(0);
            names += link.extensions()
                    .alternativeNames()
                    .map(AlternativeNames::count)
                    .orElse(0);
        }
        return comparisons;
    }

    /** Checks a chain that has its leaf first. */
    static void demandSatisfied(List<Certificate> chain, FabricRules release) throws RefusedException {
        for (int above = 1; above < chain.size(); above++) {
            Optional<NameConstraints> constraints =
                    chain.get(above).extensions().nameConstraints();
            for (Certificate below : chain.subList(0, above)) {
                Optional<AlternativeNames> names = below.extensions().alternativeNames();
                if (constraints.isPresent()
                        && names.isPresent()
                        && !constraints.get().allow(names.get(), release)) {
                    throw new RefusedException(
                            "name-constraint", chain.get(above) + " does not allow an alternative name of " + below);
                }
            }
        }
    }

    /**
     * Fabric's rule from old days of Go: below constrained authorities a certificate named like a host must have alternative
     * names.
     */
    static void demandAlternativeNames(List<Certificate> chain) throws RefusedException {
        Certificate leaf = chain.get(0);
        boolean constrained = chain.stream()
                .skip(1)
                .anyMatch(authority -> authority.extensions().nameConstraints().isPresent());
        if (constrained
                && leaf.extensions().alternativeNames().isEmpty()
                && HostSyntax.isLegacyHost(leaf.subjectName().commonName())) {
            throw new RefusedException("name-constraint", leaf + " has no alternative names, under name constraints");
        }
    }

    private boolean allow(AlternativeNames names, FabricRules release) {
        boolean isStrict = release.has(Change.GO_1_27_CERTIFICATES);
        return names.dnsNames().stream().allMatch(name -> allowDomain(name, permitted.domains, excluded.domains))
                && names.uriHosts().stream().allMatch(this::allowUriHost)
                && names.emails().stream()
                        .allMatch(email -> Mailbox.of(email)
                                .filter(mailbox -> !isStrict || !mailbox.hasSecondSeparator())
                                .filter(this::allowMailbox)
                                .isPresent())
                && names.addresses().stream().allMatch(address -> allowAddress(address, release));
    }

    private boolean allowAddress(ByteString address, FabricRules release) {
        return (permitted.ranges.isEmpty() || permitted.ranges.contains(address, release))
                && !excluded.ranges.contains(address, release);
    }

    /** A URI must have a host that is no IP address, even if no constraint concerns URIs. */
    private boolean allowUriHost(String hostAndPort) {
        int colon = hostAndPort.lastIndexOf(':');
        String host = colon < 0 ? hostAndPort : hostAndPort.substring(0, colon);
        boolean unreadable = hostAndPort.isEmpty() || host.contains(":") || (colon >= 0 && host.contains("]"));
        return !unreadable && !HostSyntax.isIpv4(host) && allowDomain(host, permitted.uriDomains, excluded.uriDomains);
    }

    private boolean allowMailbox(Mailbox mailbox) {
        boolean isPermitted = (permitted.mailboxes.isEmpty() && permitted.mailDomains.isEmpty())
                || permitted.mailboxes.contains(mailbox)
                || isWithin(mailbox.domain(), permitted.mailDomains);
        return isPermitted && !excluded.mailboxes.contains(mailbox) && !touches(mailbox.domain(), excluded.mailDomains);
    }

    private static boolean allowDomain(String name, List<String> permitted, List<String> excluded) {
        String domain = name.toLowerCase(Locale.ROOT);
        return HostSyntax.isDomain(domain)
                && (permitted.isEmpty() || isWithin(domain, permitted))
                && !touches(domain, excluded);
    }

    private static boolean isWithin(String domain, List<String> constraints) {
        return constraints.stream()
                .anyMatch(constraint -> constraint.isEmpty()
                        || domain.equals(constraint)
                        || domain.endsWith(constraint.startsWith(".") ? constraint : "." + constraint));
    }

    /** A wildcard is excluded if it could stand for an excluded name. */
    private static boolean touches(String domain, List<String> constraints) {
        boolean wildcard = domain.startsWith("*") && domain.contains(".");
        return isWithin(domain, constraints)
                || (wildcard
                        && constraints.stream().map(NameConstraints::parent).anyMatch(parent(domain)::equals));
    }

    private static String parent(String domain) {
        int dot = domain.indexOf('.');
        return dot < 0 ? "" : domain.substring(dot);
    }

    /** The permitted or the excluded names. Domains are in lower case. */
    static final class Subtrees {
        private final List<String> domains = new ArrayList<>();
        private final List<String> uriDomains = new ArrayList<>();
        private final List<String> mailDomains = new ArrayList<>();
        private final Set<Mailbox> mailboxes = new TreeSet<>(Mailbox.ORDER);
        private final AddressRanges ranges = new AddressRanges();
        private boolean allKnown = true;

        private Subtrees(ByteString content) throws RefusedException {
            for (DerCursor in = new DerCursor(content); !in.isAtEnd(); ) {
                ByteString base = in.enter(SEQUENCE).element();
                int tag = base.byteAt(0) & 0xff;
                ByteString value = new DerCursor(base).content(tag);
                switch (tag) {
                    case AlternativeNames.DNS -> domains.add(domain(NameStrings.ascii(value)));
                    case AlternativeNames.EMAIL -> addEmail(NameStrings.ascii(value));
                    case AlternativeNames.URI -> addUriDomain(NameStrings.ascii(value));
                    case AlternativeNames.ADDRESS -> ranges.add(value);
                    default -> allKnown = false;
                }
            }
        }

        private int domainCount() {
            return domains.size() + uriDomains.size() + mailDomains.size();
        }

        private void addEmail(String constraint) throws RefusedException {
            if (constraint.contains("@")) {
                mailboxes.add(Mailbox.of(constraint)
                        .orElseThrow(() -> new RefusedException("malformed-certificate", MALFORMED)));
            } else {
                mailDomains.add(domain(constraint));
            }
        }

        private void addUriDomain(String constraint) throws RefusedException {
            demand(!HostSyntax.isIpv4(constraint) && !HostSyntax.isIpv6(constraint), MALFORMED);
            uriDomains.add(domain(constraint));
        }

        private static String domain(String constraint) throws RefusedException {
            demand(HostSyntax.isDomainConstraint(constraint), MALFORMED);
            return constraint.toLowerCase(Locale.ROOT);
        }
    }
}
