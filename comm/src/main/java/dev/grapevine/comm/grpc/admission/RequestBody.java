package dev.grapevine.comm.grpc.admission;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/** The bytes of a client's call. The length of its first message decides whether it is read, queued, spooled or refused. On the connection's thread. */
public final class RequestBody {
    /** A message begins with a flag for compression, and its length. */
    static final int PREFIX = 5;

    private final CallStream stream;
    private final ArrivingCall call;
    private final RequestSizes sizes;
    private final RequestQueue queue;
    private final String path;

    /** The bytes so far, until the prefix is complete. */
    private @Nullable ByteBuf head = Unpooled.EMPTY_BUFFER;

    private @Nullable SpooledRequest spooled;
    private RequestQueue.@Nullable Request queued;

    public RequestBody(CallStream stream, ArrivingCall call, RequestSizes sizes, RequestQueue queue, String path) {
        this.stream = stream;
        this.call = call;
        this.sizes = sizes;
        this.queue = queue;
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
            decide(bytes);
        }
        if (call.isOver()) {
            return;
        }
        if (spooled != null) {
            spooled.add(bytes, endOfStream);
            return;
        }
        stream.pass(bytes, endOfStream);
        if (queued != null) {
            queued.arrived(endOfStream);
        }
    }

    private void decide(ByteBuf first) {
        long size = first.readableBytes() < PREFIX ? 0 : first.getUnsignedInt(first.readerIndex() + 1);
        Runnable reader = call.reader();
        RequestSpool spool = sizes.spool();
        if (size > sizes.message()) {
            call.refuse(sizes.exceedsMessage(size));
        } else if (size > sizes.onHeap()) {
            if (spool != null && spool.serves(path) && first.getByte(first.readerIndex()) == 0) {
                first.skipBytes(PREFIX);
                spooled = spool.begin(stream, call, (int) size, sizes);
                stream.widen(CallStream.FULL_WINDOW);
            } else {
                call.refuse(sizes.exceedsHeap(size));
            }
        } else if (reader != null && size > RequestQueue.ORDINARY) {
            queued = queue.enter(stream, call, (int) size, ServicePlaces.isCompleting(path.substring(1)), reader);
        } else if (size > CallCharge.FREE && queue.isShort()) {
            stream.widen(CallStream.FULL_WINDOW);
        }
        if (reader != null && queued == null) {
            reader.run();
        }
    }
}
