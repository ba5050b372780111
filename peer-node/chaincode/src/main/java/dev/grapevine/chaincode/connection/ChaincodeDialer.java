package dev.grapevine.chaincode.connection;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.launch.Instance;
import dev.grapevine.chaincode.launch.LaunchException;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.ConnectionPolicy;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.comm.grpc.admission.ArrivingMessages.Sender;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;

/** Connects to chaincode services. */
public record ChaincodeDialer(NettyThreads network, StreamSettings streams) {
    /**
     * Begins a connection.
     *
     * @throws LaunchException if the address, the certificates or the key cannot be used
     */
    public Instance dial(PackageId id, ServiceAddress address) throws LaunchException {
        try {
            return new ServiceCall(channel(address), address, id, streams).begin();
        } catch (IllegalArgumentException e) {
            throw ServiceCall.failure(id, e);
        }
    }

    private ManagedChannel channel(ServiceAddress address) {
        ConnectionPolicy policy = new ConnectionPolicy(
                address.dialTimeout(),
                streams.pings().interval(),
                streams.pings().timeout());
        NettyChannelBuilder builder = policy.channelTo(
                        address.address(),
                        address.tls().map(ChaincodeDialer::context).orElse(null),
                        network,
                        Sender.CHAINCODE)
                // A message is only handed to the lane of its transaction, which needs no thread in between.
                .directExecutor()
                .maxInboundMessageSize(ChaincodeMessages.maxBytes());
        address.tls()
                .map(ServiceAddress.Tls::domain)
                .filter(domain -> !domain.isEmpty())
                .ifPresent(builder::overrideAuthority);
        return network.open(builder);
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
