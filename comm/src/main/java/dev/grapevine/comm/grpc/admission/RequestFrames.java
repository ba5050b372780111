package dev.grapevine.comm.grpc.admission;

import dev.grapevine.comm.grpc.admission.ArrivingMessages.Sender;
import dev.grapevine.comm.grpc.response.ReadProgress;
import dev.grapevine.comm.grpc.window.ReceiveWindow;
import dev.grapevine.comm.grpc.wire.GossipMethods;
import dev.grapevine.proto.Rejection;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Error;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListener;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Sees each HTTP/2 frame of a connection before gRPC does, which collects a whole message before it tells anybody. On the connection's
 * thread.
 */
final class RequestFrames extends Http2FrameListenerDecorator {
    /** Flow control keeps messages out of the socket's queue, so only the statuses of a client that reads nothing can add up to this. */
    private static final int UNSENT = 4 << 20;

    /** The cost of a header beside its text, as HTTP/2 counts it. */
    private static final int PER_HEADER = 32;

    private static final AsciiString USER_AGENT = AsciiString.of(ProposalRefusal.USER_AGENT.name());

    private static final Rejection TOO_MANY_PINGS = new Rejection(
            "too-many-pings",
            "the client was disconnected, because it pings more often than peer.keepalive.minInterval allows");
    private static final Rejection READS_NOTHING =
            new Rejection("unread-answer", "it goes on calling, and has not read the statuses of thousands of calls");

    private final Http2ConnectionHandler http2;
    private final InboundConnections connections;
    private final InboundConnection connection;
    private final RequestSizes sizes;
    private final Http2FrameListener grpc;
    private final ArrivingMessages ofPeer;
    private final Map<Integer, RequestBody> bodies = new HashMap<>();
    private final UploadWindows windows;
    private final ReadProgress progress;
    private boolean windowGrows;

    private RequestFrames(
            InboundConnections connections,
            InboundConnection connection,
            RequestSizes sizes,
            ChannelHandlerContext context) {
        super(((Http2ConnectionHandler) context.handler()).decoder().frameListener());
        this.http2 = (Http2ConnectionHandler) context.handler();
        this.grpc = http2.decoder().frameListener();
        this.ofPeer = new ArrivingMessages(http2, Sender.PEER);
        this.progress = new ReadProgress(http2.connection(), context.executor());
        this.windows = new UploadWindows(new CallStream(context, http2, grpc, 0), sizes.memory());
        this.sizes = sizes;
        this.connections = connections;
        this.connection = connection;
    }

    /** Steps between a connection and gRPC, before the first call. */
    static void watch(InboundConnections connections, InboundConnection connection, RequestSizes sizes) {
        ChannelHandlerContext context = connection.channel().pipeline().context(Http2ConnectionHandler.class);
        RequestFrames frames = new RequestFrames(connections, connection, sizes, context);
        IdleWatch.start(connection, context, connections.limits.idle());
        connection.channel().pipeline().addFirst(connection.pause);
        frames.http2.decoder().frameListener(frames);
        frames.http2.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                if (!stream.isHeadersSent()) {
                    connection.pause.countReset();
                }
                frames.bodies.remove(stream.id());
                InboundCall call = connection.calls.remove(stream.id());
                if (call != null) {
                    call.end();
                }
            }

