package dev.grapevine.comm.grpc.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.Endpoint;
import io.grpc.HttpConnectProxiedSocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The results in the tables are those of grpc-go 1.81 with Go 1.26. */
class ProxyRuleTest {
    private static final String TARGET = "peer0.org1.test:7051";

    private static Endpoint endpoint(String text) {
        return Endpoint.parse(text).value();
    }

    private static String way(ProxyRule rule, String target) {
        return rule.proxyFor(endpoint(target))
                .map(url -> url.address().map(Endpoint::toString).orElse("fails"))
                .orElse("direct");
    }

    private static String way(Map<String, String> environment) {
        return way(new ProxyRule(environment), TARGET);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                  | direct
            http://proxy.test:3128              | proxy.test:3128
            http://proxy.test:3128/             | proxy.test:3128
            'HTTP://proxy.test:3128/a?b#c'      | proxy.test:3128
            proxy.test:3128                     | proxy.test:3128
            10.0.0.1:3128                       | 10.0.0.1:3128
            [fd00::1]:3128                      | [fd00::1]:3128
            http://[fd00::1]:3128               | [fd00::1]:3128
            http://my_proxy:3128                | my_proxy:3128
            http://proxy.test                   | proxy.test:443
            proxy.test                          | proxy.test:443
            https://proxy.test:3128             | proxy.test:3128
            socks5://proxy.test:1080            | proxy.test:1080
            :3128                               | localhost:3128
            ann:secret@proxy.test:3128          | proxy.test:3128
            http://ann:se@cret@proxy.test:3128  | proxy.test:3128
            http://                             | fails
            //proxy.test:3128                   | fails
            http://proxy.test:                  | fails
            http://proxy.test:99999             | fails
            http://proxy.test:x                 | fails
            proxy.test:x                        | fails
            'http://proxy.test:3128 '           | fails
            http://ann:se^cret@proxy.test:3128  | fails
            http://ann:se/cret@proxy.test:3128  | fails
            ann:se%cret@proxy.test:3128         | fails
            http://ann:se%cret@proxy.test:3128  | direct
            ' http://proxy.test:3128'           | direct
            10.0.0.1:x                          | direct
            'http://proxy.test:3128\t'          | direct
            """)
    void readsTheProxyAsGoDoes(String value, String way) {
        ProxyRule rule = new ProxyRule(Map.of("HTTPS_PROXY", value));

        assertThat(way(rule, TARGET)).isEqualTo(way);
        assertThat(rule.description().isPresent()).isEqualTo(way.contains(":"));
        assertThat(rule.fault().isPresent()).isEqualTo(!way.contains(":") && !value.isEmpty());
        assertThat(rule.description() + " " + rule.fault()).doesNotContain("cret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                     | localhost:7051          | true
            ''                     | 127.9.9.9:7051          | true
            ''                     | [::1]:7051              | true
            ''                     | [::ffff:127.0.0.1]:7051 | true
            ''                     | LOCALHOST:7051          | false
            ''                     | peer0.localhost:7051    | false
            ''                     | 127.1:7051              | false
            ''                     | 0.0.0.0:7051            | false
            *                      | peer0:7051              | true
            'a.test, * ,'          | 10.0.0.1:7051           | true
            *:7051                 | peer0:7051              | false
            org1.test              | org1.test:7051          | true
            ORG1.test              | Peer0.Org1.test:7051    | true
            org1.test              | myorg1.test:7051        | false
            org1.test              | peer0.org1.test.:7051   | false
            .org1.test             | org1.test:7051          | false
            .org1.test             | peer0.org1.test:7051    | true
            *.org1.test            | org1.test:7051          | false
            *.org1.test            | peer0.org1.test:7051    | true
            peer*                  | peer0:7051              | false
            'a.test , peer0'       | peer0:7051              | true
            a.test peer0           | peer0:7051              | false
            org1.test:7051         | peer0.org1.test:7051    | true
            org1.test:7050         | peer0.org1.test:7051    | false
            org1.test:             | peer0.org1.test:7051    | true
            :7051                  | peer0.:7051             | false
            http://peer0           | peer0:7051              | false
            10.0.0.1               | 10.0.0.1:7051           | true
            10.0.0.1               | [::ffff:10.0.0.1]:7051  | true
            10.0.0.1               | a.10.0.0.1:7051         | false
            10.0.0.1:7050          | 10.0.0.1:7051           | false
            .0.0.1                 | 10.0.0.1:7051           | false
            fd00:0::1              | [fd00::1]:7051          | true
            [fd00::1]:7051         | [fd00::1]:7051          | true
            [fd00::1]              | [fd00::1]:7051          | false
            10.1.2.3/15            | 10.0.9.9:7051           | true
            10.1.2.3/16            | 10.0.9.9:7051           | false
            10.0.0.1/33            | 10.0.0.1:7051           | false
            10.0.0.0/8:7051        | 10.0.0.1:7051           | false
            0.0.0.0/0              | 10.0.0.1:7051           | true
            0.0.0.0/0              | peer0:7051              | false
            0.0.0.0/0              | [fd00::1]:7051          | false
            ::/0                   | 10.0.0.1:7051           | false
            fd00::/8               | [fd00::1]:7051          | true
            ::ffff:10.0.0.0/104    | 10.0.0.1:7051           | true
            ::ffff:10.0.0.0/64     | 10.0.0.1:7051           | false
            """)
    void exemptsWhatGoExempts(String noProxy, String target, boolean isDirect) {
        ProxyRule rule = new ProxyRule(Map.of("HTTPS_PROXY", "proxy.test:3128", "NO_PROXY", noProxy));

        assertThat(way(rule, target)).isEqualTo(isDirect ? "direct" : "proxy.test:3128");
    }

