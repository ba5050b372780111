package dev.grapevine.services.endorser;

import static dev.grapevine.services.endorser.SystemChaincode.error;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.grapevine.ledger.archive.ArchiveUnavailableException;
import dev.grapevine.ledger.archive.BlockPendingException;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.proto.large.LargeArrays;
import dev.grapevine.services.LargeResponses;
import io.grpc.Context;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * One answer of QSCC, which may contain a block. A large answer is charged until its gRPC call has ended. If there is no room for it, it is
 * dropped, and read again when its turn has come.
 *
 * @param readers where the answer is read again
 */
record BlockAnswer(LargeResponses budget, Context call, Executor readers, Supplier<Response> reader) {
    /** A proposal response contains the payload twice, once as part of what is signed. */
    private static final long COPIES = 2;

    /** An answer waits about ten seconds for its turn. */
    private static final int ATTEMPTS = 100;

    CompletableFuture<Response> get() {
        return BlockPendingException.awaiting(this::read, readers).thenCompose(this::admit);
    }

    private CompletableFuture<Response> admit(Response response) {
        int size = response.getPayload().size();
        if (size < LargeResponses.CHARGED) {
            return completedFuture(response);
        }
        if (COPIES * size > budget.limit()) {
            return completedFuture(error("the answer has " + size + " bytes, and this peer's limit is "
                    + budget.limit() / COPIES + ", an eighth of its heap; read the block with Deliver"));
        }
        return takeTurn(size) ? completedFuture(response) : later(size, ATTEMPTS);
    }

    private Response read() {
        try {
            return reader.get();
        } catch (MemoryShortException | ArchiveUnavailableException e) {
            return error(String.valueOf(e.getMessage()));
        }
    }

    private boolean takeTurn(int size) {
        Optional<LargeResponses.Turn> turn = budget.begin(COPIES * size, LargeResponses.longestTurn(size));
        turn.ifPresent(taken -> call.addListener(ended -> taken.end(), Runnable::run));
        return turn.isPresent();
    }

    private CompletableFuture<Response> later(int size, int attempts) {
        if (attempts == 0 || call.isCancelled()) {
            return completedFuture(
                    error("other large responses occupy the " + budget.limit() + " bytes allowed for them; try again"));
        }
        CompletableFuture<Boolean> pause = new CompletableFuture<>();
        LargeArrays.retryLater(() -> pause.complete(true));
        return pause.thenCompose(over ->
                takeTurn(size) ? BlockPendingException.awaitingOn(readers, this::read) : later(size, attempts - 1));
    }
}
