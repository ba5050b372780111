package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Sha256;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** A gRPC connection and the identity that signs what goes over it. */
public final class Connection implements AutoCloseable {
    private static final int NONCE_BYTES = 24;
    private static final int MAX_MESSAGE_BYTES = 100 * 1024 * 1024;
    private static final SecureRandom RANDOM = new SecureRandom();

    static {
        // Whoever calls is told in a sentence why that failed; gRPC would print a stack trace before.
        // In a peer's process, the bridge has replaced that handler and must stay.
        if (!SLF4JBridgeHandler.isInstalled()) {
            SLF4JBridgeHandler.removeHandlersForRootLogger();
        }
    }

    private final String address;
    private final ManagedChannel channel;
    /** The connection has its own threads and ends them: the virtual machine waits a third of a second at its end for threads that gRPC keeps. */
    private final NettyThreads network;

    private final SigningIdentity identity;
    private final ByteString tlsHash;
    private final TlsFiles files;

    private Connection(
            String address,
            ManagedChannel channel,
            NettyThreads network,
            SigningIdentity identity,
            ByteString tlsHash,
            TlsFiles files) {
        this.address = address;
        this.channel = channel;
        this.network = network;
        this.identity = identity;
        this.tlsHash = tlsHash;
        this.files = files;
    }

    /** Connects when it is first used. */
    public static Connection open(String address, SigningIdentity identity, TlsFiles tls) {
        Endpoint endpoint = Endpoint.parse(address)
                .accepted()
                .orElseThrow(() ->
                        new CommandFailure("'" + address + "' is not a valid address; it must be like peer0:7051"));
        SslContext context = tls.context();
        NettyThreads network = NettyThreads.create(1);
        ManagedChannel channel = ClientChannels.to(endpoint, context)
                .eventLoopGroup(network.group())
                .channelType(network.client())
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .build();
        return new Connection(address, channel, network, identity, tls.certificateHash(), tls);
    }

    /** For calls that no client here makes. */
    public ManagedChannel channel() {
        return channel;
    }

    SigningIdentity identity() {
        return identity;
    }

    /** The caller's organisation. */
    public String mspId() {
        return identity.mspId().name();
    }

    ByteString tlsHash() {
        return tlsHash;
    }

    SignatureHeader signatureHeader() {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        return SignatureHeader.newBuilder()
                .setCreator(identity.serialized())
                .setNonce(ByteString.copyFrom(nonce))
                .build();
    }

    /** The headers of a new request; its transaction id is the hash of nonce and creator. */
    Header header(HeaderType type, String channelName, ByteString extension) {
        SignatureHeader signature = signatureHeader();
        Instant now = Instant.now();
        return Header.newBuilder()
                .setChannelHeader(ChannelHeader.newBuilder()
                        .setType(type.getNumber())
                        .setTimestamp(Timestamp.newBuilder()
                                .setSeconds(now.getEpochSecond())
                                .setNanos(now.getNano()))
                        .setChannelId(channelName)
                        .setTxId(Hex.of(Sha256.of(signature.getNonce(), signature.getCreator())))
                        .setTlsCertHash(tlsHash)
                        .setExtension(extension)
                        .build()
                        .toByteString())
                .setSignatureHeader(signature.toByteString())
                .build();
    }

    /** A signed envelope of some type around {@code data}. */
    public Envelope envelope(HeaderType type, String channelName, ByteString data) {
        return identity.envelope(header(type, channelName, ByteString.EMPTY), data);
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
        return CallFailure.sentence(address, option, files, status);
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
