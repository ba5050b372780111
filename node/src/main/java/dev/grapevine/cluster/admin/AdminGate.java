package dev.grapevine.cluster.admin;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.AdminRequest;
import dev.grapevine.proto.admin.SignedAdminRequest;
import java.time.Clock;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Lets each administrator's request in once, and readers' as often as they come while their challenge is good. */
public final class AdminGate {
    private final BiFunction<AdminRequest, SignedData, Optional<Rejection>> administrators;
    private final Binding binding;
    private final Challenges challenges;
    private final Clock clock;

    /**
     * To whom a request must be bound.
     *
     * @param toClient whether it must carry the hash of its client's TLS certificate
     * @param nodeCertificateHash SHA-256 of the TLS certificate that this node shows its clients; empty without TLS
     */
    public record Binding(boolean toClient, ByteString nodeCertificateHash) {}

    /** @param administrators why a caller is none, if so */
    public AdminGate(Function<SignedData, Optional<Rejection>> administrators, Binding binding, Clock clock) {
        this((request, caller) -> administrators.apply(caller), binding, clock);
    }

    /** @param administrators why a caller does not count as one for a request, if so */
    public AdminGate(
            BiFunction<AdminRequest, SignedData, Optional<Rejection>> administrators, Binding binding, Clock clock) {
        this.administrators = administrators;
        this.binding = binding;
        this.challenges = new Challenges(clock);
        this.clock = clock;
    }

    /** The bytes that the next request must be signed with. */
    public ByteString challenge() {
        return challenges.next();
    }

    /** Lets an administrator's request in, once. */
    public Verdict<AdminRequest> admit(SignedAdminRequest signed, ByteString clientCertificateHash) {
        return admit(signed, clientCertificateHash, administrators)
                .then(request -> challenges.use(request.getChallenge())
                        ? Verdict.accepted(request)
                        : Verdict.rejected(
                                "replayed-request",
                                "the request was already accepted once, or too many other requests are recent"));
    }

    /** Whether the sender of an admitted request is still an administrator. */
    public BooleanSupplier permit(SignedAdminRequest signed, AdminRequest admitted) {
        SignedData caller = new SignedData(admitted.getCreator(), signed.getPayload(), signed.getSignature());
        return new StreamPermit(() -> administrators.apply(admitted, caller).isEmpty(), clock);
    }

    /**
     * Lets in a request that changes nothing. Its challenge is not used up: readers are many, and could leave no room for the
     * administrators'.
     *
     * @param authorise why the caller may not ask this, if so
     */
    public Verdict<AdminRequest> admit(
            SignedAdminRequest signed,
            ByteString clientCertificateHash,
            BiFunction<AdminRequest, SignedData, Optional<Rejection>> authorise) {
        AdminRequest request;
        try {
            request = BoundedParser.parse(signed.getPayload(), AdminRequest.getDefaultInstance());
        } catch (InvalidProtocolBufferException e) {
            return Verdict.rejected("malformed-request", "the request does not parse: " + e.getMessage());
        }
        return defect(request, clientCertificateHash)
                .or(() -> authorise.apply(
                        request, new SignedData(request.getCreator(), signed.getPayload(), signed.getSignature())))
                .<Verdict<AdminRequest>>map(Verdict::rejected)
                .orElseGet(() -> Verdict.accepted(request));
    }

    private Optional<Rejection> defect(AdminRequest request, ByteString clientCertificateHash) {
        if (!challenges.isGood(request.getChallenge())) {
            return refusal(
                    "stale-request",
                    "the request does not contain a challenge that this node issued within the last "
                            + Challenges.LIFE.toSeconds() + " s");
        }
        if (!request.getNodeTlsCertHash().equals(binding.nodeCertificateHash())) {
            return refusal("misdirected-request", "the request was signed for a node with another TLS certificate");
        }
        boolean bound = !clientCertificateHash.isEmpty() && clientCertificateHash.equals(request.getTlsCertHash());
        return bound || !binding.toClient()
                ? Optional.empty()
                : refusal("unbound-request", "the request was not signed for the client's TLS certificate");
    }

    private static Optional<Rejection> refusal(String reason, String detail) {
        return Optional.of(new Rejection(reason, detail));
    }
}
