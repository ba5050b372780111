package dev.grapevine.node.operations;

import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpDecoderConfig;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderValues;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObjectAggregator;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;

/**
 * Reads HTTP/1 requests for a server that closes each connection after its response. Netty 4.2.17 remembers any number of pipelined requests, and
 * accepts transfer codings that a proxy may frame differently. Both end the connection here.
 */
public final class HttpRequests extends ChannelInboundHandlerAdapter {
    private static final int MAX_HEADER = 64 << 10;

    /** A client may pipeline a few requests before it learns that only the first gets a response. */
    private static final int MAX_REQUESTS = 16;

    private int requests;
    private boolean refused;

    private HttpRequests() {}

    /** Creates the handlers of one connection, which pass on whole requests. */
    public static ChannelHandler[] handlers(int maxBody) {
        return new ChannelHandler[] {
            new HttpServerCodec(new HttpDecoderConfig().setMaxHeaderSize(MAX_HEADER)),
            new HttpRequests(),
            new HttpObjectAggregator(maxBody, true)
        };
    }

    /** Sends the only response of a connection, and closes it. */
    public static void respond(ChannelHandlerContext client, Reply reply) {
        byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(reply.status()), Unpooled.wrappedBuffer(body));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, reply.contentType())
                .set(HttpHeaderNames.CONTENT_LENGTH, body.length)
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        if (client.executor().inEventLoop()) {
            writeAndClose(client, response);
            return;
        }
        try {
            client.executor().execute(() -> writeAndClose(client, response));
        } catch (RejectedExecutionException serverHasStopped) {
            response.release();
        }
    }

    /** Runs on the event loop, because Netty logs an error for a listener that is added after the loop has ended. */
    private static void writeAndClose(ChannelHandlerContext client, FullHttpResponse response) {
        var unused = client.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void channelRead(ChannelHandlerContext client, Object part) {
        if (!refused
                && part instanceof HttpRequest request
                && (++requests > MAX_REQUESTS || !hasKnownCoding(request))) {
            refused = true;
            // This skips the TLS handler, which would wait for a client that does not read.
            var unused = client.pipeline().firstContext().close();
        }
        if (refused) {
            ReferenceCountUtil.release(part);
        } else {
            client.fireChannelRead(part);
        }
    }

    private static boolean hasKnownCoding(HttpRequest request) {
        List<String> codings = request.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
        return codings.isEmpty() || String.join(",", codings).equalsIgnoreCase("chunked");
    }
}
