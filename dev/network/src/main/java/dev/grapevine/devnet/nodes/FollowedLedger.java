package dev.grapevine.devnet.nodes;

import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.CommittedBlock;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.state.Height;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows one peer's ledger of one channel, so that others can wait for a height without a thread. */
final class FollowedLedger implements Flow.Subscriber<CommittedBlock> {
    private static final Logger log = LoggerFactory.getLogger(FollowedLedger.class);

    private final ChannelLedger ledger;
    private final Consumer<CommittedTransaction> listener;
    private final long firstNewBlock;
    private final NavigableMap<Long, CompletableFuture<Void>> waiting = new TreeMap<>();
    private long height;

    /** @param listener receives each new transaction before its block counts as reached */
    FollowedLedger(ChannelLedger ledger, Consumer<CommittedTransaction> listener, Executor threads) {
        this.ledger = ledger;
        this.listener = listener;
        this.firstNewBlock = ledger.height();
        // The stream delivers the last stored block once the state includes it.
        ledger.blocks(Height.ofBlock(firstNewBlock - 1), threads).subscribe(this);
    }

    ChannelLedger ledger() {
        return ledger;
    }

    /** Completes when the state includes so many blocks, or when the ledger is closed. */
    synchronized CompletableFuture<Void> reach(long wanted) {
        return wanted <= height
                ? CompletableFuture.completedFuture(null)
                : waiting.computeIfAbsent(wanted, key -> new CompletableFuture<>());
    }

    private synchronized void advanceTo(long reached) {
        height = reached;
        while (!waiting.isEmpty() && waiting.firstKey() <= reached) {
            waiting.pollFirstEntry().getValue().complete(null);
        }
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(CommittedBlock block) {
        if (block.number() >= firstNewBlock) {
            block.transactions().forEach(listener);
        }
        advanceTo(block.number() + 1);
    }

    @Override
    public void onError(Throwable failure) {
        log.error("Cannot follow a ledger, so its transactions are no longer printed", failure);
        onComplete();
    }

    @Override
    public void onComplete() {
        advanceTo(Long.MAX_VALUE);
    }
}
