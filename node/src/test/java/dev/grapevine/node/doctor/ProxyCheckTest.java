package dev.grapevine.node.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.comm.grpc.host.ProxyRule;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProxyCheckTest {
    private static List<Finding> judge(String proxy) {
        return ProxyCheck.judge(
                new ProxyRule(Map.of("HTTPS_PROXY", proxy, "NO_PROXY", ".org1.test")),
                List.of("peer1.org1.test:7051", "far.test:7051", "localhost:7051"));
    }

    @Test
    void saysNothingWithoutAProxy() {
        assertThat(judge("")).isEmpty();
    }

    @Test
    void namesTheProxyAndThePeersBehindIt() {
        assertThat(judge("http://ann:secret@proxy.test:3128")).singleElement().satisfies(finding -> {
            assertThat(finding.isWrong()).isFalse();
            assertThat(finding.what()).contains("the proxy proxy.test:3128").endsWith("is used for far.test:7051");
            assertThat(finding.text()).doesNotContain("secret");
        });
    }

    @Test
    void findsAnUnusableValueWithoutShowingIt() {
        assertThat(judge("http://ann:secret^@proxy.test:3128")).singleElement().satisfies(finding -> {
            assertThat(finding.isWrong()).isTrue();
            assertThat(finding.text()).contains("HTTPS_PROXY").doesNotContain("secret");
        });
    }
}
