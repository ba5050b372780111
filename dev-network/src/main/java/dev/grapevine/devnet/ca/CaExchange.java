package dev.grapevine.devnet.ca;

import com.google.protobuf.ByteString;
import dev.grapevine.node.operations.Reply;
import dev.grapevine.proto.Printable;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderValues;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the one request of a connection to a CA. */
@SuppressWarnings("FutureReturnValueIgnored") // a client that has disconnected needs no response
final class CaExchange extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(CaExchange.class);

    private final CaService service;
    private final Executor threads;
    private final boolean needsTls;
    private boolean asked;

    CaExchange(CaService service, Executor threads, boolean needsTls) {
        this.service = service;
        this.threads = threads;
        this.needsTls = needsTls;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext client, FullHttpRequest http) {
        if (asked || http.decoderResult().isFailure()) {
            client.close();
            return;
        }
        asked = true;
        CaRequest request = new CaRequest(
                http.method().name(),
                http.uri(),
                http.headers().get(HttpHeaderNames.AUTHORIZATION, ""),
                ByteString.copyFrom(http.content().nioBuffer()));
        boolean admitted = !needsTls || client.pipeline().get(SslHandler.class) != null;
        threads.execute(() -> {
            try {
                send(
                        client,
                        admitted
                                ? service.answer(request)
                                : service.refuse(
                                        request,
                                        new Refusal(
                                                400,
                                                Refusal.Code.UNKNOWN,
                                                "The CA needs TLS; use https:// in its URL")));
            } catch (IOException | RuntimeException e) {
                LOG.error("A CA request failed: {}", Printable.of(request.uri()), e);
                client.close();
            }
        });
    }

    private static void send(ChannelHandlerContext client, Reply reply) {
        byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(reply.status()), Unpooled.wrappedBuffer(body));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, reply.contentType())
                .set(HttpHeaderNames.CONTENT_LENGTH, body.length)
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        client.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext client, Throwable failure) {
        LOG.debug("A CA connection failed: client={}", client.channel().remoteAddress(), failure);
        client.close();
    }
}
