package dev.grapevine.cli.client;

import dev.grapevine.comm.grpc.host.DialFaults;
import dev.grapevine.comm.grpc.host.ProxyFaults;
import dev.grapevine.comm.grpc.tls.CertificateFaults;
import dev.grapevine.crypto.msp.Msp;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;

/** Says in a sentence why a call has failed and, where the way to the node is at fault, which option to set. */
final class CallFailure {
    /** gRPC's words for a connection that ended before anything came. */
    private static final String CLOSED = "Network closed";

    private static final String ANOTHER_HOST = "the certificate is not for";

    /** Peers and gateways put this text before a cause. */
    private static final Pattern WRAPPERS =
            Pattern.compile("^(?:(?:RESOURCE_EXHAUSTED|error in simulation|failed to execute transaction \\w+"
                    + "|could not launch chaincode \\S+|connection to \\S+ failed|error sending|transaction returned with failure"
                    + "|failed to invoke backing implementation of '\\w+'): |chaincode response 500, )*+(?=.)");

    private static final List<Reason> REASONS = List.of(
            new Reason("not an SSL/TLS record", "%s does not speak TLS; check the port, or leave out --tls-ca"),
            new Reason(
                    CertificateFaults.UNKNOWN_CA,
                    "the TLS certificate of %s was not issued by a CA in %4$s (%2$s); give a file with its CA in"
                            + " --tls-ca (or CORE_PEER_TLS_ROOTCERT_FILE)"),
            new Reason(ANOTHER_HOST, "%2$s; give one of these in %3$s"));
    private static final Reason PLAIN = new Reason(
            "",
            "%s has closed the connection, which was not encrypted; give --tls-ca (or CORE_PEER_TLS_ROOTCERT_FILE)");
    /** The alert that a server sends to a caller without a certificate depends on the versions of TLS and of Go. */
    private static final Reason ANONYMOUS = new Reason(
            "Received fatal alert",
            "%s asks for a TLS certificate of the caller (%2$s); give --tls-cert and --tls-key (or"
                    + " CORE_PEER_TLS_CLIENTCERT_FILE and CORE_PEER_TLS_CLIENTKEY_FILE)");

    private static final Reason CERTIFIED = new Reason(
            "Received fatal alert",
            "%s does not accept the TLS certificate in %5$s (%2$s); it must be unexpired and issued by a CA"
                    + " that the node trusts");

    private CallFailure() {}

    /**
     * @param sentence gets the address that was called, what was said of the failure, the option for the address, and the files of
     *     authorities and of the caller's certificate
     */
    private record Reason(String sign, String sentence) {
        Stream<String> explain(String address, String option, TlsFiles files, List<String> causes) {
            return causes.stream()
                    .filter(cause -> cause.contains(sign))
                    .limit(1)
                    .map(cause -> sentence.formatted(address, cause, option, files.roots(), files.certificate()));
        }
    }

    /**
     * @param option by which the address was given
     * @param files with which the call was made
     */
    static String sentence(String address, String option, TlsFiles files, Status status) {
        String said = status.getDescription() == null ? "" : status.getDescription();
        if (status.getCode() == Status.Code.PERMISSION_DENIED && said.startsWith(Msp.OTHER_ORGANISATION)) {
            return address + " refuses the caller: " + said + "; check --msp-id (or CORE_PEER_LOCALMSPID)";
        }
        if (status.getCode() != Status.Code.UNAVAILABLE || (status.getCause() == null && !said.startsWith(CLOSED))) {
            return address + " answered " + status.getCode() + ": " + said;
        }
        if (ProxyFaults.isAtProxy(status)) {
            return said;
        }
        if (DialFaults.isRefused(status)) {
            return "nobody listens at " + address + "; check " + option;
        }
        List<String> causes = status.getCause() == null
                ? List.of(said)
                : Stream.iterate(status.getCause(), Objects::nonNull, Throwable::getCause)
                        .map(cause -> cause instanceof ClosedChannelException
                                ? "the connection was closed"
                                : Objects.requireNonNullElse(cause.getMessage(), cause.toString()))
                        .toList();
        return Stream.concat(REASONS.stream(), Stream.of(last(files)))
                .flatMap(reason -> reason.explain(address, option, files, causes))
                .findFirst()
                .orElseGet(() -> address + " cannot be reached: "
                        + CertificateFaults.of(status.getCause()).orElse(causes.get(causes.size() - 1)));
    }

    /**
     * Explains the refusal of a gateway that has asked other nodes. Their cause comes first, without the texts in which Fabric wraps it.
     *
     * @return empty if the refusal has no such details
     */
    static Optional<String> ofGateway(String address, StatusRuntimeException refusal) {
        com.google.rpc.Status status = StatusProto.fromThrowable(refusal);
        List<ErrorDetail> details = status == null
                ? List.of()
                : status.getDetailsList().stream()
                        .filter(detail -> detail.is(ErrorDetail.class))
                        .map(detail -> PeerClient.parse(detail.getValue(), ErrorDetail.parser()))
                        .toList();
        if (details.isEmpty()) {
            return Optional.empty();
        }
        Map<String, List<String>> nodesByCause = new LinkedHashMap<>();
        for (ErrorDetail detail : details) {
            nodesByCause
                    .computeIfAbsent(WRAPPERS.matcher(detail.getMessage()).replaceFirst(""), cause -> new ArrayList<>())
                    .add(detail.getAddress() + " of " + detail.getMspId());
        }
        String said = Objects.requireNonNullElse(refusal.getStatus().getDescription(), "");
        boolean repeats = details.stream().anyMatch(detail -> said.contains(detail.getMessage()));
        StringBuilder text = new StringBuilder();
        nodesByCause.forEach(
                (cause, nodes) -> text.append(cause + "\n  reported by " + String.join(", ", nodes) + "\n"));
        return Optional.of(
                text + "  " + address + " answered " + refusal.getStatus().getCode()
                        + (repeats ? "" : ": " + said.replace(", see attached details for more info", "")));
    }

    static boolean isForAnotherHost(Status status) {
        return Stream.iterate(status.getCause(), Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> String.valueOf(cause.getMessage()).contains(ANOTHER_HOST));
    }

    private static Reason last(TlsFiles files) {
        if (!files.areForTls()) {
            return PLAIN;
        }
        return files.haveCertificate() ? CERTIFIED : ANONYMOUS;
    }
}
