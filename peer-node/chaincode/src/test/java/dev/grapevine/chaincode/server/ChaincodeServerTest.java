package dev.grapevine.chaincode.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.TestHost;
import dev.grapevine.chaincode.TestShim;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.Pings;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.script.ScriptedShim;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.wire.FrameMarshaller;
import dev.grapevine.crypto.pem.Pem;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeSupportGrpc;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ChaincodeServerTest {
    private static final PackageId SHOP = new PackageId("shop:01");

    @AutoClose
    private final TestHost host;

    ChaincodeServerTest(@TempDir Path storage) throws IOException {
        host = new TestHost(storage);
    }

    private static TestShim dial(Registration launch) {
        return dial(launch, launch.connection().tls());
    }

    private static TestShim dial(Registration launch, Optional<PeerConnection.Tls> tls) {
        return new TestShim(SHOP.text(), launch.connection().address(), tls);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    peer0   | 0.0.0.0:8052 | public:9052  | 0.0.0.0:8052 | public:9052
    peer0   | inner:8052   | ''           | inner:8052   | inner:8052
    peer0   | 0.0.0.0:8052 | ''           | 0.0.0.0:8052 | peer0:8052
    peer0   | [::]:8052    | ''           | [::]:8052    | peer0:8052
    peer0   | ''           | ''           | peer0:7052   | peer0:7052
    """)
    void chaincodeIsToldItsOwnAddressOrElseTheListenAddressOrElseThePeersHost(
            String peerHost, String listenAddress, String address, String listensAt, String told) throws IOException {
        ServerSettings settings = new ServerSettings(peerHost, listenAddress, address, false);

        assertThat(settings.listenAt()).hasToString(listensAt);
        assertThat(settings.advertised()).hasToString(told);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    peer0   | ''           | 0.0.0.0:7052 | names no host
    0.0.0.0 | 0.0.0.0:8052 | ''           | names no host
    0.0.0.0 | ''           | ''           | names no host
    peer0   | ''           | peer0        | peer.chaincodeAddress is 'peer0', not host:port
    """)
    void anAddressThatNoChaincodeCanDialFailsTheLaunch(
            String peerHost, String listenAddress, String address, String reason) {
        ChaincodeServer server = host.server(new ServerSettings(peerHost, listenAddress, address, false), false);

        assertThatIOException().isThrownBy(() -> server.expect(SHOP)).withMessageContaining(reason);
    }

    @Test
    void aTakenPortMattersOnlyToALaunchAndIsTriedAgain() throws IOException {
        ChaincodeServer server;
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server = host.server(new ServerSettings("peer0", "127.0.0.1:" + taken.getLocalPort(), "", false), false);
            assertThatIOException()
                    .isThrownBy(() -> server.expect(SHOP))
                    .withMessageContainingAll(
                            "cannot listen for chaincode at 127.0.0.1:", "peer.chaincodeListenAddress");
        }

        assertThat(server.expect(SHOP).ready()).isNotDone();
    }

    @ParameterizedTest
    @CsvSource({"localhost", "127.0.0.1"})
    void theServersCertificateNamesTheHostThatChaincodeIsTold(String name) throws IOException {
        Registration launch = host.server(new ServerSettings("peer0", "127.0.0.1:0", name + ":0", false), true)
                .expect(SHOP);

        try (TestShim shim = dial(launch)) {
            assertThat(launch.connection().address().host()).isEqualTo(name);
            assertThat(launch.ready().join().isOpen()).isTrue();
        }
    }

    @Test
    void theClientsKeyIsPkcs8UnderTheLabelThatShimsKnowFromGoPeers() throws GeneralSecurityException {
        Pem key = Pem.first(new EphemeralCa().client().key()).orElseThrow();

        assertThat(key.type()).isEqualTo("EC PRIVATE KEY");
        assertThat(KeyFactory.getInstance("EC")
                        .generatePrivate(new PKCS8EncodedKeySpec(key.content().toByteArray())))
                .isNotNull();
    }

    @Test
    void credentialsThatWereIssuedInAdvanceServeOneLaunch() {
        EphemeralCa ca = new EphemeralCa();
        ca.prepare();

        assertThat(ca.client().key()).isNotEqualTo(ca.client().key());
    }

    @Test
    void onlyTheCertificateOfThisLaunchRegistersAndRefusalsLeaveTheLaunchAlone() throws IOException {
        ChaincodeServer server = host.server(true);
        Registration earlier = server.expect(SHOP);
        earlier.end("it has timed out");
        Registration other = server.expect(new PackageId("bank:02"));
        Registration launch = server.expect(SHOP);
        ByteString ca = launch.connection().tls().orElseThrow().ca();
        PeerConnection.Tls foreign = new EphemeralCa().client();

        assertThat(dial(launch, Optional.of(new PeerConnection.Tls(ByteString.EMPTY, ByteString.EMPTY, ca)))
                        .end())
                .contains("UNAVAILABLE");
        assertThat(dial(launch, Optional.of(new PeerConnection.Tls(foreign.certificate(), foreign.key(), ca)))
                        .end())
                .contains("UNAVAILABLE");
        assertThat(dial(other).end()).contains("UNKNOWN", "belongs to a different chaincode");
        assertThat(dial(earlier).end()).contains("UNKNOWN", "not found in registry");
        assertThat(launch.ready()).isNotDone();
        assertThat(other.ready()).isNotDone();

        try (TestShim shim = dial(launch)) {
            assertThat(launch.ready().join().isOpen()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, not found in registry", "false, duplicate chaincodeID: shop:01"})
    void aSecondStreamIsRefusedAndTheFirstServesOn(boolean tls, String reason) throws IOException {
        ChaincodeServer server = host.server(tls);
        Registration launch = server.expect(SHOP);
        try (TestShim first = dial(launch)) {
            ChaincodeStream stream = launch.ready().join();

            assertThat(dial(launch).end()).contains(reason);

            assertThat(server.stream(SHOP)).contains(stream);
            launch.end("no channel uses the package");
            assertThat(first.end()).contains("no channel uses the package");
        }
    }

    @Test
    void aMalformedMessageEndsTheStreamSoThatTheChaincodeIsLaunchedAgain() throws IOException {
        Registration launch = host.server(false).expect(SHOP);
        ManagedChannel channel =
                ClientChannels.to(launch.connection().address(), null).build();
        ClientCall<ByteString, ByteString> call = channel.newCall(
                ChaincodeSupportGrpc.getRegisterMethod().toBuilder(FrameMarshaller.INSTANCE, FrameMarshaller.INSTANCE)
                        .build(),
                CallOptions.DEFAULT);
        try {
            call.start(new ClientCall.Listener<>() {}, new Metadata());
            call.sendMessage(ScriptedShim.registration(SHOP.text()).toByteString());
            ChaincodeStream stream = launch.ready().join();

            call.sendMessage(ByteString.copyFromUtf8("no protobuf"));

            assertThat(stream.ended()).succeedsWithin(Duration.ofSeconds(10));
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void withoutTlsARegistrationThatNoLaunchExpectsIsRefused() throws IOException {
        ChaincodeServer server = host.server(false);

        assertThat(new TestShim("shop:01", server.open(), Optional.empty()).end())
                .contains("peer will not accept external chaincode connection shop:01 (except in dev mode)");
        assertThat(new TestShim("", server.open(), Optional.empty()).end())
                .contains("First message needs to be a register");
    }

    @Test
    void aPingWaitsLongerThanATransactionMayTake() {
        assertThat(Pings.outlasting(Duration.ofMinutes(5)).timeout()).isGreaterThan(Duration.ofMinutes(5));
    }

    @Test
    @Tag("full")
    void aChaincodeThatAnswersNoPingWithinTheGivenTimeoutIsDisconnected() throws Exception {
        host.pings = new Pings(Duration.ofMillis(50), Duration.ofMillis(500));
        Registration launch = host.server(false).expect(SHOP);
        EventLoopGroup ofChaincode = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        ManagedChannel channel = ClientChannels.to(launch.connection().address(), null)
                .eventLoopGroup(ofChaincode)
                .channelType(NioSocketChannel.class)
                .build();
        try {
            ClientCall<ChaincodeMessage, ChaincodeMessage> call =
                    channel.newCall(ChaincodeSupportGrpc.getRegisterMethod(), CallOptions.DEFAULT);
            call.start(new ClientCall.Listener<>() {}, new Metadata());
            call.sendMessage(ScriptedShim.registration(SHOP.text()));
            CompletableFuture<String> ended = launch.ready().join().ended().orTimeout(30, TimeUnit.SECONDS);

            // The only thread of the chaincode is busy, as in Node.js.
            assertThat(ofChaincode.submit(ended::join).get()).contains("disconnected");
        } finally {
            channel.shutdownNow();
            Object unused = ofChaincode.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }
}
