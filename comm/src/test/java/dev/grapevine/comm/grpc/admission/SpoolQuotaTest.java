package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpoolQuotaTest {
    private static final long LIMIT = 400;

    private final SpoolQuota quota = new SpoolQuota();
    private final List<Upload> evicted = new ArrayList<>();
    private long requests;

    private record Request(String host, long number, boolean isStalled) implements Upload {
        @Override
        public void refuse(Rejection why) {
            throw new AssertionError("the quota only names the evicted requests");
        }
    }

    private Upload send(String host, long bytes) {
        return send(host, bytes, false);
    }

    private Upload send(String host, long bytes, boolean stalls) {
        Upload request = new Request(host, ++requests, stalls);
        quota.enter(request);
        evicted.addAll(quota.charge(request, bytes, LIMIT));
        return request;
    }

    @Test
    void halfOfANearlyFullDiskStaysFree() {
        SpoolQuota empty = new SpoolQuota();

        assertThat(empty.limit(400, 100)).isEqualTo(50);
        assertThat(empty.limit(400, 1000)).isEqualTo(400);
    }

    @Test
    void oneHostCannotEvictTheRequestsOfOthersHoweverOldOrLargeTheyAre() {
        Upload older = send("a", 100);
        for (int number = 1; number <= 50; number++) {
            send("b", 60);
        }
        assertThat(quota.total()).isEqualTo(LIMIT);

        Upload newer = send("c", 100);

        assertThat(evicted).doesNotContain(older, newer);
    }

    @Test
    void stalledRequestsOfManyHostsAreEvictedForALargerOne() {
        List<Upload> stalled = Stream.of("bcdefghi".split(""))
                .map(host -> send(host, 50, true))
                .toList();

        send("a", 100);

        assertThat(evicted).isEqualTo(stalled.subList(0, 2));
        assertThat(quota.charge(stalled.get(0), 10, LIMIT)).isEmpty();
        assertThat(quota.total()).as("after late bytes of an evicted request").isEqualTo(LIMIT);
    }

    @ParameterizedTest
    @CsvSource({"a, a, a", "a, b, c"})
    void theNewestRequestIsEvictedAndNotTheOneThatIsNearestToItsEnd(String first, String second, String third) {
        Upload oldest = send(first, 300);
        send(second, 60);
        Upload newest = send(third, 40);

        assertThat(quota.charge(oldest, 10, LIMIT)).containsExactly(newest);
    }

    @Test
    void aRequestThatIsBeingServedStays() {
        quota.pin(send("a", 350, true));

        Upload later = send("b", 100);

        assertThat(evicted).containsExactly(later);
        assertThat(quota.pin(later)).isFalse();
    }
}