            @Override
            public void onGoAwaySent(int lastStream, long error, ByteBuf reason) {
                if (reason.toString(StandardCharsets.US_ASCII).equals("too_many_pings")) {
                    connections.report(connection, TOO_MANY_PINGS);
                }
            }
        });
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int streamId,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean endOfStream)
            throws Http2Exception {
        if (connection.calls.containsKey(streamId)) {
            throw Http2Exception.streamError(streamId, Http2Error.PROTOCOL_ERROR, "a gRPC client sends no trailers");
        }
        if (context.channel().bytesBeforeWritable() > UNSENT) {
            connections.refuse(connection, READS_NOTHING);
            return;
        }
        String path = String.valueOf(headers.path());
        boolean isGo = ProposalRefusal.isGo(headers.get(USER_AGENT));
        CallStream stream = new CallStream(context, http2, grpc, streamId);
        InboundCall call = new InboundCall(
                connections,
                connection,
                sizes,
                (status, left) -> end(stream, path, isGo, status, left),
                progress.of(streamId));
        connection.calls.put(streamId, call);
        long bytes = path.length();
        for (Map.Entry<CharSequence, CharSequence> header : headers) {
            bytes += header.getKey().length() + header.getValue().length() + PER_HEADER;
        }
        call.bring(bytes);
        if (!path.startsWith("/" + GossipMethods.SERVICE)) {
            bodies.put(streamId, new RequestBody(stream, call, sizes, windows, path));
        }
        super.onHeadersRead(context, streamId, headers, dependency, weight, exclusive, padding, endOfStream);
    }

    private void end(CallStream stream, String path, boolean isGo, Status status, CallStage left) {
        InboundCall call = connection.calls.get(stream.id());
        if (call != null
                && isGo
                && left.awaitsService()
                && stream.isUnanswered()
                && ProposalRefusal.replaces(path.replaceFirst("^/", ""), status)) {
            bodies.remove(stream.id());
            stream.endWith(ProposalRefusal.of(status).toByteArray());
            call.awaitRefusal();
        } else {
            stream.end(status);
        }
    }

    /**
     * {@inheritDoc}
     *
     * <p>What a stranger sends is copied to the heap: as it came, one byte may keep the buffer of all that was read with it, outside the heap,
     * where memory is scarce.
     */
    @Override
    public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        InboundCall call = connection.calls.get(streamId);
        if (call == null || call.isOver()) {
            return data.readableBytes() + padding;
        }
        LongConsumer ofTrusted = call.progress();
        if (ofTrusted != null) {
            ofTrusted.accept(data.readableBytes());
            letWindowGrow(context);
            return ofPeer.onDataRead(context, streamId, data, padding, endOfStream);
        }
        connection.receive(data.readableBytes(), connections.clock);
        call.bring(data.readableBytes() + InboundCall.FRAME);
        RequestBody body = bodies.get(streamId);
        if (body != null) {
            body.read(Unpooled.copiedBuffer(data), endOfStream);
            return padding;
        }
        // A peer does not wait until we have looked at its introduction, so a window may follow it.
        int introduction = connections.limits.introduction();
        if (call.arrived() > (long) introduction + CallStream.FULL_WINDOW) {
            connections.refuse(
                    connection,
                    new Rejection("too-much-before-handshake", "a message of more than " + introduction + " bytes"));
            return data.readableBytes() + padding;
        }
        return padding + ofPeer.read(context, streamId, Unpooled.copiedBuffer(data), endOfStream, false);
    }

    /** Only the connection of a peer that has proven its identity gets a share of the windows. */
    private void letWindowGrow(ChannelHandlerContext context) {
        if (!windowGrows) {
            windowGrows = true;
            context.pipeline().addFirst(new ReceiveWindow(CallStream.FULL_WINDOW));
        }
    }

    @Override
    public void onSettingsAckRead(ChannelHandlerContext context) throws Http2Exception {
        windows.settingsAcknowledged();
        super.onSettingsAckRead(context);
    }

    @Override
    public void onPingAckRead(ChannelHandlerContext context, long data) throws Http2Exception {
        if (data != IdleWatch.PING) {
            super.onPingAckRead(context, data);
        }
    }

    @Override
    public void onWindowUpdateRead(ChannelHandlerContext context, int streamId, int bytes) throws Http2Exception {
        progress.windowGrew(streamId, bytes);
        super.onWindowUpdateRead(context, streamId, bytes);
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext context, int streamId, long errorCode) throws Http2Exception {
        InboundCall call = connection.calls.get(streamId);
        if (call != null) {
            call.cancel();
        }
        super.onRstStreamRead(context, streamId, errorCode);
    }
}
