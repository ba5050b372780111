package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.comm.RemotePeer;
import dev.grapevine.comm.grpc.host.HostResolver;
import dev.grapevine.comm.grpc.tls.TlsSettings;
import dev.grapevine.proto.Verdict;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A host with three addresses, of which only the last is the peer's. Only Linux has all of 127.0.0.0/8 without further ado. */
@Timeout(60)
@EnabledOnOs(OS.LINUX)
class HappyEyeballsTest extends TransportFixture {
    private static final String HOST = "peer0.example.com";

    private final NameResolverProvider names = new HostResolver.Provider(HappyEyeballsTest::addresses, 1);

    private static InetAddress[] addresses(String host) throws UnknownHostException {
        return new InetAddress[] {
            InetAddress.getByName("127.0.0.3"), InetAddress.getByName("127.0.0.2"), InetAddress.getLoopbackAddress()
        };
    }

    @BeforeEach
    void nameTheHost() {
        NameResolverRegistry.getDefaultRegistry().register(names);
    }

    @AfterEach
    void forgetTheHost() {
        NameResolverRegistry.getDefaultRegistry().deregister(names);
    }

    private RealNode named(String name) {
        return node(name, new TlsSettings(ca.issue(HOST), ca.issue(HOST), false, ca.trust()));
    }

    /** Nothing is ever heard from here, as where a firewall drops what is sent. */
    private static ServerSocket silent(String address, int port) throws IOException {
        return new ServerSocket(port, 10, InetAddress.getByName(address));
    }

    @Test
    void aPeerIsReachedThoughItsHostsFirstAddressesAreSilent() throws Exception {
        RealNode left = node("left");
        RealNode right = named("right");
        RemotePeer peer = new RemotePeer(HOST + ":" + right.port(), null);

        try (ServerSocket first = silent("127.0.0.3", right.port());
                ServerSocket second = silent("127.0.0.2", right.port())) {
            assertThat(handshake(left, peer).value().pkiId()).isEqualTo(right.identity.pkiId());
            first.accept().close();
            second.accept().close();
        }
    }

    @Test
    void aPeerIsReachedThoughNobodyListensAtItsHostsFirstAddresses() {
        RealNode left = node("left");
        RealNode right = named("right");

        assertThat(probe(left, new RemotePeer(HOST + ":" + right.port(), null)).isAccepted())
                .isTrue();
    }

    @Test
    void aTlsFailureAtOneAddressIsReportedThoughTheOthersRefuse() {
        RealNode untrusted = node("right", settings(new TestCa("rogue"), false));
        NameResolverProvider peerFirst = new HostResolver.Provider(
                host -> new InetAddress[] {InetAddress.getLoopbackAddress(), InetAddress.getByName("127.0.0.2")}, 2);
        NameResolverRegistry.getDefaultRegistry().register(peerFirst);
        try {
            assertThat(probe(node("left"), new RemotePeer(HOST + ":" + untrusted.port(), null))
                            .rejection()
                            .detail())
                    .doesNotContain("Connection refused")
                    .contains("not from a trusted CA");
        } finally {
            NameResolverRegistry.getDefaultRegistry().deregister(peerFirst);
        }
    }

    @Test
    void aHostIsUnreachableOnceAllItsAddressesAre() throws Exception {
        RealNode left = node("left");
        int free;
        try (ServerSocket socket = silent("127.0.0.1", 0)) {
            free = socket.getLocalPort();
        }

        Verdict<Boolean> nobody = probe(left, new RemotePeer(HOST + ":" + free, null));

        assertThat(nobody.rejection().reason()).isEqualTo("refused");
    }

    private void assertReached(HostResolver.Lookup lookup) throws IOException {
        RealNode right = named("right");
        NameResolverProvider moving = new HostResolver.Provider(lookup, 2);
        NameResolverRegistry.getDefaultRegistry().register(moving);
        try (ServerSocket old = silent("127.0.0.2", right.port())) {
            assertThat(probe(node("left"), new RemotePeer(HOST + ":" + right.port(), null))
                            .isAccepted())
                    .isTrue();
        } finally {
            NameResolverRegistry.getDefaultRegistry().deregister(moving);
        }
    }

    @Test
    void aMovedPeerIsReachedThoughItsOldAddressIsCached() throws Exception {
        assertReached(host -> InetAddress.getAllByName(host.equals(HOST) ? "127.0.0.2" : "127.0.0.1"));
    }

    @Test
    void aPeerIsReachedThoughTheAbsenceOfItsNameIsCached() throws Exception {
        assertReached(host -> {
            if (host.equals(HOST)) {
                throw new UnknownHostException(host);
            }
            return InetAddress.getAllByName("127.0.0.1");
        });
    }

    @Test
    void aPeerThatMovesDuringADialIsReachedByThatDial() throws Exception {
        AtomicInteger lookups = new AtomicInteger();
        assertReached(host -> InetAddress.getAllByName(lookups.incrementAndGet() <= 2 ? "127.0.0.2" : "127.0.0.1"));
    }
}
