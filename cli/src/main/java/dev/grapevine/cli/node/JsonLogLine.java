package dev.grapevine.cli.node;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import dev.grapevine.node.operations.JsonObject;
import java.math.BigDecimal;
import java.util.Locale;

/** Formats a log event as one line of JSON, with the field names that a Go peer uses for {@code FABRIC_LOGGING_FORMAT=json}. */
final class JsonLogLine extends LayoutBase<ILoggingEvent> {
    @Override
    public String doLayout(ILoggingEvent event) {
        IThrowableProxy thrown = event.getThrowableProxy();
        JsonObject line = json -> {
            json.writeStringField("level", event.getLevel().toString().toLowerCase(Locale.ROOT));
            json.writeNumberField("ts", BigDecimal.valueOf(event.getTimeStamp(), 3));
            json.writeStringField("name", event.getLoggerName());
            json.writeStringField("msg", LogLine.message(event));
            if (thrown != null) {
                json.writeStringField("stacktrace", ThrowableProxyUtil.asString(thrown));
            }
        };
        return line.text() + "\n";
    }
}
