package dev.grapevine.node.doctor;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.health.OwnCertificate;
import dev.grapevine.proto.Endpoint;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/**
 * Judges what answers where this peer should listen.
 *
 * @param files who the peer is by its files
 */
record OwnEndpointCheck(NodeOptions files, Contact contact) {
    private static final String LISTEN = "peer.listenAddress";

    /** Whether this peer runs, be it with other certificates than its files have now. */
    private boolean runs() {
        return contact.identity().filter(this::isThisPeer).isPresent();
    }

    /** Whether the peer runs with the identity in its files, which is the identity that other peers are asked about. */
    boolean isUpToDate() {
        return contact.identity()
                .filter(identity ->
                        identity.toByteString().equals(files.identity().serialized()))
                .isPresent();
    }

    private boolean isThisPeer(SerializedIdentity identity) {
        return enrolment(identity)
                .getSubjectX500Principal()
                .equals(enrolment(files).getSubjectX500Principal());
    }

    /** The enrolment certificate of a peer's files. */
    static X509Certificate enrolment(NodeOptions files) {
        try {
            return enrolment(SerializedIdentity.parseFrom(files.identity().serialized()));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("an identity of ours always parses", e);
        }
    }

    private static X509Certificate enrolment(SerializedIdentity identity) {
        return new PemText("the identity at peer.listenAddress", identity.getIdBytes())
                .certificates()
                .get(0);
    }

    List<Finding> judge() {
        if (contact.unreachable().isPresent()) {
            return List.of(Finding.wrong(
                    "this peer is not running, or is not listening at " + contact.address() + ": "
                            + contact.unreachable().get(),
                    LISTEN,
                    "Start it with 'grapevine node start'. If that fails, its log says why."));
        }
        if (!runs()) {
            return List.of(Finding.wrong(
                    "a server other than this peer responds at " + contact.address()
                            + contact.refusal().map(why -> ": " + why).orElse(""),
                    LISTEN,
                    "Stop the other process, or set " + LISTEN + " to another port."));
        }
        List<Finding> findings = new ArrayList<>();
        findings.add(Finding.good("this peer is running and listening at " + contact.address()));
        compare("enrollment", "peer.mspConfigPath", enrolment(contact.identity().orElseThrow()), enrolment(files))
                .ifPresent(findings::add);
        files.tls()
                .flatMap(tls -> compare(
                        "TLS",
                        "peer.tls.cert.file",
                        contact.certificates().get(0),
                        tls.server().chain().get(0)))
                .ifPresent(findings::add);
        return findings;
    }

    private Optional<Finding> compare(String use, String key, X509Certificate inUse, X509Certificate inFile) {
        if (inUse.equals(inFile)) {
            return Optional.empty();
        }
        OwnCertificate running = OwnCertificate.ofChain(use, List.of(inUse));
        String remedy = "'grapevine node start' loads the certificate in " + key
                + " within seconds; if it does not, its log says why. An application that embeds the"
                + " peer must be restarted.";
        return Optional.of(
                running.hasExpired(contact.end())
                        ? Finding.wrong(
                                "this peer still uses an " + use + " certificate that expired at " + running.notAfter()
                                        + ", although there is a new one; other nodes refuse it",
                                key,
                                remedy)
                        : Finding.note("this peer still uses its previous " + use + " certificate", key, remedy));
    }

    /** Why this peer is not found where another call has gone; empty if it is. */
    Optional<String> fault(Contact elsewhere) {
        if (elsewhere.unreachable().isPresent()) {
            return elsewhere.unreachable();
        }
        if (!elsewhere.identity().equals(contact.identity())) {
            return Optional.of("another server responds there");
        }
        if (elsewhere.proxied()) {
            return Optional.of("a proxy terminates TLS there, but gossip needs TLS passthrough");
        }
        String host = Endpoint.parse(elsewhere.address()).value().host();
        return elsewhere.certificates().isEmpty()
                        || ClientChannels.isFor(host, elsewhere.certificates().get(0))
                ? Optional.empty()
                : Optional.of("the TLS certificate of this peer is not valid for " + host);
    }
}
