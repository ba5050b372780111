package dev.grapevine.cli.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import dev.grapevine.node.operations.LogSpec;
import dev.grapevine.proto.Meters;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Logging levels in Fabric's notation: {@code info}, or {@code info:dev.grapevine.comm=debug:dev.grapevine.state=warn}. Takes over what gRPC
 * has to say, too, which else goes to stderr with a page of stack for each call that a stranger has made up.
 */
public final class LogbackLevels implements LogSpec {
    private static final Map<String, Level> LEVELS = Map.of(
            "payload", Level.TRACE,
            "debug", Level.DEBUG,
            "info", Level.INFO,
            "warn", Level.WARN,
            "error", Level.ERROR,
            "dpanic", Level.ERROR,
            "panic", Level.ERROR,
            "fatal", Level.ERROR);
    private static final Map<String, String> ALIASES =
            Map.of("", "info", "notice", "info", "warning", "warn", "critical", "error");

    private final LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    private String current =
            context.getLogger(Logger.ROOT_LOGGER_NAME).getLevel().toString().toLowerCase(Locale.ROOT);

    private volatile Level lowest = context.getLogger(Logger.ROOT_LOGGER_NAME).getLevel();

    /** Sends the platform's own log, which gRPC uses, the way of all others. */
    public LogbackLevels() {
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
    }

    /** Counts the log entries of this process from now on. */
    void reportTo(Meters meters) {
        LogMetrics metrics = new LogMetrics(meters, () -> lowest);
        metrics.start();
        context.addTurboFilter(metrics);
    }

    /** Returns the spec as a Go peer normalises it: the loggers in order, then the default level. */
    @Override
    public synchronized String current() {
        return current;
    }

    @Override
    public synchronized void activate(String spec) {
        String root = "info";
        Map<String, String> loggers = new TreeMap<>();
        for (String segment : spec.split(":", -1)) {
            int equals = segment.indexOf('=');
            String level = level(segment.substring(equals + 1), spec, segment);
            if (equals < 0) {
                root = level;
            } else if (equals == 0) {
                throw invalid(spec, "no logger specified in segment '" + segment + "'");
            } else {
                for (String logger : segment.substring(0, equals).split(",", -1)) {
                    loggers.put(logger.trim(), level);
                }
            }
        }
        for (Logger logger : context.getLoggerList()) {
            logger.setLevel(logger.getName().equals(Logger.ROOT_LOGGER_NAME) ? LEVELS.get(root) : null);
        }
        context.getLogger("io.grpc").setLevel(Level.WARN);
        context.getLogger("io.grpc.netty.shaded.io.grpc").setLevel(Level.ERROR);
        // At the debug level, the AWS SDK logs session tokens.
        context.getLogger("software.amazon.awssdk").setLevel(Level.WARN);
        LogSetup.quietNetty(context);
        loggers.forEach((logger, level) -> context.getLogger(logger).setLevel(LEVELS.get(level)));
        lowest = Stream.concat(Stream.of(root), loggers.values().stream())
                .map(LEVELS::get)
                .min(Comparator.comparingInt(Level::toInt))
                .orElseThrow();
        current = loggers.entrySet().stream()
                        .map(logger -> logger.getKey() + "=" + logger.getValue() + ":")
                        .sorted()
                        .collect(Collectors.joining())
                + root;
    }

    /** Returns the name under which Fabric reports a level. */
    private static String level(String text, String spec, String segment) {
        String name = text.trim().toLowerCase(Locale.ROOT);
        String level = ALIASES.getOrDefault(name, name);
        if (!LEVELS.containsKey(level)) {
            throw invalid(spec, "bad segment '" + segment + "'; the levels are debug, info, warn and error");
        }
        return level;
    }

    private static IllegalArgumentException invalid(String spec, String cause) {
        return new IllegalArgumentException("invalid logging specification '" + spec + "': " + cause);
    }
}
