package dev.grapevine.state.deliver;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.Status;
import org.jspecify.annotations.Nullable;

/**
 * The headers of new blocks, from an ordering node beside the one that brings the blocks. The headers must continue our chain. So the signatures
 * of one prove that all before it exist, and only the header of a block that has not come after a moment is checked.
 */
final class HeaderStream implements OrdererStream.Listener {
    /** How long a block may come later than its header without any notice. */
    static final Duration MOMENT = Duration.ofSeconds(1);

    /** Configurations come whole, within Fabric's limit for a block of usual settings. */
    private static final int MAX_BYTES = 16 << 20;

    static final String CLOSED = "stream-closed";

    private record Header(long number, ByteString block) {}

    private final ChannelId channel;
    private final DeliverContext context;
    private final SignedStream stream;
    private final LongPredicate hasCome;
    private final LongConsumer onExists;
    private final Consumer<Failure> onFailure;
    private final Alarm check;
    private long next;
    private ByteString lastHash;
    private @Nullable Header checked;
    private @Nullable Header newest;
    private @Nullable Long reachedAt;
    private long provenEnd;
    private boolean closed;

    /**
     * @param source where it comes from
     * @param hasCome whether our own stream has brought a block
     * @param onExists told the number of a block that exists and has not come
     * @param onFailure told when nothing more can come of this
     */
    HeaderStream(
            ChannelId channel,
            DeliverContext context,
            OrdererEndpoint source,
            BlockSink sink,
            LongPredicate hasCome,
            LongConsumer onExists,
            Consumer<Failure> onFailure) {
        this.channel = channel;
        this.context = context;
        this.next = sink.height();
        this.lastHash = sink.lastHash();
        this.hasCome = hasCome;
        this.onExists = onExists;
        this.onFailure = onFailure;
        this.check = new Alarm(context.scheduler());
        this.stream = new SignedStream(context, source, SeekRequest.headers(channel, next), this);
    }

    /** Ends it without a word. */
    void close() {
        closed = true;
        check.cancel();
        stream.cancel();
    }

    /** Whether the orderer has responded, and has had the time to refuse the request. */
    boolean isServed() {
        return reachedAt != null && context.scheduler().nanoTime() - reachedAt >= OrdererReach.MARGIN.toNanos();
    }

    boolean hasProven(long number) {
        return number < provenEnd;
    }

    @Override
    public void onReached() {
        if (reachedAt == null) {
            reachedAt = context.scheduler().nanoTime();
        }
    }

    @Override
    public void onBlock(ByteString block) {
        onReached();
        handle(() -> take(block));
    }

    /** Runs the handler of an event. If that throws, nothing follows, and somebody else has to be asked. */
    private void handle(Runnable event) {
        try {
            event.run();
        } catch (RuntimeException | Error e) {
            fail(Failure.trouble("stream-broken", "a header of " + channel + " could not be handled: " + e));
            throw e;
        }
    }

    private void take(ByteString block) {
        if (block.size() > MAX_BYTES) {
            // Orderers of Fabric v2 send whole blocks in place of headers.
            fail(Failure.trouble("large-header", "the orderer has sent " + block.size() + " bytes for a header"));
            return;
        }
        Optional<BlockHeader> header = BlockHash.headerIn(block);
        if (header.filter(this::follows).isEmpty()) {
            fail(Failure.badBlock(new Rejection(
                    "wrong-header", "the header does not follow block " + Long.toUnsignedString(next - 1))));
            return;
        }
        newest = new Header(next++, block);
        lastHash = BlockHash.ofHeader(header.get());
        stream.request();
        checkNext();
    }

    private boolean follows(BlockHeader header) {
        return header.getNumber() == next && header.getPreviousHash().equals(lastHash);
    }

    /** The first header since the last check, for it is under a configuration that we have if its block is the one we wait for. */
    private void checkNext() {
        if (checked == null && newest != null) {
            checked = newest;
            newest = null;
            check.set(MOMENT, () -> handle(this::check));
        }
    }

    private void check() {
        Header header = checked;
        if (header == null || hasCome.test(header.number())) {
            goOn();
            return;
        }
        context.workers().submit(() -> context.headers().verify(channel, header.block()), (verdict, failure) -> {
            if (!closed) {
                handle(() -> judge(header, verdict));
            }
        });
    }

    private void judge(Header header, @Nullable Verdict<Boolean> verdict) {
        if (verdict != null && !verdict.isAccepted()) {
            fail(Failure.badBlock(verdict.rejection()));
        } else if (verdict == null || !verdict.value()) {
            fail(Failure.trouble(
                    "unclear-header", "the header of block " + header.number() + " cannot be verified yet"));
        } else {
            provenEnd = header.number() + 1;
            onExists.accept(header.number());
            goOn();
        }
    }

    private void goOn() {
        checked = null;
        checkNext();
    }

    @Override
    public void onStatus(Status status) {
        fail(Failure.status(status, channel));
    }

    @Override
    public void onClosed(String reason) {
        fail(Failure.trouble(CLOSED, reason));
    }

    private void fail(Failure failure) {
        if (!closed) {
            close();
            onFailure.accept(failure);
        }
    }
}
