package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.comm.grpc.host.ConnectProxy;
import dev.grapevine.comm.grpc.host.HostResolver;
import dev.grapevine.comm.grpc.host.ProxyRule;
import dev.grapevine.comm.grpc.tls.TlsSettings;
import dev.grapevine.comm.grpc.wire.Reasons;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Rejection;
import io.grpc.ManagedChannel;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Connections under {@code HTTPS_PROXY}. Every name but one resolves to the loopback address. */
@Tag("system")
@Timeout(60)
class ProxyTest extends TransportFixture {
    private static final String HOST = "peer0.org1.test";
    private static final String TARGET = HOST + ":7051";
    private static final String UNKNOWN = "unknown.test";

    private final Set<String> lookups = ConcurrentHashMap.newKeySet();
    private final List<NameResolverProvider> resolvers = new ArrayList<>();

    private void environment(String proxy, String noProxy) {
        NameResolverProvider resolver = new HostResolver.Provider(
                host -> {
                    lookups.add(host.toLowerCase(Locale.ROOT));
                    if (host.equalsIgnoreCase(UNKNOWN)) {
                        throw new UnknownHostException(host);
                    }
                    return new InetAddress[] {InetAddress.getLoopbackAddress()};
                },
                new ProxyRule(Map.of("HTTPS_PROXY", proxy, "NO_PROXY", noProxy)),
                1);
        resolvers.add(resolver);
        NameResolverRegistry.getDefaultRegistry().register(resolver);
    }

    private void use(ConnectProxy proxy) {
        environment("http://ann:s%2Fcret@proxy.test:" + proxy.port(), "");
    }

    @AfterEach
    void forgetTheEnvironment() {
        resolvers.forEach(NameResolverRegistry.getDefaultRegistry()::deregister);
    }

    private RealNode named(String host) {
        return node("right", new TlsSettings(ca.issue(host), ca.issue(host), false, ca.trust()));
    }

    private RealNode withoutTls() {
        RealNode node = new RealNode("right", SettingValues.DEFAULTS, null, threads);
        nodes.add(node);
        return node;
    }

    private Rejection failure(String target) {
        return probe(node("left"), new RemotePeer(target, null)).rejection();
    }

    private static Status call(Endpoint target) {
        ManagedChannel channel = threads.open(ClientChannels.to(target, null).channelType(threads.client()));
        try {
            CompletableFuture<Status> end = new CompletableFuture<>();
            HealthCheck.send(channel, Duration.ofMinutes(1), end::complete);
            return end.join();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void gossipGoesThroughTheProxyWhichResolvesTheName() throws IOException {
        RealNode right = named(HOST);
        try (ConnectProxy proxy = new ConnectProxy(ConnectProxy.OK, right.port())) {
            use(proxy);

            assertThat(handshake(node("left"), new RemotePeer(TARGET, null))
                            .value()
                            .pkiId())
                    .isEqualTo(right.identity.pkiId());
            assertThat(proxy.requests().get(0))
                    .startsWith("CONNECT " + TARGET + " HTTP/1.1\r\n")
                    .contains("Basic "
                            + Base64.getEncoder().encodeToString("ann:s/cret".getBytes(StandardCharsets.UTF_8)));
            assertThat(lookups).containsExactly("proxy.test");
        }
    }

    @ParameterizedTest
    @CsvSource({"orderer_0:7050", "10.0.0.1:7050", "[fd00::1]:7050"})
    void aConnectionWithoutTlsUsesTheProxyToo(String target) throws IOException {
        try (ConnectProxy proxy = new ConnectProxy(ConnectProxy.OK, withoutTls().port())) {
            environment("proxy.test:" + proxy.port(), "");

            assertThat(Reasons.of(call(Endpoint.parse(target).value()))).startsWith("UNIMPLEMENTED");
            assertThat(proxy.requests().get(0))
                    .startsWith("CONNECT " + target + " HTTP/1.1\r\n")
                    .doesNotContainIgnoringCase("authorization");
        }
    }

    @Test
    void theCertificateMustNameTheTargetAndNotTheProxy() throws IOException {
        try (ConnectProxy proxy =
                new ConnectProxy(ConnectProxy.OK, named("proxy.test").port())) {
            use(proxy);

            assertThat(failure(TARGET).detail()).contains("not for " + HOST).doesNotContain("HTTPS_PROXY");
        }
    }

    @Test
    void anExemptHostIsDialledDirectlyWhateverTheJvmSays() throws IOException {
        ProxySelector before = ProxySelector.getDefault();
        int port = withoutTls().port();
        try (ConnectProxy proxy = new ConnectProxy("", 0)) {
            environment("proxy.test:" + proxy.port(), ".org1.test");
            ProxySelector.setDefault(
                    ProxySelector.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), proxy.port())));

            assertThat(Reasons.of(call(new Endpoint(HOST, port)))).startsWith("UNIMPLEMENTED");
            assertThat(proxy.requests()).isEmpty();
        } finally {
            ProxySelector.setDefault(before);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HTTP/1.1 407 Not s/cret | demands a valid user name and password (status 407)
            HTTP/1.1 403 Forbidden  | forbids connections to peer0.org1.test:7051 (status 403)
            HTTP/1.1 502 Refused    | has not connected to peer0.org1.test:7051 (status 502)
            SSH-2.0-server          | has sent no HTTP response
            ''                      | has sent no HTTP response
            """)
    void aRefusalNamesTheProxyAndRepeatsNoneOfItsText(String statusLine, String words) throws IOException {
        String response = statusLine.isEmpty() ? "" : statusLine + "\r\nContent-Length: 6\r\n\r\ns/cret";
        try (ConnectProxy proxy = new ConnectProxy(response, 0)) {
            use(proxy);

            Status failure = call(Endpoint.parse(TARGET).value());

            assertThat(Reasons.of(failure))
                    .startsWith("UNAVAILABLE: the proxy proxy.test:" + proxy.port() + " of HTTPS_PROXY " + words);
            assertThat(failure.toString()).doesNotContain("cret");
        }
    }

    /** A refused connection would have the peer declared dead at once. */
    @Test
    void aProxyThatIsDownIsNotTakenForAClosedPortOfThePeer() throws IOException {
        ConnectProxy proxy = new ConnectProxy("", 0);
        use(proxy);
        proxy.close();

        Rejection failure = failure(TARGET);

        assertThat(failure.reason()).isEqualTo("unreachable");
        assertThat(failure.detail())
                .endsWith(": nobody listens at the proxy proxy.test:" + proxy.port() + " of HTTPS_PROXY");
    }

    @ParameterizedTest
    @CsvSource({
        "http://ann:secret@unknown.test:3128, unknown host unknown.test for the proxy unknown.test:3128",
        "http://ann:se/cret@proxy.test:3128, HTTPS_PROXY has no valid proxy address"
    })
    void aProxyWithoutAnAddressIsNotBypassed(String value, String words) {
        environment(value, "");

        assertThat(failure(HOST + ":" + named(HOST).port()).detail())
                .contains(words)
                .doesNotContain("cret");
    }

    @ParameterizedTest
    @CsvSource({"a.test\u010d\u010aX", "a.test\u00a0b", "a.test#b", "a.test?b", "a%20b"})
    void anOddHostThatAMemberClaimsNeverReachesTheProxy(String host) throws IOException {
        try (ConnectProxy proxy = new ConnectProxy("", 0)) {
            use(proxy);

            assertThat(failure(host + ":7051").detail()).contains("cannot be named to the proxy");
            assertThat(proxy.requests()).isEmpty();
        }
    }
}
