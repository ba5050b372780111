package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.comm.Messages;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.comm.grpc.host.HostResolver;
import dev.grapevine.comm.grpc.tls.TlsSettings;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which servers and clients a node trusts, by certificate and host name. */
@Timeout(60)
class TransportTrustTest extends TransportFixture {
    @Test
    void refusesAServerOfAnUntrustedRoot() {
        TestCa rogue = new TestCa("rogue");
        RealNode left = node("left");
        RealNode right = node("right", settings(rogue, false));

        assertThat(probe(left, right.peer()).isAccepted()).isFalse();
    }

    @Test
    void saysInOneLineWhySomebodyCannotBeReached() {
        RealNode left = node("left");
        RealNode right = node("right", settings(new TestCa("rogue"), false));

        assertThat(probe(left, right.peer()).rejection().detail())
                .contains(right.peer().endpoint(), "UNAVAILABLE")
                .doesNotContain("\n");
    }

    @Test
    void refusesAServerWhoseCertificateNamesAnotherHost() {
        RealNode left = node("left");
        RealNode right =
                node("right", new TlsSettings(ca.issue("peer0.example.com"), ca.issue("127.0.0.1"), false, ca.trust()));

        assertThat(probe(left, right.peer()).isAccepted()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"peer0_org1", "peer0.2", "peer-", "peer0_org1.example.com"})
    void reachesAHostWhoseNameIsCommonThoughItIsNoHostNameToJava(String host) {
        NameResolverProvider names =
                new HostResolver.Provider(any -> new InetAddress[] {InetAddress.getLoopbackAddress()}, 1);
        NameResolverRegistry.getDefaultRegistry().register(names);
        try {
            RealNode left = node("left");
            RealNode right = node("right", new TlsSettings(ca.issue(host), ca.issue(host), false, ca.trust()));
            RealNode other = node("other");

            assertThat(handshake(left, new RemotePeer(host + ":" + right.port(), null))
                            .value()
                            .pkiId())
                    .isEqualTo(right.identity.pkiId());
            assertThat(probe(left, new RemotePeer(host + ":" + other.port(), null))
                            .rejection()
                            .detail())
                    .contains("the certificate is not for " + host);
        } finally {
            NameResolverRegistry.getDefaultRegistry().deregister(names);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"unix", "b\u00fcro", "a%b", "dns", "a..b", "x?y#z"})
    void aNameThatNobodyCanDialFailsThatOneDial(String host) {
        RealNode left = node("left");

        assertThat(probe(left, new RemotePeer(host + ":7051", null)).rejection().detail())
                .contains(host);
    }

    @ParameterizedTest
    @CsvSource({"0.0.0.0, 0.0.0.0", "::, [::]"})
    void anAddressOfZerosMeansThisMachine(String name, String host) {
        RealNode right = node("right", new TlsSettings(ca.issue(name), ca.issue(name), false, ca.trust()));

        assertThat(probe(node("left"), new RemotePeer(host + ":" + right.port(), null))
                        .isAccepted())
                .isTrue();
    }

    @Test
    void acceptsAnyClientCertificateWhereNoneIsRequired() throws Exception {
        RealNode stranger = node("stranger", settings(new TestCa("unknown"), false));
        RealNode open = node("open");

        stranger.send(Messages.control(1), open);

        assertThat(open.next().sender().pkiId()).isEqualTo(stranger.identity.pkiId());
    }

    @Test
    void demandsAClientCertificateOfATrustedRootWhereItIsRequired() throws Exception {
        RealNode strict = node("strict", settings(ca, true));
        RealNode trusted = node("trusted");
        RealNode stranger = node("stranger", settings(otherCa, false));

        trusted.send(Messages.control(1), strict);

        assertThat(strict.next().sender().pkiId()).isEqualTo(trusted.identity.pkiId());
        assertThat(probe(stranger, strict.peer()).isAccepted()).isFalse();
    }

    @Test
    void judgesTheNextConnectionOfAServerByTheTrustOfTheMoment() {
        RealNode left = node("left");
        RealNode right = node("right");
        assertThat(probe(left, right.peer()).isAccepted()).isTrue();

        left.call(() -> {
            left.transport.updateTrust(otherCa.trust());
            return true;
        });
        assertThat(probe(left, right.peer()).isAccepted()).isFalse();

        left.call(() -> {
            left.transport.updateTrust(ca.trust());
            return true;
        });
        assertThat(probe(left, right.peer()).isAccepted()).isTrue();
    }

    @Test
    void judgesTheNextConnectionOfAClientByTheTrustOfTheMoment() {
        RealNode strict = node("strict", settings(ca, true));
        RealNode client = node("client");
        assertThat(probe(client, strict.peer()).isAccepted()).isTrue();

        strict.call(() -> {
            strict.transport.updateTrust(otherCa.trust());
            return true;
        });
        client.call(() -> {
            client.transport.updateTrust(ca.trust());
            return true;
        });

        assertThat(probe(client, strict.peer()).isAccepted()).isFalse();
    }
}
