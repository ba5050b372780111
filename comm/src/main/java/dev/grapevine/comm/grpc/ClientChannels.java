package dev.grapevine.comm.grpc;

import dev.grapevine.comm.grpc.host.HappyEyeballs;
import dev.grapevine.comm.grpc.host.HostResolver;
import dev.grapevine.comm.grpc.host.ProxyRule;
import dev.grapevine.comm.grpc.host.ServerNames;
import dev.grapevine.comm.grpc.tls.DialledHost;
import dev.grapevine.comm.grpc.tls.TlsContexts;
import dev.grapevine.comm.grpc.wire.Buffers;
import dev.grapevine.proto.Endpoint;
import io.grpc.LoadBalancerRegistry;
import io.grpc.NameResolverRegistry;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.DelegatingSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Connections to peers and ordering nodes, whoever makes them: any host that a Go program can dial is dialled, at whichever of
 * its addresses answers or through the proxy that the {@link ProxyRule} names, and its certificate is judged as there.
 */
public final class ClientChannels {
    static {
        NameResolverRegistry.getDefaultRegistry()
                .register(new HostResolver.Provider(InetAddress::getAllByName, ProxyRule.ofProcess(), 0));
        LoadBalancerRegistry.getDefaultRegistry().register(new HappyEyeballs.Provider());
    }

    private ClientChannels() {}

    /**
     * Begins a connection; what is wrong with the host shows when it is used.
     *
     * @param tls from {@link #tls}; null for none
     */
    public static NettyChannelBuilder to(Endpoint endpoint, @Nullable SslContext tls) {
        NettyChannelBuilder builder = NettyChannelBuilder.forTarget(HostResolver.Provider.target(endpoint))
                .defaultLoadBalancingPolicy(HappyEyeballs.Provider.POLICY)
                .withOption(ChannelOption.ALLOCATOR, Buffers.ALL);
        return tls == null ? builder.usePlaintext() : builder.sslContext(new NamingTls(tls));
    }

    /**
     * TLS that believes a server whose certificate is of one of the roots and names the host that was dialled. With a server whose key is for
     * Ed25519 or ECDSA on P-521 the first connection fails and the next one works.
     *
     * @param own presents our certificate to servers that ask for one
     * @throws IllegalArgumentException if certificate and key do not make a TLS context
     */
    public static SslContext tls(Optional<? extends KeyManager> own, List<X509Certificate> roots) {
        return TlsContexts.client(own, roots, false);
    }

    /** The same for a program that connects once, with slower encryption; works with every server at once. */
    public static SslContext tlsForOneConnection(Optional<? extends KeyManager> own, List<X509Certificate> roots) {
        return TlsContexts.client(own, roots, false, true);
    }

    /** Whether a server's certificate names a host, as all these connections demand it. */
    public static boolean isFor(String host, X509Certificate certificate) {
        try {
            return new DialledHost(host).isNamedBy(certificate);
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    private static final class NamingTls extends DelegatingSslContext {
        NamingTls(SslContext context) {
            super(context);
        }

        @Override
        protected void initEngine(SSLEngine engine) {
            ServerNames.set(engine, DialledHost.of(engine).name());
        }
    }
}
