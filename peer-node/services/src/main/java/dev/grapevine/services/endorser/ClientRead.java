package dev.grapevine.services.endorser;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.access.PageAccount;
import dev.grapevine.services.Cancellation;
import io.grpc.Context;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Ties a read of the {@link StateChaincode} to the current gRPC call: the read stops with the call, and its answer is charged until then. */
final class ClientRead {
    /** An endorsed response has its payload twice. */
    private static final int COPIES = 2;

    /** A client that does not take its answer keeps the quota from others no longer than this. */
    private static final Duration LONGEST_CHARGE = Duration.ofSeconds(30);

    private ClientRead() {}

    /**
     * The payload for a read.
     *
     * @param size about that of the payload, which is charged before it is built
     */
    static <T> CompletableFuture<ByteString> answer(
            CompletableFuture<T> read, ToLongFunction<T> size, Function<T, ByteString> payload) {
        Context call = Context.current();
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        Cancellation stop = Cancellation.of(read);
        call.addListener(
                cancelled -> {
                    stop.run();
                    ended.complete(true);
                },
                Runnable::run);
        return read.thenApply(found -> {
            PageAccount account = new PageAccount();
            account.hold(COPIES * size.applyAsLong(found));
            try {
                return payload.apply(found);
            } finally {
                // A caller outside gRPC has its answer at once.
                if (Context.ROOT.equals(call)) {
                    ended.complete(true);
                }
                CompletableFuture<?> unused = ended.completeOnTimeout(
                                true, LONGEST_CHARGE.toMillis(), TimeUnit.MILLISECONDS)
                        .thenRun(account::close);
            }
        });
    }
}
