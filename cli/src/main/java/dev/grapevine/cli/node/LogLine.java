package dev.grapevine.cli.node;

import ch.qos.logback.classic.pattern.TargetLengthBasedClassNameAbbreviator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import dev.grapevine.base.Printable;
import dev.grapevine.crypto.ValidIdentity;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An event as it stands in the log. Text from other nodes is kept to one line, and so is each message of an exception above its stack trace.
 */
final class LogLine extends LayoutBase<ILoggingEvent> {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS").withZone(ZoneOffset.UTC);
    private static final int NAME_LENGTH = 20;

    private static final Pattern PKI_ID = Pattern.compile("\\b[0-9a-f]{8}\\b");
    /** Of the peers that this process knows, by how messages name them: the first digits of their PKI-IDs. */
    private static volatile Map<String, String> peers = Map.of();

    private final TargetLengthBasedClassNameAbbreviator names = new TargetLengthBasedClassNameAbbreviator(NAME_LENGTH);

    /** Has further lines tell the names of these peers, too. */
    static void show(List<ValidIdentity> known) {
        Map<String, String> before = peers;
        Map<String, String> named = new HashMap<>();
        known.forEach(peer -> named.put(
                peer.pkiId().toString(),
                Optional.ofNullable(before.get(peer.pkiId().toString())).orElseGet(() -> shortName(peer))));
        peers = named;
    }

    /** Host and organisation: {@code peer0.org1} of {@code peer0.org1.example.com}. */
    private static String shortName(ValidIdentity peer) {
        String[] parts = peer.commonName().split("\\.", 3);
        return parts.length < 2 ? parts[0] : parts[0] + "." + parts[1];
    }

    private static String named(String message) {
        Map<String, String> known = peers;
        return PKI_ID.matcher(message).replaceAll(found -> {
            String name = known.get(found.group());
            return Matcher.quoteReplacement(name == null ? found.group() : found.group() + " (" + name + ")");
        });
    }

    static String message(ILoggingEvent event) {
        return Printable.of(named(event.getFormattedMessage()));
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        IThrowableProxy thrown = event.getThrowableProxy();
        return "%s %-5s %s - %s%n%s"
                .formatted(
                        TIME.format(Instant.ofEpochMilli(event.getTimeStamp())),
                        event.getLevel(),
                        names.abbreviate(event.getLoggerName()),
                        message(event),
                        thrown == null ? "" : ThrowableProxyUtil.asString(new Shown(thrown)));
    }

    private record Shown(IThrowableProxy thrown) implements IThrowableProxy {
        @Override
        public @Nullable String getMessage() {
            return thrown.getMessage() == null ? null : Printable.of(thrown.getMessage());
        }

        @Override
        public String getClassName() {
            return thrown.getClassName();
        }

        @Override
        public StackTraceElementProxy[] getStackTraceElementProxyArray() {
            return thrown.getStackTraceElementProxyArray();
        }

        @Override
        public int getCommonFrames() {
            return thrown.getCommonFrames();
        }

        @Override
        public @Nullable IThrowableProxy getCause() {
            return thrown.getCause() == null ? null : new Shown(thrown.getCause());
        }

        @Override
        public IThrowableProxy[] getSuppressed() {
            return Stream.of(thrown.getSuppressed()).map(Shown::new).toArray(IThrowableProxy[]::new);
        }

        @Override
        public boolean isCyclic() {
            return thrown.isCyclic();
        }
    }
}
