package dev.grapevine.junit;

import dev.grapevine.devnet.DevUser;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.client.Gateway;
import org.hyperledger.fabric.client.identity.Identities;
import org.hyperledger.fabric.client.identity.Signers;
import org.hyperledger.fabric.client.identity.X509Identity;

/** The connections of a network's users. Each is opened when it is first needed. */
final class Gateways {
    /** A test that waits for a block that it holds back fails instead of hanging. */
    private static final long COMMIT_SECONDS = 60;

    private final Map<DevUser, Gateway> gateways = new HashMap<>();
    private final List<ManagedChannel> channels = new ArrayList<>();

    synchronized Gateway of(DevUser user) {
        return gateways.computeIfAbsent(user, this::connect);
    }

    private Gateway connect(DevUser user) {
        try {
            ManagedChannel channel = Grpc.newChannelBuilder(
                            user.peerAddress(),
                            TlsChannelCredentials.newBuilder()
                                    .trustManager(user.tlsCa().toFile())
                                    .build())
                    .maxInboundMessageSize(Integer.MAX_VALUE)
                    .build();
            channels.add(channel);
            return Gateway.newInstance()
                    .identity(new X509Identity(
                            user.mspId(), Identities.readX509Certificate(Files.readString(user.certificate()))))
                    .signer(Signers.newPrivateKeySigner(Identities.readPrivateKey(Files.readString(user.privateKey()))))
                    .connection(channel)
                    .commitStatusOptions(options -> options.withDeadlineAfter(COMMIT_SECONDS, TimeUnit.SECONDS))
                    .connect();
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot read the credentials of " + user.certificate(), e);
        }
    }

    synchronized void close() {
        gateways.values().forEach(Gateway::close);
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
