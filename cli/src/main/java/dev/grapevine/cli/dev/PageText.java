package dev.grapevine.cli.dev;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.console.Json;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.proto.Hex;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

/** Shows names and values on the web page. The page inserts everything as text, and escapes the control characters of exact values itself. */
final class PageText {
    private static final int VALUE_BYTES = 4 << 10;
    private static final Pattern WORD = Pattern.compile("\\P{Cc}{3}");

    private PageText() {}

    static String name(String text) {
        return ClientText.of(ByteString.copyFromUtf8(text));
    }

    static String value(ByteString value) {
        ByteString shown = value.substring(0, Math.min(value.size(), VALUE_BYTES));
        return (value.isValidUtf8() ? Printable.lines(shown.toStringUtf8()) : "0x" + Hex.of(shown))
                + (value.size() > VALUE_BYTES ? "… (" + value.size() + " bytes)" : "");
    }

    /** Returns all of a value, unescaped: a string if it is text, and otherwise an object with the member {@code hex}. */
    static JsonNode exact(ByteString value) {
        return isText(value)
                ? TextNode.valueOf(value.toStringUtf8())
                : Json.object().put("hex", Hex.of(value));
    }

    /** A small binary number is valid UTF-8 too. It has a zero byte, and unlike a composite key it has no word. */
    private static boolean isText(ByteString value) {
        String text = value.toStringUtf8();
        return value.isValidUtf8()
                && (!text.contains("\0") || WORD.matcher(text).find());
    }

    /** Returns what the page shows in the place of an {@link #exact} value. */
    static JsonNode absent(String reason) {
        return Json.object().put("absent", reason);
    }

    static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
