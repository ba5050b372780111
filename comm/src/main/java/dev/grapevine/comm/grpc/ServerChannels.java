package dev.grapevine.comm.grpc;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.tls.EngineTrust;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsProvider;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.comm.grpc.wire.Buffers;
import dev.grapevine.comm.grpc.wire.HeaderTableLimit;
import io.grpc.Codec;
import io.grpc.DecompressorRegistry;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509TrustManager;

/** Servers beside a peer's main server, which share its buffers. */
public final class ServerChannels {
    private ServerChannels() {}

    /** Begins a server. Compression is off, since a small compressed message could unfold to any size. */
    public static NettyServerBuilder at(InetSocketAddress address, NettyThreads threads) {
        return NettyServerBuilder.forAddress(address)
                .bossEventLoopGroup(threads.group())
                .workerEventLoopGroup(threads.group())
                .channelFactory(HeaderTableLimit.channels(threads.server()))
                .withChildOption(ChannelOption.ALLOCATOR, Buffers.ALL)
                .decompressorRegistry(DecompressorRegistry.emptyInstance().with(Codec.Identity.NONE, false));
    }

    /**
     * TLS that admits only clients with a certificate of one CA.
     *
     * @param issued whether the CA is known to have issued a certificate, given in DER. That saves the milliseconds which Java needs for its signature
     */
    public static SslContext mutualTls(TlsCredentials own, X509Certificate ca, Predicate<ByteString> issued)
            throws SSLException {
        X509TrustManager anchored = TlsTrust.manager(List.of(ca));
        return TlsProvider.configure(SslContextBuilder.forServer(own.keyManager()))
                .trustManager(new EngineTrust() {
                    @Override
                    public void checkClientTrusted(X509Certificate[] chain, String authType)
                            throws CertificateException {
                        if (!issued.test(ByteString.copyFrom(chain[0].getEncoded()))) {
                            anchored.checkClientTrusted(chain, authType);
                        }
                    }

                    @Override
                    public X509Certificate[] getAcceptedIssuers() {
                        return anchored.getAcceptedIssuers();
                    }
                })
                .clientAuth(ClientAuth.REQUIRE)
                .build();
    }
}
