package dev.grapevine.services.endorser;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.connection.ChaincodeServices;
import dev.grapevine.chaincode.connection.ServiceAddress;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.TlsCredentials;
import dev.grapevine.comm.grpc.TlsTrust;
import dev.grapevine.node.NodeResources;
import dev.grapevine.proto.Endpoint;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;

/** Connects to chaincode services on the threads of the node. */
record ChaincodeDialer(NodeResources resources) implements ChaincodeServices.Dialer {
    /** Largest message taken, in bytes; Fabric's. */
    private static final int MAX_MESSAGE_BYTES = 100 << 20;
    /** Chaincode servers close the connection of a client that pings more often. */
    private static final long PING_SECONDS = 60;

    private static final long PONG_SECONDS = 20;

    @Override
    public ManagedChannel dial(ServiceAddress address) {
        Endpoint endpoint = Endpoint.parse(address.address())
                .accepted()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the address in connection.json is '" + address.address() + "', not host:port"));
        return ClientChannels.to(
                        endpoint, address.tls().map(ChaincodeDialer::context).orElse(null))
                .eventLoopGroup(resources.network().group())
                .channelType(resources.network().client())
                .executor(resources.services())
                .withOption(
                        ChannelOption.CONNECT_TIMEOUT_MILLIS,
                        Math.toIntExact(address.dialTimeout().toMillis()))
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(PONG_SECONDS, TimeUnit.SECONDS)
                .disableRetry()
                .build();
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
