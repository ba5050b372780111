package dev.grapevine.comm.grpc.request;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/** The bytes of a client's call. The length of its first message decides whether they go to gRPC, go to the spool, or are refused. On the connection's thread. */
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
        if (spooled == null) {
            stream.pass(bytes, endOfStream);
        } else {
            spooled.add(bytes, endOfStream);
        }
    }

    private void decide(ByteBuf first) {
        boolean compressed = first.getByte(first.readerIndex()) != 0;
        long size = first.getUnsignedInt(first.readerIndex() + 1);
        if (size > sizes.message()) {
            call.refuse(sizes.exceedsMessage(size));
        } else if (size > sizes.onHeap()) {
            RequestSpool spool = sizes.spool();
            if (spool != null && spool.serves(path) && !compressed) {
                first.skipBytes(PREFIX);
                spooled = spool.begin(stream, call, (int) size, sizes);
            } else {
                call.refuse(sizes.exceedsHeap(size));
            }
        }
    }

    public void close() {
        if (spooled != null) {
            spooled.close();
        }
    }
}
