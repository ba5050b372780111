package dev.grapevine.cli.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.Layout;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.OnErrorConsoleStatusListener;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Sets up the log of the command. The log goes to stderr, so that stdout holds nothing but results. A file in XML would do the same and take a
 * tenth of the time of a short command.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {
    private static final String DIRECT = "direct";
    private static final String QUEUE = "queue";
    private static final long QUEUE_BYTES = 2 << 20;
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(2);

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        // Otherwise Logback loads date formatters to report faults of its own, which takes a hundredth of a second.
        context.getStatusManager().add(new OnErrorConsoleStatusListener());
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setLayout(layout());
        encoder.start();
        ConsoleAppender<ILoggingEvent> stderr = new ConsoleAppender<>();
        stderr.setName(DIRECT);
        stderr.setContext(context);
        stderr.setTarget("System.err");
        stderr.setEncoder(encoder);
        stderr.start();
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.toLevel(System.getenv("GRAPEVINE_LOG_LEVEL"), Level.WARN));
        root.addAppender(stderr);
        quietNetty(context);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static Layout<ILoggingEvent> layout() {
        Layout<ILoggingEvent> line =
                "json".equals(System.getenv("FABRIC_LOGGING_FORMAT")) ? new JsonLogLine() : new LogLine();
        line.start();
        return line;
    }

    /** Sends all further lines through a queue. A node does this, whereas a short command keeps its lines in order with its output. */
    static void useQueue(Runnable onDrop) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        QueuedAppender queued = new QueuedAppender(layout(), System.err, QUEUE_BYTES, onDrop);
        queued.setName(QUEUE);
        queued.setContext(context);
        queued.start();
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(queued);
        root.detachAppender(DIRECT);
    }

    private static Optional<QueuedAppender> queue() {
        return LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root
                        && root.getAppender(QUEUE) instanceof QueuedAppender queued
                ? Optional.of(queued)
                : Optional.empty();
    }

    /** Prints a line on stderr at any log level. In a running peer, it does not wait for the reader. */
    public static void print(String line) {
        queue().ifPresentOrElse(queued -> queued.print(line), () -> System.err.println(line));
    }

    /** Waits for the queued lines before the process exits, but not for a reader that has stalled. */
    public static void flush() {
        queue().ifPresent(queued -> {
            boolean unused = queued.flush(FLUSH_TIMEOUT);
        });
    }

    /** Netty warns on machines without a hardware address, such as some containers, although a random ID serves it as well. */
    static void quietNetty(LoggerContext context) {
        context.getLogger("io.grpc.netty.shaded.io.netty.util.internal.MacAddressUtil")
                .setLevel(Level.ERROR);
    }
}
