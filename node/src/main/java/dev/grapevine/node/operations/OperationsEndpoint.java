package dev.grapevine.node.operations;

import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.comm.grpc.admission.Admission;
import dev.grapevine.comm.grpc.admission.AdmissionLimits;
import dev.grapevine.node.server.ListenFailure;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@link Pages} over HTTP until it is closed. No thread waits for a client, and a client that does not read its
 * response is evicted like an idle one.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing can go wrong at a connection's end that matters here
@PublicApi
public final class OperationsEndpoint implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OperationsEndpoint.class);
    private static final int CONNECTIONS = 64;
    /** For a client to ask and to take the answer. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final int MAX_BODY = 64 << 10;

    private final NettyThreads network = NettyThreads.create(1);
    private final PageThreads threads;
    private final Pages pages;
    private final Optional<OperationsTls> tls;
    private final Channel server;

    private OperationsEndpoint(InetSocketAddress address, Optional<OperationsTls> tls, Pages pages) throws IOException {
        this.pages = pages;
        this.tls = tls;
        this.threads = new PageThreads(pages);
        Admission admission = new Admission(
                AdmissionLimits.ofProcess().withConnections(CONNECTIONS),
                (from, why) -> LOG.debug("Closed an operations connection: client={} reason={}", from, why));
        ChannelFuture bound = new ServerBootstrap()
                .group(network.group())
                .channel(network.server())
                .handler(admission.acceptHandler())
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel client) {
                        welcome(client);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        this.server = bound.channel();
        if (!bound.isSuccess()) {
            close();
            throw ListenFailure.of(address, "operations.listenAddress", bound.cause());
        }
    }

    /**
     * Binds and serves.
     *
     * @param tls credentials for HTTPS; empty for plain HTTP, on which every path is open to everybody but foreign web sites
     * @throws IOException if the address cannot be bound
     */
    @Internal
    public static OperationsEndpoint start(InetSocketAddress address, Optional<OperationsTls> tls, Pages pages)
            throws IOException {
        OperationsEndpoint endpoint = new OperationsEndpoint(address, tls, pages);
        LOG.info("Operations endpoint is listening at {}", endpoint.url());
        return endpoint;
    }

    private void welcome(Channel client) {
        tls.ifPresent(secured -> client.pipeline().addLast(secured.handler(threads.shared())));
        client.pipeline().addLast(HttpRequests.handlers(MAX_BODY)).addLast(new Exchange(pages, threads));
        Runnable tooLate = client::close;
        Future<?> end = client.eventLoop().schedule(tooLate, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        client.closeFuture().addListener(closed -> end.cancel(false));
    }

    /** Returns the bound address. The operating system has chosen its port if the configured port is 0. */
    public InetSocketAddress address() {
        return (InetSocketAddress) server.localAddress();
    }

    /** The pages that it serves; pages may be added while it runs. */
    public Pages pages() {
        return pages;
    }

    String url() {
        String host = address().getAddress().getHostAddress();
        return (tls.isPresent() ? "https://" : "http://")
                + (host.contains(":") ? "[" + host + "]" : host)
                + ":"
                + address().getPort();
    }

    @Override
    public void close() {
        server.close().awaitUninterruptibly();
        threads.close();
        network.close();
    }
}
