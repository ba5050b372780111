package dev.grapevine.services.endorser;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.connection.ChaincodeServices;
import dev.grapevine.chaincode.connection.ServiceAddress;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.TlsCredentials;
import dev.grapevine.comm.grpc.TlsTrust;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.server.BoundedAnswers;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;

/** Connects to chaincode services on the threads of the node. */
record ChaincodeDialer(NodeResources resources) implements ChaincodeServices.Dialer {
    /** Largest message taken, in bytes: Fabric's limit, or less on a small heap, since gRPC holds a whole message before it can be charged. */
    private static final int MAX_MESSAGE_BYTES =
            (int) Math.min(100 << 20, Runtime.getRuntime().maxMemory() / 8);
    /** Chaincode servers close the connection of a client that pings more often. */
    private static final long PING_SECONDS = 60;

    private static final long PONG_SECONDS = 20;

    @Override
    public ManagedChannel dial(ServiceAddress address) {
        NettyChannelBuilder builder = ClientChannels.to(
                        address.address(),
                        address.tls().map(ChaincodeDialer::context).orElse(null))
                .eventLoopGroup(resources.network().group())
                .channelType(resources.network().client())
                // A message is only handed to the lane of its transaction, which needs no thread in between.
                .directExecutor()
                .intercept(new Bounded())
                .withOption(
                        ChannelOption.CONNECT_TIMEOUT_MILLIS,
                        Math.toIntExact(address.dialTimeout().toMillis()))
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(PONG_SECONDS, TimeUnit.SECONDS)
                .disableRetry();
        address.tls()
                .map(ServiceAddress.Tls::domain)
                .filter(domain -> !domain.isEmpty())
                .ifPresent(builder::overrideAuthority);
        return builder.build();
    }

    private static final class Bounded implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return next.newCall(BoundedAnswers.of(method), options);
        }
    }

    private static SslContext context(ServiceAddress.Tls tls) {
        Optional<KeyManager> own = tls.certificate().isEmpty()
                ? Optional.empty()
                : Optional.of(TlsCredentials.ofPem(
                                ByteString.copyFromUtf8(tls.certificate()), ByteString.copyFromUtf8(tls.key()))
                        .keyManager());
        return ClientChannels.tls(
                own,
                TlsTrust.ofPem(List.of(ByteString.copyFromUtf8(tls.roots()))).servers());
    }
}
