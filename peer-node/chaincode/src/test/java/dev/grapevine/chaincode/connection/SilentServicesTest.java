package dev.grapevine.chaincode.connection;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.chaincode.TestArchive;
import dev.grapevine.chaincode.TestHost;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.launch.Launches;
import dev.grapevine.chaincode.script.ScriptedShim;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.peer.ChaincodeGrpc;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services that accept a connection and then fail to do their part. */
@Tag("system")
class SilentServicesTest {
    @AutoClose
    private final TestHost host;

    private PackageId id;

    SilentServicesTest(@TempDir Path storage) throws IOException {
        host = new TestHost(storage);
    }

    private Launches connect(int port, String dialTimeout) {
        Launches launches = host.launches(new ServiceLauncher(host.dialer(), TemplateValues.NONE));
        String connection = "{\"address\": \"127.0.0.1:" + port + "\", \"dial_timeout\": \"" + dialTimeout + "\"}";
        id = host.install(
                launches, new TestArchive().file("connection.json", connection).asPackage("external", "silent"));
        return launches;
    }

    /** A service that never reads. */
    private static Server serve(Consumer<ServerCallStreamObserver<ChaincodeMessage>> speech) throws IOException {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .flowControlWindow(1 << 16)
                .addService(new ChaincodeGrpc.ChaincodeImplBase() {
                    @Override
                    public StreamObserver<ChaincodeMessage> connect(StreamObserver<ChaincodeMessage> observer) {
                        ServerCallStreamObserver<ChaincodeMessage> peer =
                                (ServerCallStreamObserver<ChaincodeMessage>) observer;
                        peer.disableAutoRequest();
                        peer.setOnCancelHandler(() -> {});
                        speech.accept(peer);
                        return observer;
                    }
                })
                .build()
                .start();
    }

    @Test
    void aPortThatSpeaksNoGrpcIsGivenUpAfterTheDialTimeout() throws IOException {
        try (ServerSocket mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Launches services = connect(mute.getLocalPort(), "1s");
            assertThatThrownBy(services.open(id)::join).hasMessageContaining("no connection within dial_timeout");
        }
    }

    @Test
    void aServiceThatDoesNotRegisterIsGivenUpAfterTheStartupTimeout() throws IOException {
        Server server = serve(peer -> {});
        host.startTimeout = Duration.ofMillis(300);
        try {
            Launches services = connect(server.getPort(), "1m");
            assertThatThrownBy(services.open(id)::join)
                    .hasMessageContaining("has not registered within chaincode.startuptimeout");
            assertThat(services.status(id).failure()).contains("has not registered within");
        } finally {
            server.shutdownNow();
        }
    }

    @Test
    void aChaincodeThatAsksAndNeverReadsIsCutOff() throws IOException {
        Server server = serve(peer -> {
            peer.onNext(ScriptedShim.registration(id.text()));
            for (int count = 0; count < 200; count++) {
                peer.onNext(ChaincodeMessage.newBuilder()
                        .setType(ChaincodeMessage.Type.GET_STATE)
                        .setTxid("t".repeat(10_000))
                        .build());
            }
        });
        try {
            Launches services = connect(server.getPort(), "1m");
            assertThat(services.open(id)
                            .join()
                            .ended()
                            .orTimeout(1, TimeUnit.MINUTES)
                            .join())
                    .contains("does not read what it is sent");
            eventually(() -> assertThat(host.memory.used()).isZero());
        } finally {
            server.shutdownNow();
        }
    }
}
