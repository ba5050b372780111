package dev.grapevine.comm.grpc.admission;

import dev.grapevine.proto.Rejection;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Error;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListener;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2LocalFlowController;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Settings;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;

/**
 * The HTTP/2 stream of one call, below gRPC. On the connection's thread.
 *
 * @param grpc takes the frames that are passed on
 */
public record CallStream(ChannelHandlerContext context, Http2ConnectionHandler http2, Http2FrameListener grpc, int id) {
    public static final int FULL_WINDOW = 1 << 20;

    public static Status statusOf(Rejection why) {
        return Status.RESOURCE_EXHAUSTED.withDescription(why.reason() + ": " + why.detail());
    }

    /** Passes bytes on to gRPC, which returns them to the flow control window. */
    void pass(ByteBuf bytes, boolean endOfStream) {
        try {
            grpc.onDataRead(context, id, bytes, 0, endOfStream);
        } catch (Http2Exception e) {
            http2.onError(context, false, e);
        } finally {
            bytes.release();
        }
    }

    /** Lets the client send so many bytes more. The stream 0 stands for the connection. */
    void widen(long bytes) {
        Http2Stream stream = http2.connection().stream(id);
        change(windows -> {
            if (stream != null) {
                windows.incrementWindowSize(stream, (int) Math.min(bytes, Integer.MAX_VALUE / 2));
            }
        });
    }

    /** Widens the window of all streams. */
    void announce(int window) {
        var unused = http2.encoder()
                .writeSettings(context, new Http2Settings().initialWindowSize(window), context.newPromise());
        allow(window);
    }

    /** Accepts a wider window at once, because the client may use it before it acknowledges it. */
    void allow(int window) {
        change(windows -> windows.initialWindowSize(Math.max(window, windows.initialWindowSize())));
    }

    /** Returns bytes that gRPC never sees to the flow control window. */
    void consume(int bytes) {
        change(windows -> windows.consumeBytes(http2.connection().stream(id), bytes));
    }

    private interface Change {
        void apply(Http2LocalFlowController windows) throws Http2Exception;
    }

    private void change(Change change) {
        try {
            change.apply(http2.decoder().flowController());
            context.flush();
        } catch (Http2Exception e) {
            http2.onError(context, false, e);
        }
    }

    /**
     * Ends the call at once, and tells the service that it is cancelled. The client gets the status, unless it has not read the responses
     * before it; then it gets a reset, which gRPC reports as RESOURCE_EXHAUSTED. For UNAVAILABLE, the caller must close the connection
     * instead: the only reset with that meaning is REFUSED_STREAM, after which a Go client repeats a call that has been served.
     *
     * @param status with a description in ASCII
     */
    @SuppressWarnings("FutureReturnValueIgnored") // a stream that is gone needs no status
    public void end(Status status) {
        Http2Stream stream = http2.connection().stream(id);
        if (stream == null) {
            return;
        }
        cancelService();
        boolean reachable = stream.state().localSideOpen()
                && !http2.encoder().flowController().hasFlowControlled(stream);
        if (reachable) {
            Http2Headers trailers = stream.isHeadersSent() ? new DefaultHttp2Headers() : responseHeaders();
            trailers.setInt("grpc-status", status.getCode().value())
                    .set("grpc-message", String.valueOf(status.getDescription()));
            http2.encoder().writeHeaders(context, id, trailers, 0, true, context.newPromise());
        } else if (status.getCode() == Status.Code.UNAVAILABLE) {
            return;
        }
        Http2Error error = reachable ? Http2Error.NO_ERROR : Http2Error.ENHANCE_YOUR_CALM;
        http2.resetStream(context, id, error.code(), context.newPromise());
        context.flush(); // nothing else may happen on this connection, and until then the call keeps its memory
        // Netty would keep the call and its responses until the reset is written, which a blocked socket prevents.
        stream.close();
    }

    /** gRPC ends some calls by itself, such as a compressed one. Netty would close the whole connection over a second response. */
    boolean isUnanswered() {
        Http2Stream stream = http2.connection().stream(id);
        return stream != null && !stream.isHeadersSent() && !stream.isResetSent();
    }

    /** Ends a call that no service has seen with one message and the status OK. The stream stays open until they have been sent. */
    @SuppressWarnings("FutureReturnValueIgnored") // a stream that is gone needs no response
    void endWith(byte[] message) {
        Http2Stream stream = http2.connection().stream(id);
        if (stream == null) {
            return;
        }
        cancelService();
        ByteBuf data = Unpooled.buffer(RequestBody.PREFIX + message.length)
                .writeByte(0)
                .writeInt(message.length)
                .writeBytes(message);
        Http2Headers trailers = new DefaultHttp2Headers().setInt("grpc-status", Status.Code.OK.value());
        http2.encoder().writeHeaders(context, id, responseHeaders(), 0, false, context.newPromise());
        http2.encoder().writeData(context, id, data, 0, false, context.newPromise());
        // A reset before the trailers would discard them.
        http2.encoder()
                .writeHeaders(context, id, trailers, 0, true, context.newPromise())
                .addListener(written -> context.executor().execute(this::stopSender));
        http2.flush(context);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a stream that is gone needs no reset
    private void stopSender() {
        Http2Stream stream = http2.connection().stream(id);
        if (stream != null) {
            http2.resetStream(context, id, Http2Error.NO_ERROR.code(), context.newPromise());
            context.flush();
            stream.close();
        }
    }

    private void cancelService() {
        try {
            grpc.onRstStreamRead(context, id, Http2Error.ENHANCE_YOUR_CALM.code());
        } catch (Http2Exception e) {
            http2.onError(context, false, e);
        }
    }

    private static Http2Headers responseHeaders() {
        return new DefaultHttp2Headers().status("200").set("content-type", "application/grpc");
    }
}
