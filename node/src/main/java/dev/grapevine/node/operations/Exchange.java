package dev.grapevine.node.operations;

import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.QueryStringDecoder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one request of a connection, and its answer. */
@SuppressWarnings("FutureReturnValueIgnored") // who is gone does not read our answer
final class Exchange extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);

    private final Pages pages;
    private final PageThreads threads;
    private boolean asked;

    /** @param threads where answers are found, which may take seconds */
    Exchange(Pages pages, PageThreads threads) {
        this.pages = pages;
        this.threads = threads;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext client, FullHttpRequest request) {
        if (asked) {
            return;
        }
        asked = true;
        if (request.decoderResult().isFailure()) {
            HttpRequests.respond(
                    client, Reply.json(400, "error", "the request is not valid HTTP, or its headers are too long"));
            return;
        }
        String method = request.method().name();
        String path = new QueryStringDecoder(request.uri()).path();
        String host = request.headers().get(HttpHeaderNames.HOST, "");
        if (client.pipeline().get(SslHandler.class) == null && !pages.isServedAs(path, host)) {
            HttpRequests.respond(
                    client,
                    Reply.json(
                            403,
                            "error",
                            "the host " + host
                                    + " is not a name of this node; call it by its address, or list that name in operations.allowedHosts"));
            return;
        }
        byte[] body = ByteBufUtil.getBytes(request.content());
        threads.of(path).execute(() -> {
            if (client.channel().isActive()) {
                HttpRequests.respond(client, reply(client, method, path, body));
            }
        });
    }

    private Reply reply(ChannelHandlerContext client, String method, String path, byte[] body) {
        SslHandler tls = client.pipeline().get(SslHandler.class);
        if (tls != null && pages.isGuarded(path) && !hasCertificate(tls)) {
            return Reply.json(401, "error", path + " requires a client certificate");
        }
        try {
            return pages.answer(method, path, body);
        } catch (RuntimeException e) {
            LOG.warn("Operations request failed: {} {}", method, path, e);
            return Reply.json(500, "error", "the request failed: " + e);
        }
    }

    private static boolean hasCertificate(SslHandler tls) {
        try {
            return tls.engine().getSession().getPeerCertificates().length > 0;
        } catch (SSLPeerUnverifiedException none) {
            return false;
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext client, Throwable failure) {
        LOG.debug("Operations request failed: client={}", client.channel().remoteAddress(), failure);
        client.close();
    }
}
