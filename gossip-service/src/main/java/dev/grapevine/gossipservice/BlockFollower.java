package dev.grapevine.gossipservice;

import dev.grapevine.node.Callbacks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** Reads a ledger's blocks for a listener, one at a time, so a slow listener holds one block and delays no append. */
final class BlockFollower {
    private final ApplicationLedger ledger;
    private final Consumer<UnvalidatedBlock> listener;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Supplier<CompletableFuture<Void>> outcome;

    private BlockFollower(
            ApplicationLedger ledger, Consumer<UnvalidatedBlock> listener, Supplier<CompletableFuture<Void>> outcome) {
        this.outcome = outcome;
        this.ledger = ledger;
        this.listener = listener;
    }

    /** @param outcome is asked when the ledger has been closed, and fails if a fault has caused that */
    static CompletableFuture<Void> start(
            ApplicationLedger ledger,
            long first,
            Consumer<UnvalidatedBlock> listener,
            Supplier<CompletableFuture<Void>> outcome) {
        BlockFollower follower = new BlockFollower(ledger, listener, outcome);
        follower.read(first);
        return follower.ended;
    }

    private void read(long number) {
        var unused = ledger.reached(number + 1)
                .thenCompose(stored -> ledger.block(number))
                .whenCompleteAsync(
                        (block, failure) -> {
                            if (ended.isDone() || ledger.isClosed()) {
                                end();
                            } else if (failure == null) {
                                deliver(block);
                            } else {
                                CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Callbacks.THREADS)
                                        .execute(() -> read(number));
                            }
                        },
                        Callbacks.THREADS);
    }

    private void end() {
        var unused = Callbacks.offLoop(outcome.get())
                .handle((done, fault) -> fault == null ? ended.complete(null) : ended.completeExceptionally(fault));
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
