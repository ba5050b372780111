package dev.grapevine.cli.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import dev.grapevine.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Every way to read a ledger gives what a healthy, complete peer would give at some height, or an error. {@code -Dseeds=200} runs more seeds,
 * and {@code -Dseeds.from=17} others.
 */
@Tag("system")
@Tag("full")
class ReadGuaranteeTest {
    /** A seed spends much of its time waiting for timeouts, so several run at once. */
    private static final int CONCURRENT_SEEDS = 3;

    @TempDir
    Path directory;

    private final ExecutorService runs = Executors.newFixedThreadPool(CONCURRENT_SEEDS);

    private final Logger log = (Logger) LoggerFactory.getLogger("dev.grapevine");
    private final List<String> internalErrors = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getLevel().equals(Level.ERROR) && event.getThrowableProxy() != null) {
                internalErrors.add(
                        event.getFormattedMessage() + ": " + ThrowableProxyUtil.asString(event.getThrowableProxy()));
            }
        }
    };

    @BeforeEach
    void watchLog() {
        appender.start();
        log.addAppender(appender);
    }

    @AfterEach
    void stop() {
        log.detachAppender(appender);
        runs.shutdownNow();
    }

    @TestFactory
    Stream<DynamicTest> everyReadIsRightOrRefused() throws IOException {
        Testbed testbed = new Testbed(directory.resolve("crypto"));
        long first = Long.getLong("seeds.from", 1);
        List<DynamicTest> tests = LongStream.range(first, first + Long.getLong("seeds", Trouble.SEEDS_FOR_ALL))
                .mapToObj(seed -> begin(testbed, seed))
                .toList();
        return Stream.concat(
                        tests.stream(),
                        Stream.of(DynamicTest.dynamicTest("no peer logs an internal error", this::checkLog)))
                .onClose(testbed::close);
    }

    private void checkLog() {
        assertThat(internalErrors).isEmpty();
    }

    private DynamicTest begin(Testbed testbed, long seed) {
        Future<List<String>> result = runs.submit(() -> {
            Path files = Files.createDirectory(directory.resolve("seed" + seed));
            List<String> violations = Run.violations(testbed, files, seed);
            PrivateFiles.deleteTree(files);
            return violations;
        });
        String name = "seed " + seed + " " + Trouble.of(seed);
        return DynamicTest.dynamicTest(name, () -> {
            List<String> violations = result.get();
            if (!violations.isEmpty()) {
                fail("%s violates the guarantee:%n%s", name, String.join("\n", violations));
            }
        });
    }
}
