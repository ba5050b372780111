package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.LoggingEvent;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QueuedAppenderTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final CountDownLatch readerResumes = new CountDownLatch(1);
    private final AtomicInteger dropped = new AtomicInteger();
    private final ByteArrayOutputStream read = new ByteArrayOutputStream() {
        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // it must wait without the monitor
        public void write(byte[] bytes, int offset, int length) {
            Uninterruptibles.awaitUninterruptibly(readerResumes);
            super.write(bytes, offset, length);
        }
    };
    private final QueuedAppender appender = new QueuedAppender(
            new LogLine(), new PrintStream(read, false, StandardCharsets.UTF_8), 1000, dropped::incrementAndGet);

    QueuedAppenderTest() {
        appender.start();
    }

    private void log(Level level, String message) {
        LoggingEvent event = new LoggingEvent();
        event.setLevel(level);
        event.setLoggerName("test");
        event.setMessage(message);
        appender.doAppend(event);
    }

    private List<String> messages() {
        readerResumes.countDown();
        assertThat(appender.flush(LONG)).isTrue();
        return read.toString(StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split(" - ", 2)[1])
                .toList();
    }

    @Test
    void aStalledReaderLosesLinesButNoErrorAndLearnsHowMany() {
        IntStream.range(0, 100).forEach(number -> log(Level.INFO, "line " + number));
        log(Level.ERROR, "crash");

        List<String> messages = messages();

        int kept = 100 - dropped.get();
        assertThat(kept).isBetween(10, 50);
        assertThat(messages.subList(0, kept))
                .isEqualTo(IntStream.range(0, kept)
                        .mapToObj(number -> "line " + number)
                        .toList());
        assertThat(messages.subList(kept, messages.size()))
                .containsExactly(
                        "Log lines were dropped, because their reader was too slow: count=" + dropped, "crash");
    }

    @Test
    void anExitDoesNotWaitForAStalledReader() {
        log(Level.INFO, "last words");

        assertThat(appender.flush(Duration.ofMillis(10))).isFalse();
        assertThat(messages()).containsExactly("last words");
    }
}
