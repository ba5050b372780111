package dev.grapevine.comm.grpc.admission;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/** The bytes of a client's call. The length of its first message decides whether gRPC reads it, it is a {@link LargeRequest}, or it is refused. On the connection's thread. */
final class RequestBody {
    /** A message begins with a flag for compression, and its length. */
    static final int PREFIX = 5;

    private final CallStream stream;
    private final InboundCall call;
    private final RequestSizes sizes;
    private final UploadWindows windows;
    private final String path;

    /** The bytes so far, until the prefix is complete. */
    private @Nullable ByteBuf head = Unpooled.EMPTY_BUFFER;

    private @Nullable LargeRequest large;

    RequestBody(CallStream stream, InboundCall call, RequestSizes sizes, UploadWindows windows, String path) {
        this.stream = stream;
        this.call = call;
        this.sizes = sizes;
        this.windows = windows;
        this.path = path;
    }

    /** Takes over the next frame, which must be on the heap. The caller must not use it again. */
    void read(ByteBuf frame, boolean endOfStream) {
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
        if (large != null) {
            large.add(ByteBufUtil.getBytes(bytes, bytes.readerIndex(), bytes.readableBytes(), false), endOfStream);
        } else {
            stream.pass(bytes, endOfStream);
        }
    }

    private void decide(ByteBuf first) {
        long size = first.readableBytes() < PREFIX ? 0 : first.getUnsignedInt(first.readerIndex() + 1);
        // gRPC refuses a compressed message by itself.
        boolean isLarge = size > LargeRequest.ORDINARY && call.isUnary() && first.getByte(first.readerIndex()) == 0;
        RequestSpool spool = sizes.spool();
        if (size > sizes.message()) {
            call.refuse(sizes.exceedsMessage(size));
        } else if (size > sizes.onHeap() && !(isLarge && spool != null && spool.servesFromFile(path))) {
            call.refuse(sizes.exceedsHeap(size));
        } else if (isLarge) {
            first.skipBytes(PREFIX);
            call.beginUpload();
            windows.open(size);
            large = new LargeRequest(stream, call, sizes, (int) size, path.substring(1));
            call.charge.whenEnded(large::end);
        }
    }
}
