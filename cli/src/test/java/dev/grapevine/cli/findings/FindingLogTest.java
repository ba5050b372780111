package dev.grapevine.cli.findings;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.node.health.FindingPublisher;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class FindingLogTest {
    private final VirtualTime time = new VirtualTime(1);
    private final FindingPublisher publisher = new FindingPublisher(time.newNode(), Meters.NONE);
    private final Logger logger = (Logger) LoggerFactory.getLogger(FindingPublisher.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        logger.setLevel(Level.INFO);
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(log);
    }

    private void publish(String... reasons) {
        publisher.publish(Stream.of(reasons)
                .map(reason -> Problem.ISOLATED.of("subject", reason))
                .toList());
    }

    private long lines(String start) {
        return List.copyOf(log.list).stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> line.startsWith(start) && line.contains("subject"))
                .count();
    }

    @Test
    void theMetricSaysWhetherTheNodeIsReady() {
        PrometheusMeters meters = new PrometheusMeters();
        FindingPublisher measured = new FindingPublisher(time.newNode(), meters);

        measured.publish(List.of(Problem.STARTING.of("peer", "starts"), Problem.ISOLATED.of("peer", "is alone")));
        assertThat(meters.scrape()).contains("\nnode_ready 0");
        measured.publish(List.of(Problem.ISOLATED.of("peer", "is alone")));
        assertThat(meters.scrape()).contains("\nnode_ready 1");
        measured.close();
        assertThat(meters.scrape()).contains("\nnode_ready 0");
    }

    @Test
    void aFindingIsLoggedForEachCauseAndOnceADay() {
        publish("lacks peer1 at height 5");
        publish("lacks peer1 at height 6");
        assertThat(lines("Finding raised")).isOne();

        publish("lacks peer2 at height 6");
        time.runFor(Duration.ofDays(1));
        publish("lacks peer2 at height 6");
        publish();
        publish();

        assertThat(lines("Finding raised")).isEqualTo(3);
        assertThat(lines("Finding cleared")).isOne();
    }

    @Test
    void aFindingThatKeepsReturningNeitherFloodsNorSilencesTheLog() {
        for (int round = 0; round < 100; round++) {
            publish("fails");
            publish();
        }
        publish("fails otherwise");
        assertThat(lines("Finding")).isEqualTo(20);

        time.runFor(Duration.ofMinutes(5));
        publish("fails otherwise");

        assertThat(lines("Finding raised")).isEqualTo(11);
    }
}