    @Test
    void prefersAVariableInUpperCaseUnlessItIsEmpty() {
        assertThat(way(Map.of("HTTPS_PROXY", "upper:1", "https_proxy", "lower:1")))
                .isEqualTo("upper:1");
        assertThat(way(Map.of("HTTPS_PROXY", "", "https_proxy", "lower:1"))).isEqualTo("lower:1");
        assertThat(way(Map.of("https_proxy", "lower:1", "NO_PROXY", "a.test", "no_proxy", "*")))
                .isEqualTo("lower:1");
        assertThat(way(Map.of("https_proxy", "lower:1", "NO_PROXY", "", "no_proxy", "*")))
                .isEqualTo("direct");
    }

    @Test
    void readsNoOtherVariable() {
        assertThat(way(Map.of("HTTP_PROXY", "a:1", "ALL_PROXY", "a:1", "grpc_proxy", "a:1", "GRPC_PROXY_EXP", "a:1")))
                .isEqualTo("direct");
    }

    @ParameterizedTest
    @CsvSource({"ann:secret@, ann, secret", "ann@, ann, ''", "a%40n:s+%2F:%C3%A4@x@, a@n, s+/:\u00e4@x", "'',,"})
    void decodesTheCredentials(String given, String user, String password) {
        HttpConnectProxiedSocketAddress tunnel = ProxyUrl.parse("http://" + given + "proxy.test:3128")
                .orElseThrow()
                .tunnel(new InetSocketAddress(InetAddress.getLoopbackAddress(), 3128), endpoint(TARGET));

        assertThat(tunnel.getUsername()).isEqualTo(user);
        assertThat(tunnel.getPassword()).isEqualTo(password);
    }

    /** Go would dial the host "ann" at port 4711. */
    @ParameterizedTest
    @CsvSource({"http://ann:4711/x@proxy.test:3128", "ann:4711#x@proxy.test:3128", "http://ann:4711?@proxy.test"})
    void neverTakesTheBeginningOfAPasswordForAPort(String value) {
        assertThat(way(Map.of("HTTPS_PROXY", value))).isEqualTo("fails");
    }

    @Test
    void exemptsAnOwnServerButNotItsNeighbours() {
        ProxyRule rule = new ProxyRule(Map.of("HTTPS_PROXY", "proxy.test:3128"));

        rule.exemptOwnServer(endpoint("10.0.0.1:7051"));

        assertThat(way(rule, "10.0.0.1:7051")).isEqualTo("direct");
        assertThat(way(rule, "10.0.0.1:8051")).isEqualTo("proxy.test:3128");
    }
}
