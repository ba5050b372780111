package dev.grapevine.peer;

import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.archive.ArchiveUnavailableException;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.node.Callbacks;
import dev.grapevine.node.Mailbox;
import dev.grapevine.node.Subscription;
import dev.grapevine.node.Subscriptions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Block;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a channel's new blocks from the stored chain for one listener, so a slow listener holds only one block. */
final class CommitFeed implements Flow.Subscriber<Block> {
    private static final Logger log = LoggerFactory.getLogger(CommitFeed.class);
    private static final Executor LATER = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Callbacks.THREADS);

    private final ChannelLedger ledger;
    private final Consumer<Block> listener;
    private final Mailbox<Block> mailbox;
    private volatile Optional<Flow.Subscription> stream = Optional.empty();
    private volatile long next;
    private volatile boolean closed;

    private CommitFeed(
            ChannelLedger ledger, Subscriptions<?> subscriptions, Executor executor, Consumer<Block> listener) {
        this.ledger = ledger;
        this.listener = listener;
        this.mailbox = subscriptions.mailbox(executor, this::deliver, Block::getSerializedSize);
    }

    static Subscription start(
            ChannelLedger ledger, Subscriptions<?> subscriptions, Executor executor, Consumer<Block> listener) {
        CommitFeed feed = new CommitFeed(ledger, subscriptions, executor, listener);
        feed.mailbox.onClose(feed::close);
        feed.readFrom(ledger.reportedHeight());
        return feed.mailbox;
    }

    private void readFrom(long number) {
        next = number;
        ledger.storedBlocks(number, Callbacks.THREADS).subscribe(this);
    }

    private void close() {
        closed = true;
        stream.ifPresent(Flow.Subscription::cancel);
    }

    private void deliver(Block block) {
        try {
            listener.accept(block);
        } finally {
            stream.ifPresent(open -> open.request(1));
        }
    }

    @Override
    public void onSubscribe(Flow.Subscription begun) {
        stream = Optional.of(begun);
        if (closed) {
            begun.cancel();
        } else {
            begun.request(1);
        }
    }

    @Override
    public void onNext(Block block) {
        next = block.getHeader().getNumber() + 1;
        mailbox.offer(block);
    }

    /** Waits for an unavailable archive or a ledger that refuses its blocks, which have their own findings, and skips blocks that are pruned or damaged. */
    @Override
    public void onError(Throwable failure) {
        if (failure instanceof ArchiveUnavailableException || failure instanceof NoStateException) {
            LATER.execute(() -> readFrom(next));
            return;
        }
        long missed = Math.max(1, ledger.firstBlock() - next);
        log.warn("A listener misses blocks: first={} count={} reason={}", next, missed, failure.toString());
        mailbox.lose(missed);
        readFrom(next + missed);
    }

    @Override
    public void onComplete() {
        mailbox.lose(ledger.height() - next);
    }
}
