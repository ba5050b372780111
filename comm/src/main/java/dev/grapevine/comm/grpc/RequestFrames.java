package dev.grapevine.comm.grpc;

import dev.grapevine.comm.grpc.request.ArrivingCall;
import dev.grapevine.comm.grpc.request.CallStream;
import dev.grapevine.comm.grpc.request.RequestBody;
import dev.grapevine.comm.grpc.request.RequestSizes;
import dev.grapevine.comm.grpc.response.ReadProgress;
import dev.grapevine.comm.grpc.window.ReceiveWindow;
import dev.grapevine.proto.Rejection;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListener;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2LocalFlowController;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Sees each HTTP/2 frame of a connection before gRPC does, which collects a whole message before it tells anybody. On the connection's
 * thread.
 */
final class RequestFrames extends Http2FrameListenerDecorator {
    /** Streams that an unauthenticated client may have reset within the window before a service has seen their requests. */
    private static final int RESETS = 1000;

    private static final Duration RESETS_WINDOW = Duration.ofSeconds(30);

    private static final Rejection TOO_MANY_PINGS = new Rejection(
            "too-many-pings",
            "the client was disconnected, because it pings more often than peer.keepalive.minInterval allows");

    private final Http2ConnectionHandler http2;
    private final InboundConnections connections;
    private final InboundConnection connection;
    private final int introduction;
    private final RequestSizes sizes;
    private final Http2FrameListener grpc;
    private final Map<Integer, RequestBody> bodies = new HashMap<>();
    private final Http2LocalFlowController window;
    private final ReadProgress progress;
    private long resetsSince = System.nanoTime();
    private int resets;
    private boolean windowGrows;

    private RequestFrames(
            InboundConnections connections,
            InboundConnection connection,
            int introduction,
            RequestSizes sizes,
            Http2ConnectionHandler http2,
            Executor thread) {
        super(http2.decoder().frameListener());
        this.grpc = http2.decoder().frameListener();
        this.progress = new ReadProgress(http2.connection(), thread);
        this.sizes = sizes;
        this.http2 = http2;
        this.window = http2.decoder().flowController();
        this.connections = connections;
        this.connection = connection;
        this.introduction = introduction;
    }

    /**
     * Steps between a connection and gRPC, before the first call.
     *
     * @param introduction bytes that a call of gossip may bring before its peer has proven who it is; what fits the window of the stream may
     *     be on its way behind that, because a peer does not wait until we have looked at it
     */
    static void watch(
            InboundConnections connections,
            InboundConnection connection,
            int introduction,
            RequestSizes sizes,
            ChannelHandlerContext context) {
        Http2ConnectionHandler http2 = (Http2ConnectionHandler) context.handler();
        RequestFrames frames =
                new RequestFrames(connections, connection, introduction, sizes, http2, context.executor());
        connection.endCallsBy((why, then) -> context.executor().execute(() -> frames.endCalls(context, why, then)));
        http2.decoder().frameListener(frames);
        if (sizes.queue() != null) {
            new CallStream(context, http2, frames.grpc, 0).widen();
        }
        http2.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                frames.end(stream);
            }

