package dev.grapevine.devnet.ca;

import dev.grapevine.base.Printable;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsProvider;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.layout.CaFiles;
import dev.grapevine.devnet.layout.DataDirectory;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.operations.HttpRequests;
import dev.grapevine.node.server.ListenFailure;
import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.group.ChannelGroup;
import io.grpc.netty.shaded.io.netty.channel.group.DefaultChannelGroup;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.OptionalSslHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.timeout.ReadTimeoutHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Listens at the port of each organisation's CA. A CA reads its keys and sets up TLS only when its first client connects. */
@SuppressWarnings("FutureReturnValueIgnored") // nothing waits for the end of a connection
public final class CaServers implements Closeable {
    private static final int MAX_BODY = 1 << 20;
    private static final int IDLE_SECONDS = 120;

    private final Layout layout;
    private final DataDirectory data;
    private final NodeResources resources;
    private final Consumer<String> output;
    private final ChannelGroup channels = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE, true);
    private final Set<Organisation> listening = ConcurrentHashMap.newKeySet();

    public CaServers(Layout layout, DataDirectory data, NodeResources resources, Consumer<String> output) {
        this.layout = layout;
        this.data = data;
        this.resources = resources;
        this.output = output;
    }

    /** Starts the CAs. A busy port is only a warning, because the developer may run a real Fabric CA there. */
    public void start() throws IOException {
        for (Organisation organisation : layout.organisations()) {
            CaFiles files = new CaFiles(layout, organisation);
            InetSocketAddress address =
                    layout.exposure().listening(layout.caPort(organisation)).toListen();
            ChannelFuture bound = new ServerBootstrap()
                    .group(resources.netty().group())
                    .channel(resources.netty().server())
                    .childOption(ChannelOption.AUTO_READ, false)
                    .childHandler(new Entrance(files))
                    .bind(address);
            channels.add(bound.channel());
            try {
                Outcomes.awaitUnlimited(bound);
                listening.add(organisation);
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException e) {
                output.accept("warning: the CA of " + organisation + " is not running: "
                        + ListenFailure.of(address, "--port", e).getMessage());
                continue;
            }
            for (Path foreign : files.write()) {
                output.accept("warning: " + foreign
                        + " is not the network's file and stays as it is, so it may not fit the CA of " + organisation);
            }
        }
    }

    public boolean isListening(Organisation organisation) {
        return listening.contains(organisation);
    }

    /** Sets up the connections of one CA. */
    private final class Entrance extends ChannelInitializer<Channel> {
        private final CaFiles files;
        private @Nullable SslContext tls;
        private @Nullable CaService service;

        Entrance(CaFiles files) {
            this.files = files;
        }

        @Override
        protected void initChannel(Channel client) {
            channels.add(client);
            resources.control().execute(() -> {
                try {
                    serve(client);
                } catch (IOException | RuntimeException e) {
                    output.accept(files.name() + " FAILED to accept a client: " + Printable.reason(e));
                    client.close();
                }
            });
        }

        private synchronized void serve(Channel client) throws IOException {
            if (tls == null || service == null) {
                tls = newTls();
                service = new CaService(
                        files, layout.topology().enrolledIn(files.organisation().name()), data, output);
            }
            client.pipeline()
                    .addLast(
                            new ReadTimeoutHandler(IDLE_SECONDS),
                            new OptionalSslHandler(tls),
                            new HandshakeWatch(this::reportHandshake))
                    .addLast(HttpRequests.handlers(MAX_BODY))
                    .addLast(new CaExchange(service, resources.control(), layout.hasTls()));
            client.config().setAutoRead(true);
        }

        private void reportHandshake(Optional<Throwable> failure) {
            resources
                    .clientObserver()
                    .ifPresent(observer -> observer.handshakeFailed(layout.caPort(files.organisation()), failure));
        }

        /** The CA itself issues its TLS certificate, even in an older directory with a separate TLS CA. */
        private SslContext newTls() throws IOException {
            Organisation organisation = files.organisation();
            List<String> names = new ArrayList<>(
                    layout.exposure().namesOf(organisation.spec().authorityName()));
            // These are the names of the CA's container in the samples.
            names.addAll(List.of(files.name(), files.name().replace('-', '_')));
            IssuedCertificate own = organisation.readAuthorities().authority().issueTls(files.name(), names);
            // The nodes' provider is warm by now, which matters because the Node.js client waits for only three
            // seconds.
            return TlsProvider.configure(SslContextBuilder.forServer(
                            TlsCredentials.ofPem(own.pem(), own.keyPem()).keyManager()))
                    .applicationProtocolConfig(ApplicationProtocolConfig.DISABLED)
                    .build();
        }
    }

    @Override
    public void close() throws IOException {
        listening.clear();
        Outcomes.awaitUnlimited(channels.close());
    }
}
