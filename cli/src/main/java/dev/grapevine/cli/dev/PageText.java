package dev.grapevine.cli.dev;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Printable;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Shows names and values on the web page. Control characters are escaped here, and the page inserts everything as text. */
final class PageText {
    private static final int VALUE_BYTES = 4 << 10;

    private PageText() {}

    static String name(String text) {
        return ClientText.of(ByteString.copyFromUtf8(text));
    }

    static String value(ByteString value) {
        ByteString shown = value.substring(0, Math.min(value.size(), VALUE_BYTES));
        return (value.isValidUtf8() ? Printable.lines(shown.toStringUtf8()) : "0x" + Hex.of(shown))
                + (value.size() > VALUE_BYTES ? "… (" + value.size() + " bytes)" : "");
    }

    static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
