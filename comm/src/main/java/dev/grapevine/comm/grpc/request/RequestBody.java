package dev.grapevine.comm.grpc.request;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** The bytes of a client's call. The length of its first message decides whether they go to gRPC, wait for a turn, go to the spool, or are refused. On the connection's thread. */
public final class RequestBody {
    /** A message begins with a flag for compression, and its length. */
    static final int PREFIX = 5;

    private final CallStream stream;
    private final ArrivingCall call;
    private final RequestSizes sizes;
    private final String path;

    /** The bytes so far, until the prefix is complete. */
    private @Nullable ByteBuf head = Unpooled.EMPTY_BUFFER;

    private @Nullable SpooledRequest spooled;
    private RequestQueue.@Nullable Turn turn;

    /** The frames that wait for the turn. gRPC would return their bytes to the window. */
    private @Nullable List<ByteBuf> withheld;

    private long received;

    public RequestBody(CallStream stream, ArrivingCall call, RequestSizes sizes, String path) {
        this.stream = stream;
        this.call = call;
        this.sizes = sizes;
        this.path = path;
    }

    /** Takes over the next frame, which must be on the heap. The caller must not use it again. */
    public void read(ByteBuf frame, boolean endOfStream) {
        ByteBuf bytes = frame;
        if (head != null) {
            bytes = head.isReadable() ? Unpooled.copiedBuffer(head, frame) : frame;
            head = bytes.readableBytes() < PREFIX && !endOfStream ? bytes : null;
            if (head != null) {
                return;
            }
            if (bytes.readableBytes() >= PREFIX) {
                decide(bytes);
            }
        }
        if (call.isRefused()) {
            return;
        }
        received += bytes.readableBytes();
        if (turn != null) {
            turn.received(received);
        }
        if (spooled != null) {
            spooled.add(bytes, endOfStream);
        } else if (withheld != null && !endOfStream) {
            withheld.add(bytes);
        } else {
            resume();
            stream.pass(bytes, endOfStream);
        }
    }

    private void decide(ByteBuf first) {
        boolean compressed = first.getByte(first.readerIndex()) != 0;
        long size = first.getUnsignedInt(first.readerIndex() + 1);
        RequestQueue queue = sizes.queue();
        if (size > sizes.message()) {
            call.refuse(sizes.exceedsMessage(size));
        } else if (size > sizes.onHeap()) {
            RequestSpool spool = sizes.spool();
            if (spool != null && spool.serves(path) && !compressed) {
                first.skipBytes(PREFIX);
                spooled = spool.begin(stream, call, (int) size, sizes);
                if (queue != null) {
                    stream.widen();
                }
            } else {
                call.refuse(sizes.exceedsHeap(size));
            }
        } else if (queue != null && size > RequestQueue.FIRST_WINDOW) {
            withheld = new ArrayList<>();
            turn = queue.enter(call.host(), path, size, this::resumeSoon);
            call.whenServed(turn::end);
        }
    }

    private void resumeSoon() {
        try {
            stream.context().executor().execute(this::resume);
        } catch (RejectedExecutionException stopping) {
            // The connection has ended with its thread.
        }
    }

    private void resume() {
        List<ByteBuf> frames = withheld;
        withheld = null;
        if (frames != null) {
            stream.widen();
            stream.pass(Unpooled.wrappedBuffer(frames.toArray(ByteBuf[]::new)), false);
        }
    }

    public void close() {
        withheld = null;
        if (turn != null) {
            turn.end();
        }
        if (spooled != null) {
            spooled.close();
        }
    }
}
