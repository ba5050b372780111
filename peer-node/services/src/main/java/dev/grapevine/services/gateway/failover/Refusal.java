package dev.grapevine.services.gateway.failover;

import dev.grapevine.ledger.simulator.Simulator;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;

/**
 * The kinds of refusals that a gateway treats differently. A peer names them in gRPC metadata. Go peers do not, so their
 * wording is listed here, and must stay.
 */
public enum Refusal {
    /** The transaction ID is in the ledger, so other endorsers would refuse it too. */
    DUPLICATE("^\\w+: duplicate transaction found"),

    /** The same proposal may succeed later. A message that exceeds a size limit has the status of an overload, but would be refused again. */
    OVERLOAD("exceeding concurrency limit|; try again"
            + "|^RESOURCE_EXHAUSTED(?!.*(exceeds maximum size|larger than max|the request has))"),

    /** A peer that the call needs is out of reach. A repetition would only add to the load of an overloaded connection, so that does not count. */
    PEERS_MISSING("^UNAVAILABLE|other peers to store the data(?!.*is overloaded)"),

    /** This peer cannot serve the call, and a healthy one can. */
    UNFIT("(try|ask) another peer"),
    PRIVATE_DATA_MISSING(Simulator.NOT_AVAILABLE),
    ORDERER_REFUSED("^received unsuccessful response from orderer"),
    NO_ORDERERS("^no orderer nodes available$"),
    NO_ORDERER_ACCEPTED("^no orderers could successfully process transaction$");

    private static final Metadata.Key<String> CODES =
            Metadata.Key.of("grapevine-refusal", Metadata.ASCII_STRING_MARSHALLER);

    /** The words of gRPC for Go when a call has had no connection. */
    private static final Pattern NOT_DIALLED =
            Pattern.compile("(?i)transport: (error while dialing|authentication handshake failed)|name resolver error");

    private final Pattern wording;

    Refusal(String wording) {
        this.wording = Pattern.compile(wording);
    }

    /** Returns the kinds that the metadata names, without those of later releases. The text counts only if the sender has sent no codes. */
    public static Set<Refusal> of(Metadata received, String text) {
        String codes = received.get(CODES);
        return Stream.of(values())
                .filter(kind -> codes == null
                        ? kind.isIn(text)
                        : List.of(codes.split(",", -1)).contains(kind.name()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the details of a sender without codes show that it has had no connection to any orderer. */
    public static boolean isUndialled(Metadata received, List<ErrorDetail> details) {
        return !received.containsKey(CODES)
                && details.stream()
                        .allMatch(detail ->
                                NOT_DIALLED.matcher(detail.getMessage()).find());
    }

    public static void write(Set<Refusal> kinds, Metadata sent) {
        sent.put(
                CODES,
                kinds.stream()
                        .map(Refusal::name)
                        .sorted()
                        .reduce((one, other) -> one + "," + other)
                        .orElse("OTHER"));
    }

    public boolean isIn(String text) {
        return wording.matcher(text).find();
    }

    /** Returns the error with this code in its trailers. */
    public StatusRuntimeException mark(StatusRuntimeException error) {
        Metadata trailers = Objects.requireNonNullElseGet(error.getTrailers(), Metadata::new);
        write(Set.of(this), trailers);
        return error.getStatus().asRuntimeException(trailers);
    }

    public boolean marks(Throwable error) {
        Metadata trailers = Status.trailersFromThrowable(error);
        return trailers != null && of(trailers, "").contains(this);
    }
}
