package dev.grapevine.state.deliver;

import com.google.protobuf.ByteString;
import dev.grapevine.base.GoDuration;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import java.time.Duration;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.Status;
import org.jspecify.annotations.Nullable;

/** One stream from one ordering node, from the signing of the request to its end. Fails at most once, and then is closed. */
final class BlockStream implements OrdererStream.Listener, StreamWindow.Owner {
    /**
     * How long a block may wait for a configuration block before it to be applied. The configuration block was handed over already, so the wait
     * should last one commit; a longer wait suggests a false claim.
     */
    static final Duration LONGEST_HOLD = Duration.ofSeconds(60);

    private final ChannelId channel;
    private final StreamWindow window;
    private final Owner owner;
    private final Scheduler scheduler;
    private final BlockSink sink;
    private final SignedStream stream;
    private final Alarm holding;
    private @Nullable Failure end;
    private boolean requested = true;
    private long receivedAt;
    private boolean skipping;
    private boolean closed;

    /** Receives the events of a stream. */
    interface Owner {
        /** The orderer has responded, and has not refused the request so far. */
        void reached();

        /** A block has gone to the sink. */
        void passed(VerifiedBlock block);

        /** Nothing more can come of the stream. */
        void failed(Failure failure);

        /** The next blocks come to the sink another way, so the stream should be opened anew. */
        void skipped();
    }

    /**
     * @param opening gives the stream whose next block is {@code first}
     * @param first number of the first block wanted
     * @param previousHash header hash of the block before it; empty if it is not known
     */
    BlockStream(
            ChannelId channel,
            DeliverContext context,
            Function<OrdererStream.Listener, SignedStream> opening,
            BlockSink sink,
            long first,
            ByteString previousHash,
            Owner owner) {
        this.channel = channel;
        this.window = new StreamWindow(context, sink, first, previousHash, this);
        this.owner = owner;
        this.scheduler = context.scheduler();
        this.sink = sink;
        this.holding = new Alarm(context.scheduler());
        this.stream = opening.apply(this);
    }

    OrdererEndpoint endpoint() {
        return stream.endpoint();
    }

    /** Number of the block that it is to bring next. */
    long next() {
        return window.next();
    }

    /** Whether the stream has been asked for a block and has not brought it yet. */
    boolean isWaiting() {
        return requested && !closed && end == null;
    }

    boolean isArriving() {
        return !closed && (stream.isArriving() || !requested || !window.isDrained());
    }

    /** How long this peer has had no room for another block. */
    Duration pause() {
        return Duration.ofNanos(requested ? 0 : scheduler.nanoTime() - receivedAt);
    }

    /** Ends the stream without a word. */
    void close() {
        closed = true;
        window.close();
        holding.cancel();
        stream.cancel();
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public void handle(Runnable event) {
        try {
            event.run();
        } catch (RuntimeException | Error e) {
            failed(Failure.trouble("stream-broken", "a block of " + channel + " could not be handled: " + e));
            throw e;
        }
    }

    @Override
    public void onReached() {
        if (!closed) {
            owner.reached();
        }
    }

    @Override
    public void onBlock(ByteString block) {
        if (!closed) {
            handle(() -> {
                requested = false;
                receivedAt = scheduler.nanoTime();
                window.take(block);
                requestIfRoom();
            });
        }
    }

    @Override
    public void onTooLarge(long size) {
        sink.cannotReceive(window.next(), size);
    }

    @Override
    public void onStatus(Status status) {
        handle(() -> failed(Failure.status(status, channel)));
    }

    @Override
    public void onClosed(String reason) {
        handle(() -> ends(Failure.trouble("stream-closed", reason)));
    }

    @Override
    public void onBrokenOff(String reason) {
        handle(() -> ends(new Failure(Failure.Kind.BROKEN_OFF, new Rejection("stream-closed", reason))));
    }

    /** Blocks that were received before the end still count: a node that breaks off after each block would else get us nowhere. */
    private void ends(Failure failure) {
        end = end == null ? failure : end;
        failIfDrained();
    }

    private void failIfDrained() {
        if (skipping && !closed && window.isDrained()) {
            close();
            owner.skipped();
        } else if (end != null && window.isDrained()) {
            failed(end);
        }
    }

    @Override
    public void passed(VerifiedBlock block) {
        owner.passed(block);
    }

    @Override
    public void settled() {
        watchHolding();
        requestIfRoom();
        failIfDrained();
    }

    @Override
    public void failed(Failure failure) {
        if (!closed) {
            close();
            owner.failed(failure);
        }
    }

    private void requestIfRoom() {
        if (closed || end != null || requested || skipping || !window.hasRoom()) {
            return;
        }
        if (sink.skips(window.next())) {
            skipping = true;
            failIfDrained();
        } else {
            requested = true;
            stream.request();
        }
    }

    private void watchHolding() {
        if (closed || !window.isHolding()) {
            holding.cancel();
        } else if (!holding.isSet()) {
            holding.set(
                    LONGEST_HOLD,
                    () -> failed(Failure.trouble(
                            "configuration-not-applied",
                            "a block's configuration was not applied in " + GoDuration.text(LONGEST_HOLD))));
        }
    }
}
