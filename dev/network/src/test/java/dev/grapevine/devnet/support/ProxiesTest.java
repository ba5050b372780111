package dev.grapevine.devnet.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxiesTest {
    /** gRPC matches the end of a host, so an empty entry would exempt every host. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                  | ''             | localhost,127.0.0.1
            ''                  | a.test, b.test | localhost,127.0.0.1,a.test,b.test
            c.test              | a.test         | localhost,127.0.0.1,c.test
            localhost,127.0.0.1 | a.test         | localhost,127.0.0.1
            """)
    void theLocalHostsAreAddedOnceToTheListThatGrpcWouldUse(String ofGrpc, String general, String expected) {
        assertThat(Proxies.exemptHosts(Map.of("no_grpc_proxy", ofGrpc, "no_proxy", general)))
                .isEqualTo(expected);
    }
}
