package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A request is named by the letter of its host and a number. */
class SpoolQuotaTest {
    private final SpoolQuota<String> quota = new SpoolQuota<>();
    private final List<String> evicted = new ArrayList<>();

    private List<String> send(String request, long bytes) {
        quota.enter(request, request.substring(0, 1), limit -> evicted.add(request));
        quota.charge(request, bytes, 400);
        return evicted;
    }

    @Test
    void oneHostCannotEvictAnOlderAndLargerRequestOfAnother() {
        send("a1", 100);
        for (int number = 1; number <= 50; number++) {
            assertThat(send("b" + number, 60)).doesNotContain("a1");
        }
        assertThat(quota.total()).isEqualTo(400);
    }

    @Test
    void stalledRequestsOfManyHostsAreEvictedForALargerOne() {
        "bcdefghi".chars().forEach(host -> send(Character.toString(host) + 1, 50));

        assertThat(send("a1", 100)).containsExactly("b1", "c1");
        quota.charge("b1", 10, 400);
        assertThat(quota.total()).as("after late bytes of an evicted request").isEqualTo(400);
    }

    @Test
    void aRequestThatIsBeingServedStays() {
        send("a1", 350);
        quota.pin("a1");

        assertThat(send("b1", 100)).containsExactly("b1");
        assertThat(quota.pin("b1")).isFalse();
    }
}
