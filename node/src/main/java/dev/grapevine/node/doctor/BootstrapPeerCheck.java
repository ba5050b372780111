package dev.grapevine.node.doctor;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.tls.CertificateFaults;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.security.auth.x500.X500Principal;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/** Judges the certificates and the introduction of a bootstrap peer. The first fault explains the later ones. */
record BootstrapPeerCheck(NodeOptions own, Supplier<List<ByteString>> channelCas, Contact contact) {
    private static final String BOOTSTRAP = "peer.gossip.bootstrap";

    Finding judge() {
        return obstacle().orElseGet(() -> Finding.good(name() + " responds and accepts this peer"));
    }

    boolean accepts() {
        return obstacle().isEmpty();
    }

    private Optional<Finding> obstacle() {
        return unreachable()
                .or(this::self)
                .or(this::proxy)
                .or(this::tls)
                .or(this::silent)
                .or(this::organisation)
                .or(this::refusal);
    }

    private String name() {
        return "the bootstrap peer " + contact.address();
    }

    private Optional<Finding> unreachable() {
        return contact.unreachable()
                .map(why -> Finding.wrong(
                        name() + " cannot be reached from here: " + why,
                        BOOTSTRAP,
                        ProxyCheck.remedyFor(
                                why,
                                "Start that peer, open its port in the firewall, or correct the address in " + BOOTSTRAP
                                        + ".")));
    }

    private Optional<Finding> self() {
        return contact.identity()
                .filter(identity ->
                        identity.toByteString().equals(own.identity().serialized()))
                .map(identity -> Finding.good(name() + " is this peer itself"));
    }

    private Optional<Finding> proxy() {
        return contact.proxied()
                ? Optional.of(Finding.wrong(
                        name() + " is behind a proxy that terminates TLS, so gossip cannot authenticate either peer",
                        BOOTSTRAP,
                        "Switch the proxy or ingress to TLS passthrough, or put a direct address into " + BOOTSTRAP
                                + "."))
                : Optional.empty();
    }

    private Optional<Finding> tls() {
        return own.tls().filter(tls -> !contact.certificates().isEmpty()).flatMap(this::tls);
    }

    private Optional<Finding> tls(NodeOptions.Tls tls) {
        X509Certificate leaf = contact.certificates().get(0);
        Instant end = leaf.getNotAfter().toInstant();
        if (end.isBefore(contact.end())) {
            return Optional.of(Finding.wrong(
                    "the TLS certificate of " + name() + " expired at " + end, "", "Have its operator renew it."));
        }
        if (TlsTrust.refusal(contact.certificates(), tls.trust(List.of()).servers())
                .isPresent()) {
            List<X509Certificate> cas = tls.trust(channelCas.get()).servers();
            Optional<String> reason = TlsTrust.refusal(contact.certificates(), cas);
            if (reason.isPresent()) {
                return Optional.of(untrusted(cas, reason.get()));
            }
        }
        String host = Endpoint.parse(contact.address()).value().host();
        return ClientChannels.isFor(host, leaf)
                ? Optional.empty()
                : Optional.of(Finding.wrong(
                        "the TLS certificate of " + name() + " is not valid for the host " + host,
                        BOOTSTRAP,
                        "In " + BOOTSTRAP + ", use a host name that is in that peer's certificate."));
    }

    private Finding untrusted(List<X509Certificate> cas, String reason) {
        String certificate = "the TLS certificate of " + name();
        if (!reason.startsWith(CertificateFaults.UNKNOWN_CA)) {
            return Finding.wrong(
                    name() + " is refused, because " + reason,
                    "",
                    "Have its operator replace the certificate. All of its chain must be valid now, and allow the extended key usage serverAuth.");
        }
        X500Principal issuer = contact.certificates().get(0).getIssuerX500Principal();
        if (cas.stream().anyMatch(ca -> ca.getSubjectX500Principal().equals(issuer))) {
            return Finding.wrong(
                    certificate + " was issued by another CA with the same name as this peer's: " + issuer,
                    "peer.tls.rootcert.file",
                    "If the certificates were generated twice, copy those of one run to all hosts. If the CA has a new key, add its certificate to peer.tls.rootcert.file.");
        }
        return Finding.wrong(
                certificate + " was issued by a CA that this peer does not trust: " + issuer,
                "peer.tls.rootcert.file",
                "Add that CA's certificate to the file in peer.tls.rootcert.file.");
    }

    /** The bootstrap peer has ended the call without introducing itself. */
    private Optional<Finding> silent() {
        if (contact.identity().isPresent()) {
            return Optional.empty();
        }
        String why = contact.refusal().orElse("it closed the call");
        return Optional.of(
                contact.certificates().isEmpty()
                        ? Finding.wrong(
                                name() + " does not respond " + (own.tls().isPresent() ? "with TLS: " : "without TLS: ")
                                        + why,
                                "peer.tls.enabled",
                                "Set peer.tls.enabled to match the other peers, or correct " + BOOTSTRAP + ".")
                        : Finding.wrong(
                                name()
                                        + " disconnects before the gossip handshake, probably because it does not trust this"
                                        + " peer's TLS certificate: " + why,
                                "peer.tls.cert.file",
                                "Set peer.tls.cert.file (or peer.tls.clientCert.file, if that is set) to a certificate"
                                        + " from a TLS CA that the other peers trust."));
    }

    private Optional<Finding> organisation() {
        SerializedIdentity other = contact.identity().orElseThrow();
        Msp msp = own.msp();
        boolean known = valid(other.toBuilder().setMspid(msp.id().name()).build());
        if (!other.getMspid().equals(msp.id().name())) {
            return Optional.of(
                    known
                            ? Finding.wrong(
                                    "this peer's MSP ID is " + msp.id() + ", but " + name()
                                            + " has a certificate from the same CA and the MSP ID " + other.getMspid(),
                                    "peer.localMspId",
                                    "Set peer.localMspId to " + other.getMspid() + ".")
                            : Finding.wrong(
                                    name() + " belongs to another organisation, " + other.getMspid(),
                                    BOOTSTRAP,
                                    "List only peers of " + msp.id() + " in " + BOOTSTRAP + "."));
        }
        return known
                ? Optional.empty()
                : Optional.of(Finding.wrong(
                        "this peer and " + name() + " both have the MSP ID " + msp.id()
                                + ", but their certificates come from different CAs; this peer's CA is "
                                + OwnEndpointCheck.enrolment(own).getIssuerX500Principal(),
                        "peer.mspConfigPath",
                        "Enroll this peer with its organisation's CA, and set peer.mspConfigPath to the"
                                + " directory with that certificate and CA."));
    }

    private boolean valid(SerializedIdentity identity) {
        Verdict<Identity> read = own.msp().deserialize(identity);
        Optional<Rejection> fault = read.isAccepted() ? read.value().validate() : Optional.of(read.rejection());
        return fault.isEmpty();
    }

    private Optional<Finding> refusal() {
        return contact.refusal()
                .map(why -> Finding.wrong(
                        name() + " refuses this peer: " + why,
                        "peer.mspConfigPath",
                        "Check whether the certificate in peer.mspConfigPath is revoked or expired, and ask that"
                                + " peer's operator to check its log."));
    }
}
