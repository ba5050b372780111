package dev.grapevine.cluster;

import com.google.protobuf.ByteString;
import dev.grapevine.cluster.admin.AdminGate;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.msp.MspIdentity;
import dev.grapevine.data.Scope;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.server.ClientCertificates;
import dev.grapevine.node.server.LaterResponses;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.AdminGrpc;
import dev.grapevine.proto.admin.AdminRequest;
import dev.grapevine.proto.admin.ChallengeRequest;
import dev.grapevine.proto.admin.ChallengeResponse;
import dev.grapevine.proto.admin.MemberUse;
import dev.grapevine.proto.admin.MemberWord;
import dev.grapevine.proto.admin.SharedMapUse;
import dev.grapevine.proto.admin.SharedValues;
import dev.grapevine.proto.admin.SignedAdminRequest;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code grapevine.admin.Admin}, as far as it needs no channel. */
public class MemberAdmin extends AdminGrpc.AdminImplBase {
    private static final Logger log = LoggerFactory.getLogger(MemberAdmin.class);

    private final AdminGate gate;
    private final Uses uses;
    private final Supplier<ByteString> clientCertificateHash;

    /** Serves the requests about members. */
    @FunctionalInterface
    public interface Members {
        /** Serves one request; a stream asks {@code mayStay} before each event. */
        void use(MemberUse wanted, BooleanSupplier mayStay, StreamObserver<MemberWord> client);
    }

    /**
     * The calls that it serves for administrators; an {@link IllegalArgumentException} tells them what is wrong.
     *
     * @param maps reads or changes a shared map
     * @param members tells of members and to them
     */
    public record Uses(Function<SharedMapUse, CompletableFuture<Map<String, ByteString>>> maps, Members members) {
        /** Those of a running node. */
        public static Uses of(NodeRuntime<?> runtime, Roster roster) {
            return new Uses(new SharedMaps(runtime)::use, new MemberCalls(runtime, roster, Scope.EVERYBODY)::use);
        }
    }

    /** @param clientCertificateHash the hash of the TLS certificate of the call at hand; empty if the client presented none */
    public MemberAdmin(AdminGate gate, Uses uses, Supplier<ByteString> clientCertificateHash) {
        this.gate = gate;
        this.uses = uses;
        this.clientCertificateHash = clientCertificateHash;
    }

    /** For a member without channels, whose clients all present a certificate. */
    public static MemberAdmin of(
            NetworkTrust trust, NodeRuntime<?> runtime, Roster roster, ByteString nodeCertificateHash) {
        Clock clock = Clock.systemUTC();
        AdminGate gate = new AdminGate(
                caller -> refusal(trust.evaluateLocalAdmin(caller), clock),
                new AdminGate.Binding(true, nodeCertificateHash),
                clock);
        return new MemberAdmin(gate, Uses.of(runtime, roster), ClientCertificates::current);
    }

    /** Why a caller is refused: policies do not look at a clock, and certificates end. */
    public static Optional<Rejection> refusal(Verdict<? extends MspIdentity> caller, Clock clock) {
        if (!caller.isAccepted()) {
            return Optional.of(caller.rejection());
        }
        MspIdentity identity = caller.value();
        return clock.instant().isAfter(identity.notAfter())
                ? Optional.of(new Rejection(
                        "expired-certificate", "the certificate of " + identity + " expired at " + identity.notAfter()))
                : Optional.empty();
    }

    @Override
    public final void challenge(ChallengeRequest request, StreamObserver<ChallengeResponse> client) {
        client.onNext(
                ChallengeResponse.newBuilder().setChallenge(gate.challenge()).build());
        client.onCompleted();
    }

    /** Whether other organisations may be among the members, so that a caller must choose the scope. */
    protected boolean spansOrganisations() {
        return false;
    }

    protected final AdminGate gate() {
        return gate;
    }

    /** The hash of the TLS certificate of the call at hand; empty if the client presented none. */
    protected final ByteString clientCertificateHash() {
        return clientCertificateHash.get();
    }

    /** The request of an administrator; empty if it was refused. */
    protected final Optional<AdminRequest> admit(
            SignedAdminRequest signed, Predicate<AdminRequest> isWanted, String wanted, StreamObserver<?> client) {
        Verdict<AdminRequest> admitted = gate.admit(signed, clientCertificateHash.get());
        if (!admitted.isAccepted()) {
            log.debug("Refused an administrator's request: {}", admitted.rejection());
            refuse(client, Status.PERMISSION_DENIED, admitted.rejection().toString());
        } else if (!isWanted.test(admitted.value())) {
            refuse(client, Status.INVALID_ARGUMENT, "the request is not " + wanted);
        } else if (admitted.value().getScopeUnchosen() && spansOrganisations()) {
            refuse(
                    client,
                    Status.INVALID_ARGUMENT,
                    "this node is a peer, whose network includes other organisations; give --organisation to keep this within yours, or --all-organisations to share it with all of them");
        } else {
            return admitted.accepted();
        }
        return Optional.empty();
    }

    @Override
    public final void useSharedMap(SignedAdminRequest signed, StreamObserver<SharedValues> client) {
        admit(signed, AdminRequest::hasSharedMapUse, "for a shared map", client)
                .ifPresent(request -> attempt(
                        client,
                        () -> LaterResponses.send(
                                client,
                                uses.maps()
                                        .apply(request.getSharedMapUse())
                                        .thenApply(values -> SharedValues.newBuilder()
                                                .putAllValues(values)
                                                .build()))));
    }

    @Override
    public final void useMembers(SignedAdminRequest signed, StreamObserver<MemberWord> client) {
        admit(signed, AdminRequest::hasMemberUse, "about members", client)
                .ifPresent(request -> attempt(
                        client,
                        () -> uses.members().use(request.getMemberUse(), gate.permit(signed, request), client)));
    }

    private static void attempt(StreamObserver<?> client, Runnable use) {
        try {
            use.run();
        } catch (IllegalArgumentException e) {
            refuse(client, Status.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        }
    }

    protected static void refuse(StreamObserver<?> client, Status status, String why) {
        client.onError(status.withDescription(why).asRuntimeException());
    }
}
