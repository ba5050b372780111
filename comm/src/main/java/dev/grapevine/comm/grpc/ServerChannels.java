package dev.grapevine.comm.grpc;

import io.grpc.Codec;
import io.grpc.DecompressorRegistry;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLException;

/** Servers beside a peer's main server, which share its network threads and buffers. */
public final class ServerChannels {
    private ServerChannels() {}

    /** Begins a server. Compression is off, since a small compressed message could unfold to any size. */
    public static NettyServerBuilder at(InetSocketAddress address, NettyThreads threads) {
        return NettyServerBuilder.forAddress(address)
                .bossEventLoopGroup(threads.group())
                .workerEventLoopGroup(threads.group())
                .channelType(threads.server())
                .withChildOption(ChannelOption.ALLOCATOR, Buffers.ALL)
                .decompressorRegistry(DecompressorRegistry.emptyInstance().with(Codec.Identity.NONE, false));
    }

    /** TLS that admits only clients with a certificate of one CA. */
    public static SslContext mutualTls(TlsCredentials own, X509Certificate ca) throws SSLException {
        return GrpcSslContexts.configure(SslContextBuilder.forServer(own.keyManager()))
                .trustManager(TlsTrust.manager(List.of(ca)))
                .clientAuth(ClientAuth.REQUIRE)
                .build();
    }
}
