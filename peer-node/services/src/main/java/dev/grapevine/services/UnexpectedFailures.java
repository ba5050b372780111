package dev.grapevine.services;

import dev.grapevine.base.time.Completions;
import dev.grapevine.chaincode.proposal.ProposalException;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.node.NotRunningException;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the failures of client calls that point to a bug or a broken disk, which only the client would see otherwise. */
public final class UnexpectedFailures {
    private static final Logger log = LoggerFactory.getLogger(UnexpectedFailures.class);

    /** Clients, overload and the ordinary life of a peer cause these. */
    private static final List<Class<? extends RuntimeException>> EXPECTED = List.of(
            StatusRuntimeException.class,
            IllegalArgumentException.class,
            ProposalException.class,
            CancellationException.class,
            RejectedExecutionException.class,
            MemoryShortException.class,
            ReadRefusedException.class,
            NotRunningException.class);

    private UnexpectedFailures() {}

    /** Logs the failure of a future, unless it is null or expected. */
    public static void log(@Nullable Throwable failure) {
        Throwable cause = failure == null ? null : Completions.cause(failure);
        if (cause instanceof RuntimeException && EXPECTED.stream().noneMatch(type -> type.isInstance(cause))) {
            log.error("A client's call failed unexpectedly", cause);
        }
    }
}
