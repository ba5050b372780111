package dev.grapevine.services.gateway.failover;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.time.Completions;
import dev.grapevine.comm.grpc.wire.Reasons;
import dev.grapevine.ledger.archive.ArchiveUnavailableException;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.node.NotRunningException;
import dev.grapevine.services.UnexpectedFailures;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;

/** Errors in the form in which the client libraries take them apart: a code, a text, and what each node said that was asked. */
public final class GatewayErrors {
    private GatewayErrors() {}

    public static StatusRuntimeException of(Status.Code code, String message) {
        return code.toStatus().withDescription(message).asRuntimeException();
    }

    public static StatusRuntimeException of(Status.Code code, String message, List<ErrorDetail> details) {
        com.google.rpc.Status.Builder status =
                com.google.rpc.Status.newBuilder().setCode(code.value()).setMessage(message);
        details.forEach(detail -> status.addDetails(Any.pack(detail)));
        return StatusProto.toStatusRuntimeException(status.build());
    }

    public static StatusRuntimeException channelClosed() {
        return of(Status.Code.UNAVAILABLE, "this peer is stopping, or has left the channel");
    }

    /** Why another node has not answered, in one line. */
    public static String describe(Throwable failure) {
        return Completions.cause(failure) instanceof StatusRuntimeException refusal
                ? Reasons.of(refusal.getStatus())
                : String.valueOf(Completions.cause(failure).getMessage());
    }

    /** Whatever went wrong, as an answer. */
    public static StatusRuntimeException of(Throwable failure) {
        Throwable cause = Completions.cause(failure);
        if (cause instanceof StatusRuntimeException refusal) {
            return refusal;
        }
        if (cause instanceof ArchiveUnavailableException
                || cause instanceof NoStateException
                || cause instanceof NotRunningException) {
            return of(Status.Code.UNAVAILABLE, String.valueOf(cause.getMessage()));
        }
        UnexpectedFailures.log(cause);
        return cause instanceof CancellationException
                ? of(Status.Code.UNAVAILABLE, "this peer has abandoned the call")
                : of(Status.Code.ABORTED, String.valueOf(cause.getMessage()));
    }

    /** Returns what the nodes have said, from an error of this class. */
    public static List<ErrorDetail> details(Throwable refusal) {
        com.google.rpc.Status status = StatusProto.fromThrowable(refusal);
        return status == null
                ? List.of()
                : status.getDetailsList().stream().map(GatewayErrors::unpack).toList();
    }

    private static ErrorDetail unpack(Any packed) {
        try {
            return packed.unpack(ErrorDetail.class);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("an error detail does not parse", e);
        }
    }
}
