package dev.grapevine.proto;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.VirtualTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RateLimitTest {
    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node node = time.newNode();

    private static PkiId peer(String name) {
        return new PkiId(ByteString.copyFromUtf8(name));
    }

    @Test
    void allowsABurstThenTheRateForEachPeerByItself() {
        RateLimit limit = new RateLimit(node, 1, 3, 10);

        assertThat(List.of(limit.allows(peer("a")), limit.allows(peer("a")), limit.allows(peer("a"))))
                .containsOnly(true);
        assertThat(limit.allows(peer("a"))).isFalse();
        assertThat(limit.allows(peer("b"))).isTrue();

        time.runFor(Duration.ofSeconds(1));
        assertThat(limit.allows(peer("a"))).isTrue();
        assertThat(limit.allows(peer("a"))).isFalse();
    }

    @Test
    void grantsAsMuchOfALargerDemandAsThereAreTokens() {
        RateLimit limit = new RateLimit(node, 2, 5, 10);

        assertThat(limit.take(peer("a"), 3)).isEqualTo(3);
        assertThat(limit.take(peer("a"), 3)).isEqualTo(2);
        time.runFor(Duration.ofSeconds(2));
        assertThat(limit.take(peer("a"), 9)).isEqualTo(4);
    }

    @Test
    void forgetsWhoAskedLeastRecently() {
        RateLimit limit = new RateLimit(node, 1, 1, 10);
        assertThat(limit.allows(peer("first"))).isTrue();

        for (int number = 0; number < 10; number++) {
            limit.allows(peer("peer" + number));
        }

        assertThat(limit.allows(peer("first"))).isTrue();
    }
}
