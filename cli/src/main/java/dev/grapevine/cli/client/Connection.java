package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.deploy.ClientRequests;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Endpoint;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.jspecify.annotations.Nullable;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** A gRPC connection and the identity that signs what goes over it. */
public final class Connection implements AutoCloseable {
    /** A block has whatever size its channel allows, and a command has no {@code peer.maxRecvMsgSize}. */
    private static final int MAX_MESSAGE_BYTES = Integer.MAX_VALUE;

    /** A gateway sends a contract's error in the trailers, several times over. This is Go's limit, whereas Java's default is 8 KiB. */
    private static final int MAX_METADATA_BYTES = 16 * 1024 * 1024;

    static {
        // Whoever calls is told in a sentence why that failed; gRPC would print a stack trace before.
        // In a peer's process, the bridge has replaced that handler and must stay.
        if (!SLF4JBridgeHandler.isInstalled()) {
            SLF4JBridgeHandler.removeHandlersForRootLogger();
        }
    }

    private final String address;
    private final String serverName;
    private final ManagedChannel channel;
    /** The connection has its own threads and ends them: the virtual machine waits a third of a second at its end for threads that gRPC keeps. */
    private final NettyThreads network;

    private final SigningIdentity identity;
    private final ByteString tlsHash;
    private final TlsFiles files;

    private Connection(
            String address,
            String serverName,
            ManagedChannel channel,
            NettyThreads network,
            SigningIdentity identity,
            ByteString tlsHash,
            TlsFiles files) {
        this.address = address;
        this.serverName = serverName;
        this.channel = channel;
        this.network = network;
        this.identity = identity;
        this.tlsHash = tlsHash;
        this.files = files;
    }

    /** Connects when it is first used. */
    public static Connection open(String address, SigningIdentity identity, TlsFiles tls) {
        return open(address, "", identity, tls);
    }

    /** Connects to a server whose certificate must name the given host, or the host of the address if that is empty. */
    public static Connection open(String address, String serverName, SigningIdentity identity, TlsFiles tls) {
        return connect(address, serverName, identity, tls, tls::context);
    }

    /** Connects with TLS, and trusts the given certificates in the place of the roots among the files. */
    public static Connection open(
            String address, String serverName, SigningIdentity identity, TlsFiles tls, List<X509Certificate> trusted) {
        return connect(address, serverName, identity, tls, () -> tls.context(() -> trusted));
    }

    /** Connects with the native TLS library that a peer uses, which takes longer to load but encrypts faster. */
    public static Connection openForManyCalls(String address, SigningIdentity identity, TlsFiles tls) {
        return connect(address, "", identity, tls, tls::nativeContext);
    }

    private static Connection connect(
            String address,
            String serverName,
            SigningIdentity identity,
            TlsFiles tls,
            Supplier<@Nullable SslContext> context) {
        Endpoint endpoint = Endpoint.parse(address)
                .accepted()
                .orElseThrow(() ->
                        new CommandFailure("'" + address + "' is not a valid address; it must be like peer0:7051"));
        NettyChannelBuilder builder = ClientChannels.to(endpoint, context.get());
        if (!serverName.isEmpty()) {
            builder.overrideAuthority(authority(serverName, endpoint.port()));
        }
        NettyThreads network = NettyThreads.create(1);
        ManagedChannel channel = builder.eventLoopGroup(network.group())
                .channelType(network.client())
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .maxInboundMetadataSize(MAX_METADATA_BYTES)
                .build();
        return new Connection(address, serverName, channel, network, identity, tls.certificateHash(), tls);
    }

    private static String authority(String host, int port) {
        return Endpoint.parse(host + ":" + port)
                .accepted()
                .orElseThrow(() -> new CommandFailure("'" + host
                        + "' is not a host name; check --tls-server-name (or CORE_PEER_TLS_SERVERHOSTOVERRIDE)"))
                .toString();
    }

    /** For calls that no client here makes. */
    public ManagedChannel channel() {
        return channel;
    }

    public SigningIdentity identity() {
        return identity;
    }

    /** The caller's organisation. */
    public String mspId() {
        return identity.mspId().name();
    }

    ByteString tlsHash() {
        return tlsHash;
    }

    ClientRequests requests() {
        return new ClientRequests(identity, tlsHash);
    }

    /** A signed envelope of some type around {@code data}. */
    public Envelope envelope(HeaderType type, String channelName, ByteString data) {
        return identity.envelope(requests().header(type, channelName, ByteString.EMPTY), data);
    }

    /**
     * Makes a call.
     *
     * @throws CommandFailure if the call fails, with what the other side said
     */
    <T> T call(Supplier<T> call) {
        try {
            return call.get();
        } catch (StatusRuntimeException e) {
            throw new CommandFailure(CallFailure.ofGateway(address, e)
                    .orElseGet(() -> explain(e.getStatus(), "--peer (or CORE_PEER_ADDRESS)")));
        }
    }

    /**
     * Why a call has failed, and which option to set.
     *
     * @param option by which the address was given
     */
    String explain(Status status, String option) {
        boolean overridden = !serverName.isEmpty() && CallFailure.isForAnotherHost(status);
        String blamed = overridden ? "--tls-server-name (or CORE_PEER_TLS_SERVERHOSTOVERRIDE)" : option;
        return CallFailure.sentence(address, blamed, files, status);
    }

    @Override
    public void close() {
        channel.shutdownNow();
        try {
            channel.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        network.close();
    }
}