            @Override
            public void onGoAwaySent(int lastStream, long error, ByteBuf reason) {
                if (reason.toString(StandardCharsets.US_ASCII).equals("too_many_pings")) {
                    connections.report(connection, TOO_MANY_PINGS);
                }
            }
        });
    }

    private void endCalls(ChannelHandlerContext context, Rejection why, Runnable then) {
        List<Integer> charged = connection.callsToEnd(why.reason().equals(RequestSizes.REASON));
        charged.forEach(id -> refuse(new CallStream(context, http2, grpc, id), CallStream.statusOf(why)));
        if (charged.stream().anyMatch(connection.requests::containsKey)) {
            connection.cut();
        } else if (context.channel().isOpen()) {
            then.run();
        }
    }

    /** The stream stays open until its reset is written, which a client can delay by not reading. Its file does not wait for that. */
    private void refuse(CallStream stream, Status status) {
        stream.end(status);
        RequestBody body = bodies.get(stream.id());
        if (body != null) {
            body.close();
        }
    }

    private void end(Http2Stream stream) {
        RequestBody body = bodies.remove(stream.id());
        if (body != null) {
            body.close();
        }
        InboundCall request = connection.requests.remove(stream.id());
        if (request == null) {
            return;
        }
        request.end();
        request.arriving().close();
        // A client can also make us reset a stream, with an invalid frame.
        if ((request.isCancelled() || stream.isResetSent()) && !request.wasServed() && !connection.isAuthenticated()) {
            countReset();
        }
    }

    /** gRPC's own limit counts every reset, although a Go client ends each of its streams with one. */
    private void countReset() {
        long now = System.nanoTime();
        if (now - resetsSince > RESETS_WINDOW.toNanos()) {
            resetsSince = now;
            resets = 0;
        }
        if (++resets > RESETS) {
            connections.refuse(
                    connection,
                    new Rejection(
                            "too-many-resets",
                            "it reset more than " + RESETS + " unserved calls within " + RESETS_WINDOW.toSeconds()
                                    + " s"));
        }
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
        if (!connection.requests.containsKey(streamId)) {
            String path = String.valueOf(headers.path());
            boolean gossip = path.startsWith("/" + GossipMethods.SERVICE);
            CallStream stream = new CallStream(context, http2, grpc, streamId);
            InboundCall request = new InboundCall(
                    connections,
                    connection,
                    gossip,
                    status -> context.executor().execute(() -> refuse(stream, status)),
                    progress.of(streamId));
            connection.requests.put(streamId, request);
            if (!gossip) {
                bodies.put(streamId, new RequestBody(stream, request, sizes, path));
            } else if (sizes.queue() != null) {
                stream.widen();
            }
        }
        headers.setLong(InboundCall.STREAM, streamId);
        super.onHeadersRead(context, streamId, headers, dependency, weight, exclusive, padding, endOfStream);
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
        InboundCall request = connection.requests.get(streamId);
        if (request == null || request.isTrusted()) {
            if (request != null) {
                request.arriving().received(data.readableBytes());
                letWindowGrow(context);
            }
            return super.onDataRead(context, streamId, data, padding, endOfStream);
        }
        if (!request.bring(
                data.readableBytes() + ArrivingCall.FRAME,
                (long) introduction + Math.max(CallStream.FULL_WINDOW, window.initialWindowSize()))) {
            connections.refuse(
                    connection,
                    new Rejection("too-much-before-handshake", "a message of more than " + introduction + " bytes"));
            return data.readableBytes() + padding;
        }
        ByteBuf copy = Unpooled.copiedBuffer(data);
        RequestBody body = bodies.get(streamId);
        if (body != null) {
            body.read(copy, endOfStream);
            return padding;
        }
        try {
            return super.onDataRead(context, streamId, copy, padding, endOfStream);
        } finally {
            copy.release();
        }
    }

    /** Only the connection of a peer that has proven its identity gets a share of the windows. */
    private void letWindowGrow(ChannelHandlerContext context) {
        if (!windowGrows && sizes.queue() != null) {
            windowGrows = true;
            context.pipeline().addFirst(new ReceiveWindow(CallStream.FULL_WINDOW));
        }
    }

    @Override
    public void onWindowUpdateRead(ChannelHandlerContext context, int streamId, int bytes) throws Http2Exception {
        progress.windowGrew(streamId, bytes);
        super.onWindowUpdateRead(context, streamId, bytes);
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext context, int streamId, long errorCode) throws Http2Exception {
        InboundCall request = connection.requests.get(streamId);
        if (request != null) {
            request.cancel();
        }
        super.onRstStreamRead(context, streamId, errorCode);
    }
}
