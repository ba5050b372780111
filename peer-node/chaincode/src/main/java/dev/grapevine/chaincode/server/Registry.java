package dev.grapevine.chaincode.server;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.proto.Hex;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Decides who may register, and knows who has. A refused stream affects neither a launch nor another stream. Safe from any thread. */
final class Registry {
    private final boolean tls;
    private final boolean devMode;
    private final Map<PackageId, Registration> expected = new ConcurrentHashMap<>();
    private final Map<PackageId, ChaincodeStream> registered = new ConcurrentHashMap<>();

    Registry(boolean tls, boolean devMode) {
        this.tls = tls;
        this.devMode = devMode;
    }

    Registration expect(PackageId id, PeerConnection connection) {
        Registration registration = new Registration(connection);
        expected.put(id, registration);
        CompletableFuture<?> unused =
                registration.ready().whenComplete((stream, failure) -> expected.remove(id, registration));
        return registration;
    }

    /**
     * Gives a stream the place of a chaincode.
     *
     * @param certificate the client's, in DER; empty if it has presented none
     * @throws EndorsementException if it may not have it, with Fabric's text
     */
    synchronized void admit(PackageId id, ByteString certificate, ChaincodeStream stream) {
        Registration launch = expected.get(id);
        if (tls) {
            requireOwnCertificate(id, certificate, launch);
        }
        if (registered.containsKey(id)) {
            throw new EndorsementException("duplicate chaincodeID: " + id);
        }
        if (launch == null && !devMode) {
            throw new EndorsementException(
                    "peer will not accept external chaincode connection " + id + " (except in dev mode)");
        }
        expected.remove(id);
        registered.put(id, stream);
        CompletableFuture<?> unused = stream.ended().thenRun(() -> registered.remove(id, stream));
        unused = stream.ready().thenAccept(open -> {
            if (launch != null && !launch.ready().complete(open)) {
                open.end("the launch has ended");
            }
        });
    }

    private void requireOwnCertificate(PackageId id, ByteString certificate, @Nullable Registration launch) {
        if (certificate.isEmpty()) {
            throw new EndorsementException("TLS is active but chaincode " + id + " didn't send certificate");
        }
        if (launch == null || !owns(launch, certificate)) {
            throw new EndorsementException("Chaincode " + id + " with given certificate hash "
                    + Hex.of(Sha256.of(certificate))
                    + (expects(certificate)
                            ? " belongs to a different chaincode"
                            : " not found in registry: a certificate serves one launch and one stream"));
        }
    }

    /** Whether a certificate, in DER, has been issued for a launch in progress. */
    boolean expects(ByteString certificate) {
        return expected.values().stream().anyMatch(launch -> owns(launch, certificate));
    }

    private static boolean owns(Registration launch, ByteString certificate) {
        return launch.connection()
                .tls()
                .filter(issued -> EphemeralCa.der(issued.certificate()).equals(certificate))
                .isPresent();
    }

    Optional<ChaincodeStream> find(PackageId id) {
        return Optional.ofNullable(registered.get(id)).filter(ChaincodeStream::isOpen);
    }

    void endAll(String reason) {
        registered.values().forEach(stream -> stream.end(reason));
    }
}
