package dev.grapevine.node.doctor;

import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.TlsTrust;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/** Judges the certificates and the introduction of a bootstrap peer. The first fault explains the later ones. */
record BootstrapPeerCheck(NodeOptions own, Contact contact) {
    private static final String BOOTSTRAP = "peer.gossip.bootstrap";

    Finding judge() {
        return unreachable()
                .or(this::self)
                .or(this::tls)
                .or(this::silent)
                .or(this::organisation)
                .or(this::refusal)
                .orElseGet(() -> Finding.good(name() + " answers and accepts this peer"));
    }

    private String name() {
        return "the bootstrap peer " + contact.address();
    }

    private Optional<Finding> unreachable() {
        return contact.unreachable()
                .map(why -> Finding.wrong(
                        name() + " cannot be reached from here: " + why,
                        BOOTSTRAP,
                        "Start that peer, open its port on the way, or correct the address in " + BOOTSTRAP + "."));
    }

    private Optional<Finding> self() {
        return contact.identity()
                .filter(identity ->
                        identity.toByteString().equals(own.identity().serialized()))
                .map(identity -> Finding.good(name() + " is this peer itself"));
    }

    private Optional<Finding> tls() {
        return own.tls().filter(tls -> !contact.certificates().isEmpty()).flatMap(this::tls);
    }

    private Optional<Finding> tls(NodeOptions.Tls tls) {
        X509Certificate leaf = contact.certificates().get(0);
        Instant end = leaf.getNotAfter().toInstant();
        if (end.isBefore(contact.end())) {
            return Optional.of(Finding.wrong(
                    "the TLS certificate of " + name() + " has expired at " + end, "", "Have its operator renew it."));
        }
        if (!isTrusted(tls)) {
            return Optional.of(Finding.wrong(
                    "the TLS certificate of " + name() + " is of an authority that this peer does not trust: "
                            + leaf.getIssuerX500Principal(),
                    "peer.tls.rootcert.file",
                    "Put that authority's certificate into the file that peer.tls.rootcert.file names."));
        }
        String host = Endpoint.parse(contact.address()).value().host();
        return ClientChannels.isFor(host, leaf)
                ? Optional.empty()
                : Optional.of(Finding.wrong(
                        "the TLS certificate of " + name() + " is for other hosts than " + host,
                        BOOTSTRAP,
                        "Name that peer in " + BOOTSTRAP + " by a host that its certificate has."));
    }

    private boolean isTrusted(NodeOptions.Tls tls) {
        try {
            TlsTrust.manager(tls.trust(List.of()).servers())
                    .checkServerTrusted(contact.certificates().toArray(X509Certificate[]::new), "UNKNOWN");
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    /** The bootstrap peer has ended the call without introducing itself. */
    private Optional<Finding> silent() {
        if (contact.identity().isPresent()) {
            return Optional.empty();
        }
        String why = contact.refusal().orElse("it ended the call");
        return Optional.of(
                contact.certificates().isEmpty()
                        ? Finding.wrong(
                                name() + " does not answer " + (own.tls().isPresent() ? "with TLS: " : "without TLS: ")
                                        + why,
                                "peer.tls.enabled",
                                "Set peer.tls.enabled as the other peers have it, or correct " + BOOTSTRAP + ".")
                        : Finding.wrong(
                                name()
                                        + " hangs up before it says who it is, most likely since it does not trust the"
                                        + " TLS certificate of this peer: " + why,
                                "peer.tls.cert.file",
                                "Get a certificate of the TLS authority that the others trust for peer.tls.cert.file"
                                        + " (peer.tls.clientCert.file, if that is set)."));
    }

    private Optional<Finding> organisation() {
        SerializedIdentity other = contact.identity().orElseThrow();
        Msp msp = own.msp();
        boolean known = valid(other.toBuilder().setMspid(msp.id().name()).build());
        if (!other.getMspid().equals(msp.id().name())) {
            return Optional.of(
                    known
                            ? Finding.wrong(
                                    "this peer says to be of " + msp.id() + ", while " + name()
                                            + ", whose certificate is" + " of the same authority, is of "
                                            + other.getMspid(),
                                    "peer.localMspId",
                                    "Set peer.localMspId to " + other.getMspid() + ".")
                            : Finding.wrong(
                                    name() + " is of another organisation, " + other.getMspid(),
                                    BOOTSTRAP,
                                    "Name peers of " + msp.id() + " in " + BOOTSTRAP + "."));
        }
        return known
                ? Optional.empty()
                : Optional.of(Finding.wrong(
                        "this peer and " + name() + " both say to be of " + msp.id()
                                + ", but their certificates are of different authorities; here it is "
                                + OwnEndpointCheck.enrolment(own).getIssuerX500Principal(),
                        "peer.mspConfigPath",
                        "Enrol this peer with the authority of its organisation, and have peer.mspConfigPath name the"
                                + " folder with that certificate and that authority."));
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
                        "See whether the certificate in peer.mspConfigPath was revoked or has expired, and ask the"
                                + " operator of that peer what its log says."));
    }
}
