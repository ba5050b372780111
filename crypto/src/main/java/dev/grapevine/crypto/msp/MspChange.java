package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells from two configurations of an MSP, without any member's certificate, what becomes of its members. */
public record MspChange(Msp before, Msp after) {
    /**
     * A CA that could issue members' certificates before the change.
     *
     * @param refusal why these certificates are no longer accepted; empty if they are
     */
    public record Issuer(Lifetime ca, Optional<String> refusal) {}

    public List<Issuer> issuers() {
        return before.authorities().issuers().stream()
                .filter(ca -> certifiers(before, ca).isAccepted())
                .map(ca -> new Issuer(Lifetime.of(ca), refusal(ca)))
                .toList();
    }

    private Optional<String> refusal(Certificate issuer) {
        Verdict<ByteString> certifiers = certifiers(after, issuer);
        return certifiers.isAccepted()
                ? Optional.empty()
                : Optional.of(certifiers.rejection().detail());
    }

    /** Returns the certifiers that an earlier issuer's members have in one of the two MSPs, or why it refuses them. */
    private Verdict<ByteString> certifiers(Msp msp, Certificate issuer) {
        return Verdict.of(() -> {
            ByteString certifiers = msp.authorities().certifiersOfMembers(before.authorities(), issuer);
            RefusedException.require(
                    msp.rules().admits(certifiers), "wrong-certifiers", "the MSP's OUs name another CA");
            return certifiers;
        });
    }

    /** Returns the roles that the remaining members lose, because the NodeOUs demand another OU or CA for them. */
    public List<NodeRole> lostRoles() {
        return Stream.of(NodeRole.values())
                .filter(role -> after.rules().nodeOus().renames(before.rules().nodeOus(), role) || changesCa(role))
                .toList();
    }

    private boolean changesCa(NodeRole role) {
        NodeOus was = before.rules().nodeOus();
        NodeOus now = after.rules().nodeOus();
        List<ByteString> holders = before.authorities().issuers().stream()
                .filter(ca -> certifiers(before, ca)
                        .accepted()
                        .filter(old -> was.admits(old, role))
                        .isPresent())
                .flatMap(ca -> certifiers(after, ca).accepted().stream())
                .toList();
        return was.enforced()
                && now.enforced()
                && !holders.isEmpty()
                && holders.stream().noneMatch(certifiers -> now.admits(certifiers, role));
    }

    /** Returns the CA certificates that newly begin while another one of the same CA is valid. */
    public List<Lifetime> ambiguousCas() {
        return after.authorities().all().stream()
                .filter(ca -> after.authorities().isAmbiguous(ca)
                        && !before.authorities().isAmbiguous(ca))
                .map(Lifetime::of)
                .toList();
    }

    /** Returns the TLS root CAs that are valid now, and have no valid certificate afterwards, not even a renewed one. */
    public List<Lifetime> removedTlsRoots(Instant now) {
        return removedTls(before.tls().roots().stream(), now);
    }

    /** As {@link #removedTlsRoots}, for the intermediate CAs. */
    public List<Lifetime> removedTlsIntermediates(Instant now) {
        return removedTls(
                before.tls().all().stream().filter(ca -> !before.tls().roots().contains(ca)), now);
    }

    /** Whether a TLS root CA that is valid now stays so. */
    public boolean keepsTlsRoot(Instant now) {
        return before.tls().roots().stream().anyMatch(ca -> isValid(ca, now) && staysTrusted(ca, now));
    }

    private List<Lifetime> removedTls(Stream<Certificate> cas, Instant now) {
        return cas.filter(ca -> isValid(ca, now) && !staysTrusted(ca, now))
                .map(Lifetime::of)
                .toList();
    }

    /** TLS judges a chain as of now, unlike an MSP. */
    private boolean staysTrusted(Certificate tlsCa, Instant now) {
        return after.tls().counterparts(tlsCa).anyMatch(ca -> isValid(ca, now));
    }

    private static boolean isValid(Certificate ca, Instant now) {
        return !now.isBefore(ca.notBefore()) && !now.isAfter(ca.notAfter());
    }

    /** Whether a CRL revokes a certificate that none has revoked before. */
    public boolean revokesMore() {
        return after.authorities().revocations().stream()
                .anyMatch(list -> list.whyIgnored(after.cas()).isEmpty()
                        && !list.isCoveredBy(before.authorities().revocations(), after.cas()));
    }

    /** Whether a member that was valid may lack an OU that the MSP demands afterwards. */
    public boolean demandsFurtherUnits() {
        NodeOus was = before.rules().nodeOus();
        NodeOus now = after.rules().nodeOus();
        var required = after.requiredUnits();
        return (now.enforced()
                        && !(was.enforced()
                                && now.units().keySet().containsAll(was.units().keySet())))
                || (!required.isEmpty()
                        && (before.requiredUnits().isEmpty() || !required.containsAll(before.requiredUnits())));
    }

    /** Whether a CA that stays has revoked a certificate that no CRL lists afterwards. */
    public boolean endsRevocation() {
        return before.authorities().revocations().stream()
                .anyMatch(list -> list.whyIgnored(after.cas()).isEmpty()
                        && !list.isCoveredBy(after.authorities().revocations(), after.cas()));
    }

    /** Describes a new CRL that revokes nobody, or an old one that loses its effect although its CA stays. */
    public Optional<String> ignoredCrl() {
        List<ByteString> old = before.revocationLists();
        List<Certificate> staying = before.cas().stream()
                .filter(ca -> after.authorities().counterpart(ca).isPresent()
                        || after.tls().counterpart(ca).isPresent())
                .toList();
        return after.ignoredCrl(after.authorities().revocations().stream()
                .filter(list ->
                        !old.contains(list.der()) || list.whyIgnored(staying).isEmpty())
                .toList());
    }
}
