package dev.grapevine.state.deliver;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import java.time.Duration;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Status;
import org.jspecify.annotations.Nullable;

/**
 * A second stream of blocks, which shows whether an orderer serves a channel before the working stream is given up. It then becomes the client's
 * stream, so it keeps its place at an orderer that limits its streams. On the loop only.
 */
final class TrialStream implements OrdererStream.Listener {
    /** An orderer sends nothing on an idle channel, so a stream counts as served if it is not refused within this time. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    private final ChannelId channel;
    private final long first;
    private final Consumer<TrialStream> served;
    private final Consumer<Failure> failed;
    private final Alarm survival;
    private final SignedStream stream;
    private OrdererStream.@Nullable Listener heir;

    /** The blocks at the stream's beginning that have come another way meanwhile. */
    private long surplus;

    /** @param served must {@linkplain #handOver hand over} or cancel the stream */
    TrialStream(
            ChannelId channel,
            DeliverContext context,
            OrdererEndpoint endpoint,
            long first,
            Consumer<TrialStream> served,
            Consumer<Failure> failed) {
        this.channel = channel;
        this.first = first;
        this.served = served;
        this.failed = failed;
        this.survival = new Alarm(context.scheduler());
        this.stream = new SignedStream(context, endpoint, SeekRequest.blocks(channel, first), this);
    }

    OrdererEndpoint endpoint() {
        return stream.endpoint();
    }

    boolean brings(long number) {
        return Long.compareUnsigned(number, first) >= 0;
    }

    /** Gives the stream to a listener that awaits a block which it {@linkplain #brings brings}. */
    SignedStream handOver(OrdererStream.Listener listener, long next) {
        heir = listener;
        surplus = next - first;
        return stream;
    }

    void cancel() {
        survival.cancel();
        stream.cancel();
    }

    private void succeed() {
        survival.cancel();
        served.accept(this);
        if (heir != null) {
            heir.onReached();
        }
    }

    private void fail(Failure failure) {
        cancel();
        failed.accept(failure);
    }

    @Override
    public void onReached() {
        if (heir == null) {
            survival.set(MARGIN, this::succeed);
        }
    }

    @Override
    public void onBlock(ByteString block) {
        if (heir == null) {
            succeed();
        }
        if (surplus > 0) {
            surplus--;
            stream.request();
        } else if (heir != null) {
            heir.onBlock(block);
        }
    }

    @Override
    public void onTooLarge(long size) {
        if (heir != null && surplus == 0) {
            heir.onTooLarge(size);
        }
    }

    @Override
    public void onStatus(Status status) {
        if (heir == null) {
            fail(Failure.status(status, channel));
        } else {
            heir.onStatus(status);
        }
    }

    @Override
    public void onClosed(String reason) {
        if (heir == null) {
            fail(Failure.trouble("stream-closed", reason));
        } else {
            heir.onClosed(reason);
        }
    }

    @Override
    public void onBrokenOff(String reason) {
        if (heir == null) {
            onClosed(reason);
        } else {
            heir.onBrokenOff(reason);
        }
    }
}
