package dev.grapevine.gossipservice;

import dev.grapevine.node.Callbacks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** Reads a ledger's blocks for a listener, one at a time, so a slow listener holds one block and delays no append. */
final class BlockFollower {
    private final ApplicationLedger ledger;
    private final Consumer<UnvalidatedBlock> listener;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private BlockFollower(ApplicationLedger ledger, Consumer<UnvalidatedBlock> listener) {
        this.ledger = ledger;
        this.listener = listener;
    }

    static CompletableFuture<Void> start(ApplicationLedger ledger, long first, Consumer<UnvalidatedBlock> listener) {
        BlockFollower follower = new BlockFollower(ledger, listener);
        follower.read(first);
        return follower.ended;
    }

    private void read(long number) {
        var unused = ledger.reached(number + 1)
                .thenCompose(stored -> ledger.block(number))
                .whenCompleteAsync(
                        (block, failure) -> {
                            if (ended.isDone() || ledger.isClosed()) {
                                ended.complete(null);
                            } else if (failure == null) {
                                deliver(block);
                            } else {
                                CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Callbacks.THREADS)
                                        .execute(() -> read(number));
                            }
                        },
                        Callbacks.THREADS);
    }

    private void deliver(UnvalidatedBlock block) {
        try {
            listener.accept(block);
            read(block.number() + 1);
        } catch (Throwable e) {
            LoggerFactory.getLogger(BlockFollower.class)
                    .error("A listener has failed, and gets no more blocks: block={}", block.number(), e);
            ended.completeExceptionally(e);
        }
    }
}
