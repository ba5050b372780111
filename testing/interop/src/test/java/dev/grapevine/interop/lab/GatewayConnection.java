package dev.grapevine.interop.lab;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.idemix.IdemixClient;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.node.Await;
import dev.grapevine.proto.PayloadSigner;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.hyperledger.fabric.client.Gateway;
import org.hyperledger.fabric.client.Hash;
import org.hyperledger.fabric.client.Network;
import org.hyperledger.fabric.client.identity.Identities;
import org.hyperledger.fabric.client.identity.Identity;
import org.hyperledger.fabric.client.identity.Signer;
import org.hyperledger.fabric.client.identity.Signers;
import org.hyperledger.fabric.client.identity.X509Identity;

/** An application of a user of the peer's organisation, on the official client library. */
public final class GatewayConnection implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 30;

    private final ManagedChannel channel;
    private final Gateway gateway;
    private final Signer signer;

    private GatewayConnection(ManagedChannel channel, Gateway gateway, Signer signer) {
        this.signer = signer;
        this.channel = channel;
        this.gateway = gateway;
    }

    public static GatewayConnection open(LabPeer peer, String user) {
        return open(peer, user, Hash.SHA256, Signers::newPrivateKeySigner);
    }

    /**
     * The same, signing with a native provider. The library's own signer computes its table of the curve anew for each signature, which takes more
     * of the processors than a peer does for the whole call.
     */
    public static GatewayConnection withNativeSigner(LabPeer peer, String user) {
        return open(peer, user, Hash.NONE, key -> {
            PayloadSigner signer = SignatureProvider.named("accp").signer(key, HashFamily.SHA2);
            return message -> signer.sign(ByteString.copyFrom(message)).toByteArray();
        });
    }

    /** Connects to a Go peer whose gateway is not under test, and only has to get transactions {@linkplain AlreadyOrdered ordered}. */
    public static GatewayConnection forLoad(GoPeer peer) {
        return open(peer, "User1", Hash.SHA256, Signers::newPrivateKeySigner, new AlreadyOrdered());
    }

    /** Connects with an Idemix identity, for which the library has no signer. */
    public static GatewayConnection open(LabPeer peer, IdemixClient client) {
        Identity identity = new Identity() {
            @Override
            public String getMspId() {
                return client.mspId().name();
            }

            @Override
            public byte[] getCredentials() {
                return client.idBytes().toByteArray();
            }
        };
        return open(
                peer,
                identity,
                Hash.NONE,
                message -> client.sign(ByteString.copyFrom(message)).toByteArray());
    }

    private static GatewayConnection open(
            LabPeer peer,
            String user,
            Hash hash,
            Function<PrivateKey, Signer> signer,
            ClientInterceptor... interceptors) {
        Organisation organisation = peer.organisation();
        Path msp = organisation.user(user).resolve("msp");
        Identity identity = new X509Identity(
                organisation.mspId().name(), CertificateIssuer.read(Folders.onlyFile(msp.resolve("signcerts"))));
        try {
            return open(peer, identity, hash, signer.apply(key(msp)), interceptors);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static GatewayConnection open(
            LabPeer peer, Identity identity, Hash hash, Signer signer, ClientInterceptor... interceptors) {
        try {
            ManagedChannel channel = NettyChannelBuilder.forTarget(
                            peer.address(),
                            TlsChannelCredentials.newBuilder()
                                    .trustManager(
                                            peer.organisation().tlsAuthority().toFile())
                                    .build())
                    .intercept(interceptors)
                    .build();
            return new GatewayConnection(
                    channel,
                    Gateway.newInstance()
                            .identity(identity)
                            .hash(hash)
                            .signer(signer)
                            .connection(channel)
                            .evaluateOptions(GatewayConnection::bounded)
                            .endorseOptions(GatewayConnection::bounded)
                            .submitOptions(GatewayConnection::bounded)
                            .commitStatusOptions(GatewayConnection::bounded)
                            .connect(),
                    signer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A transaction that an orderer took and lost is never committed, and nobody tells. */
    private static CallOptions bounded(CallOptions options) {
        return options.withDeadlineAfter(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private static PrivateKey key(Path msp) throws IOException {
        try (Reader reader = Files.newBufferedReader(Folders.onlyFile(msp.resolve("keystore")))) {
            return Identities.readPrivateKey(reader);
        } catch (InvalidKeyException e) {
            throw new IllegalStateException("a key that the library cannot read", e);
        }
    }

    /** Signs a digest as the user, for a message that does not go through this peer. */
    public ByteString sign(byte[] digest) throws GeneralSecurityException {
        return ByteString.copyFrom(signer.sign(digest));
    }

    /** The channel, as the library calls it. */
    public Network network() {
        return gateway.getNetwork(FabricNetwork.CHANNEL);
    }

    /** Waits until it is connected again: after failures gRPC tries only now and then, and calls fail meanwhile. */
    public void awaitConnected() {
        Await.until(Duration.ofSeconds(30), "connected again", () -> channel.getState(true) == ConnectivityState.READY);
    }

    @Override
    public void close() {
        gateway.close();
        channel.shutdownNow();
    }
}
