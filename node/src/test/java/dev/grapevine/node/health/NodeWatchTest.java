package dev.grapevine.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.health.HealthFinding;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeWatchTest {
    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node loop = time.newNode();
    private final NodeWatch watch = new NodeWatch(loop, Meters.NONE);

    private static HealthFinding only(List<HealthFinding> failures) {
        assertThat(failures).hasSize(1);
        assertThat(failures.get(0).remedy())
                .as("a sentence that says what to do")
                .matches("[A-Z/].*\\.");
        return failures.get(0);
    }

    @Test
    void namesTheCertificateThatEndsWhileTheNodeRuns() {
        Instant end = loop.wallTime().plus(Duration.ofMinutes(3));
        watch.add(WatchedCertificate.of(new OwnCertificate("enrollment", end.plus(Duration.ofDays(30)))));
        watch.add(WatchedCertificate.of(new OwnCertificate("server-tls", end)));
        loop.execute(watch::start);
        time.runFor(Duration.ofMinutes(2));
        assertThat(only(watch.findings(Optional.empty())).text()).isEqualTo("server-tls certificate expires at " + end);

        time.runFor(Duration.ofMinutes(2));

        HealthFinding failure = only(watch.findings(Optional.empty()));
        assertThat(failure.component()).isEqualTo("server-tls certificate");
        assertThat(failure.reason()).startsWith("expired at " + end);
    }

    @Test
    void tellsForAnHourOfABrokenInvariant() {
        Instant now = loop.wallTime();
        BrokenInvariants invariants = new BrokenInvariants(Clock.fixed(now, ZoneOffset.UTC), Meters.NONE);
        invariants.accept(new IllegalStateException("a hole in the buffer"));

        time.runFor(Duration.ofMinutes(59));
        assertThat(only(watch.findings(invariants.last())).reason())
                .isEqualTo(
                        "had an internal error at " + now + ": java.lang.IllegalStateException: a hole in the buffer");

        time.runFor(Duration.ofMinutes(2));
        assertThat(watch.findings(invariants.last())).isEmpty();
    }
}
