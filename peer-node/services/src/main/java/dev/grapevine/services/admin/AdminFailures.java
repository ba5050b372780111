package dev.grapevine.services.admin;

import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Completions;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.node.NotRunningException;
import dev.grapevine.node.server.LaterResponses;
import dev.grapevine.proto.api.OperationRefusedException;
import dev.grapevine.services.NotJoinedException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts the failures of {@link PeerAdmin} into the gRPC statuses that {@code admin.proto} lists. */
final class AdminFailures {
    private static final Logger log = LoggerFactory.getLogger(AdminFailures.class);

    private AdminFailures() {}

    /** Whether a failure has a cause that an administrator can deal with, and so is no bug. */
    static boolean isExpected(Throwable cause) {
        return cause instanceof IllegalArgumentException
                || cause instanceof OperationRefusedException
                || cause instanceof CancellationException
                || cause instanceof IOException
                || cause instanceof UncheckedIOException
                || cause instanceof LedgerException;
    }

    /** Converts the failure of a long operation, which has been logged. */
    static StatusRuntimeException ofOperation(Throwable failure) {
        Throwable cause = Completions.cause(failure);
        if (cause instanceof CancellationException) {
            return error(Status.UNAVAILABLE, cause);
        }
        if (cause instanceof IllegalArgumentException) {
            return error(Status.INVALID_ARGUMENT, cause);
        }
        return error(isExpected(cause) ? Status.FAILED_PRECONDITION : Status.INTERNAL, cause);
    }

    /** Converts the failure of a call about one channel. {@link LaterResponses} handles those that stay unchanged. */
    static Throwable ofCall(Throwable failure) {
        Throwable cause = Completions.cause(failure);
        if (cause instanceof NotJoinedException) {
            return error(Status.NOT_FOUND, cause);
        }
        if (cause instanceof NoStateException
                || cause instanceof NotRunningException
                || cause instanceof CancellationException) {
            return error(Status.UNAVAILABLE, cause);
        }
        if (cause instanceof OperationRefusedException) {
            log.warn("An administrator's call failed: reason={}", Printable.reason(cause));
            return error(Status.FAILED_PRECONDITION, cause);
        }
        return cause;
    }

    private static StatusRuntimeException error(Status status, Throwable cause) {
        return status.withDescription(Printable.reason(cause)).asRuntimeException();
    }
}
