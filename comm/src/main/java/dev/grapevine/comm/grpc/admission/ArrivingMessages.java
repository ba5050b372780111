package dev.grapevine.comm.grpc.admission;

import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.Quota;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledHeapByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2CodecUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Error;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import org.jspecify.annotations.Nullable;

/**
 * Charges the large messages of another node as soon as their length is known, and until gRPC has handed them over. gRPC collects a message outside
 * the heap, in slices of Netty's larger buffers. The slices are replaced by copies here, so that a message takes what it is charged. On the
 * connection's thread.
 */
public final class ArrivingMessages extends Http2FrameListenerDecorator {
    /** A smaller message is covered by its stream's flow control window. */
    private static final int LARGE = 64 << 10;

    /** The kinds of senders, which differ in their account and in the fate of a message without room. */
    public enum Sender {
        /** Gossip may lose any message, and all channels share its stream. The message is skipped. */
        PEER(Account.ARRIVING_FRAMES),
        /** An orderer loses its stream, which is opened again. */
        ORDERER(Account.ARRIVING_FRAMES),
        /** A chaincode service is never refused, because all its transactions share its stream. Its messages have a size limit. */
        CHAINCODE(Account.ARRIVING_FRAMES),
        /** The gateway's call fails. */
        ENDORSER(Account.GATEWAY_RESPONSES);

        private final Account account;

        Sender(Account account) {
            this.account = account;
        }
    }

    private final Http2ConnectionHandler http2;
    private final Sender sender;
    private final Quota quota;
    private final Http2Connection.PropertyKey key;

    /** The message that a stream is receiving. */
    private static final class Message {
        final ByteBuf prefix = Unpooled.buffer(RequestBody.PREFIX);
        long size;
        long remaining;
        boolean isSkipped;

        @Nullable
        Charge charge;
    }

    /** Decorates the connection's current listener. */
    public ArrivingMessages(Http2ConnectionHandler http2, Sender sender) {
        super(http2.decoder().frameListener());
        this.http2 = http2;
        this.sender = sender;
        this.quota = sender.account.quota();
        this.key = http2.connection().newKey();
        http2.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                Message message = stream.getProperty(key);
                if (message != null && message.charge != null) {
                    message.charge.close();
                }
            }
        });
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        return padding + read(context, streamId, data, endOfStream, true);
    }

    /**
     * Passes a frame on to gRPC, and returns the number of bytes that were skipped.
     *
     * @param isTrusted false while the sender may not reserve memory, and its bytes are bounded otherwise
     */
    public int read(ChannelHandlerContext context, int streamId, ByteBuf data, boolean endOfStream, boolean isTrusted)
            throws Http2Exception {
        Http2Stream stream = http2.connection().stream(streamId);
        if (stream.getProperty(key) == null) {
            stream.setProperty(key, new Message());
        }
        Message message = stream.getProperty(key);
        // An orderer's paused stream reserves nothing, because the blocks that it waits for may need the room.
        if (isTrusted
                && message.remaining > 0
                && lacksCharge(message)
                && http2.decoder().flowController().unconsumedBytes(stream)
                        <= data.readableBytes() + Http2CodecUtil.MAX_PADDING
                && !tryCharge(message)) {
            throw Http2Exception.streamError(
                    streamId, Http2Error.CANCEL, noRoom(message.size), "no memory for a message");
        }
        int skipped = 0;
        while (data.isReadable()) {
            if (message.remaining == 0) {
                data.readBytes(
                        message.prefix,
                        Math.min(data.readableBytes(), RequestBody.PREFIX - message.prefix.readableBytes()));
                skipped += message.prefix.readableBytes() < RequestBody.PREFIX
                        ? 0
                        : begin(context, streamId, message, isTrusted);
            } else {
                ByteBuf part = data.readSlice((int) Math.min(data.readableBytes(), message.remaining));
                message.remaining -= part.readableBytes();
                skipped += message.isSkipped
                        ? part.readableBytes()
                        : pass(context, streamId, keep(context, message, part));
            }
        }
        return skipped + (endOfStream ? super.onDataRead(context, streamId, Unpooled.EMPTY_BUFFER, 0, true) : 0);
    }

    private int begin(ChannelHandlerContext context, int streamId, Message message, boolean isTrusted)
            throws Http2Exception {
        ByteBuf prefix = Unpooled.copiedBuffer(message.prefix);
        message.prefix.clear();
        // A proxy's error page has no prefix. gRPC keeps only its beginning.
        boolean isMessage = prefix.getUnsignedByte(0) <= 1;
        message.size = isMessage ? prefix.getUnsignedInt(1) : 0;
        message.remaining = isMessage ? message.size : Long.MAX_VALUE;
        message.isSkipped = false;
        message.isSkipped = sender == Sender.PEER && isTrusted && lacksCharge(message) && !tryCharge(message);
        return message.isSkipped ? RequestBody.PREFIX : pass(context, streamId, prefix);
    }

    private static boolean lacksCharge(Message message) {
        return message.size >= LARGE && message.charge == null && !message.isSkipped;
    }

    /** Any member can fill the account by announcing messages, which must stop neither an orderer's largest block nor ordinary gossip. */
    private boolean tryCharge(Message message) {
        long reserve = switch (sender) {
            case PEER -> message.size < LargeArrays.LARGE ? quota.limit() / 8 : 0;
            case ORDERER -> quota.limit() / 2;
            case CHAINCODE -> Long.MAX_VALUE;
            case ENDORSER -> 0;
        };
        Charge charge = quota.open(reserve > 0 ? sender : this);
        if (quota.usedBy(sender) + message.size <= reserve) {
            charge.add(message.size);
        } else if (message.size > largest() || !charge.tryAdd(message.size)) {
            return false;
        }
        message.charge = charge;
        return true;
    }

    /** A response is copied to the heap, where it gets a quarter. */
    private long largest() {
        return sender == Sender.ENDORSER ? quota.limit() / 2 : quota.limit();
    }

    private StatusRuntimeException noRoom(long size) {
        String why = size > largest()
                ? "a message of " + size + " bytes exceeds maximum size " + largest() + " of this peer's memory"
                : "this peer has no memory left for an arriving message of " + size + " bytes; try again";
        return Status.RESOURCE_EXHAUSTED.withDescription(why).asRuntimeException();
    }

    /** Returns the buffer that gRPC may keep. The last one of a charged message ends the charge when it is released. */
    private static ByteBuf keep(ChannelHandlerContext context, Message message, ByteBuf part) {
        Charge charge = message.charge;
        int size = part.readableBytes();
        if (charge == null) {
            return part.retain();
        }
        if (message.remaining > 0) {
            return context.alloc().directBuffer(size, size).writeBytes(part);
        }
        message.charge = null;
        ByteBuf last = new UnpooledHeapByteBuf(context.alloc(), size, size) {
            @Override
            protected void deallocate() {
                super.deallocate();
                charge.close();
            }
        };
        return last.writeBytes(part);
    }

    private int pass(ChannelHandlerContext context, int streamId, ByteBuf bytes) throws Http2Exception {
        try {
            return super.onDataRead(context, streamId, bytes, 0, false);
        } finally {
            bytes.release();
        }
    }
}
