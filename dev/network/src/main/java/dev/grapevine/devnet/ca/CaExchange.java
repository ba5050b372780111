package dev.grapevine.devnet.ca;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.node.operations.HttpRequests;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.io.IOException;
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
                HttpRequests.respond(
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

    @Override
    public void exceptionCaught(ChannelHandlerContext client, Throwable failure) {
        LOG.debug("A CA connection failed: client={}", client.channel().remoteAddress(), failure);
        client.close();
    }
}
