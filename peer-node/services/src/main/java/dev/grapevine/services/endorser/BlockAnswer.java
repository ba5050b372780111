package dev.grapevine.services.endorser;

import static dev.grapevine.services.endorser.SystemChaincode.error;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.grapevine.comm.grpc.response.Reservation;
import dev.grapevine.ledger.archive.BlockPendingException;
import dev.grapevine.ledger.chain.MemoryShortException;
import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * One answer of QSCC, which may contain a block. A large answer is charged until its gRPC call has ended. If there is no room for it, it is
 * dropped, and read again when its turn has come.
 *
 * @param limit the size of the account for responses
 * @param readers where the answer is read again
 */
record BlockAnswer(long limit, Context call, Executor readers, Supplier<Response> reader) {
    /** A proposal response contains the payload twice, once as part of what is signed. */
    private static final long COPIES = 2;

    /** A smaller answer is sent like that of any other call. */
    private static final int CHARGED = 256 << 10;

    CompletableFuture<Response> get() {
        // The composition turns a refused read into a failed future.
        return completedFuture(readers)
                .thenCompose(again -> BlockPendingException.awaiting(this::read, again))
                .thenCompose(this::admit);
    }

    private CompletableFuture<Response> admit(Response response) {
        int size = response.getPayload().size();
        if (size < CHARGED) {
            return completedFuture(response);
        }
        if (COPIES * size > limit) {
            return completedFuture(error("the answer has " + size + " bytes, and this peer's limit is " + limit / COPIES
                    + ", an eighth of its heap; read the block with Deliver"));
        }
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        if (Reservation.OF_CALL.get(call).tryReserve(COPIES * size, () -> turn.complete(true))) {
            return completedFuture(response);
        }
        call.addListener(ended -> turn.complete(false), Runnable::run);
        return turn.thenCompose(isReserved -> isReserved
                ? BlockPendingException.awaitingOn(readers, this::read)
                : completedFuture(
                        error("other large responses occupy the " + limit + " bytes allowed for them; try again")));
    }

    private Response read() {
        try {
            return reader.get();
        } catch (MemoryShortException e) {
            return error(String.valueOf(e.getMessage()));
        }
    }
}
