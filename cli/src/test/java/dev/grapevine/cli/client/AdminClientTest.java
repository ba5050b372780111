package dev.grapevine.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.admin.AdminGrpc;
import dev.grapevine.proto.admin.AdminRequest;
import dev.grapevine.proto.admin.AdminResponse;
import dev.grapevine.proto.admin.ChallengeRequest;
import dev.grapevine.proto.admin.ChallengeResponse;
import dev.grapevine.proto.admin.SignedAdminRequest;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminClientTest {
    private static final ByteString CHALLENGE = ByteString.copyFromUtf8("a challenge");

    private static final class Node extends AdminGrpc.AdminImplBase {
        private AdminRequest asked = AdminRequest.getDefaultInstance();

        @Override
        public void challenge(ChallengeRequest request, StreamObserver<ChallengeResponse> client) {
            client.onNext(ChallengeResponse.newBuilder().setChallenge(CHALLENGE).build());
            client.onCompleted();
        }

        @Override
        public void leaveChannel(SignedAdminRequest signed, StreamObserver<AdminResponse> client) {
            try {
                asked = AdminRequest.parseFrom(signed.getPayload());
            } catch (InvalidProtocolBufferException e) {
                client.onError(e);
                return;
            }
            client.onNext(AdminResponse.getDefaultInstance());
            client.onCompleted();
        }
    }

    @Test
    void signsForTheNodeWhoseCertificateItWasShown(@TempDir Path folder) throws IOException {
        OrganisationMaterial organisation = OrganisationMaterial.generate(
                OrganisationSpec.peers("Org1", "org1.example", 1), Validity.startingNow(Instant.now()), new Random(1));
        Path files = organisation.writeTo(folder);
        MemberMaterial peer = organisation.nodes().get(0);
        TlsCredentials shown = TlsCredentials.ofPem(peer.tls().pem(), peer.tls().keyPem());
        SignatureProvider provider = SignatureProvider.bouncyCastle();
        Msp msp = Msp.of(organisation.mspConfig(organisation.customaryMspId()), MspVersion.V1_4_3, provider)
                .value();
        Node node = new Node();
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .sslContext(GrpcSslContexts.configure(SslContextBuilder.forServer(shown.keyManager()))
                        .build())
                .addService(node)
                .build()
                .start();

        try (Connection connection = Connection.open(
                "localhost:" + server.getPort(),
                organisation.admin().identity().signingIdentity(msp, provider).value(),
                new TlsFiles(files.resolve("peers").resolve(peer.name()).resolve("tls/ca.crt"), null, null))) {
            new AdminClient(connection).leave("lab");
        } finally {
            server.shutdownNow();
        }

        assertThat(node.asked.getNodeTlsCertHash()).isEqualTo(shown.hash());
        assertThat(node.asked.getChallenge()).isEqualTo(CHALLENGE);
    }
}
