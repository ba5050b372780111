package dev.grapevine.ledger.document;

import java.util.Locale;

/** Writes JSON as Go's library does: without white space, and with the characters escaped that are special in HTML. */
public final class JsonWriter implements Json.Visitor {
    private final StringBuilder text = new StringBuilder();
    private boolean needsComma;

    private JsonWriter() {}

    public static String write(Json value) {
        JsonWriter writer = new JsonWriter();
        value.walk(writer);
        return writer.text.toString();
    }

    /** A string as it stands between its quotes. */
    public static String escape(String string) {
        JsonWriter writer = new JsonWriter();
        writer.append(string);
        return writer.text.toString();
    }

    @Override
    public void scalar(Json value) {
        separate(true);
        if (value instanceof Json.Text string) {
            text.append('"');
            append(string.value());
            text.append('"');
        } else if (value instanceof Json.Whole whole) {
            text.append(whole.value());
        } else if (value instanceof Json.Real real) {
            text.append(Numbers.text(real.value()));
        } else {
            text.append(((Json.Literal) value).name().toLowerCase(Locale.ROOT));
        }
    }

    @Override
    public boolean open(Json container) {
        separate(false);
        text.append(container instanceof Json.Array ? '[' : '{');
        return true;
    }

    @Override
    public void name(String name) {
        separate(false);
        text.append('"');
        append(name);
        text.append("\":");
    }

    @Override
    public void close(Json container) {
        text.append(container instanceof Json.Array ? ']' : '}');
        needsComma = true;
    }

    private void separate(boolean commaAfterwards) {
        if (needsComma) {
            text.append(',');
        }
        needsComma = commaAfterwards;
    }

    private void append(String string) {
        int plain = 0;
        for (int index = 0; index < string.length(); index++) {
            char next = string.charAt(index);
            if (needsEscape(next)) {
                text.append(string, plain, index).append('\\');
                int letter = "\"\\\b\f\n\r\t".indexOf(next);
                if (letter >= 0) {
                    text.append("\"\\bfnrt".charAt(letter));
                } else {
                    text.append('u').append(Integer.toHexString(0x10000 | next), 1, 5);
                }
                plain = index + 1;
            }
        }
        text.append(plain == 0 ? string : string.substring(plain));
    }

    private static boolean needsEscape(char character) {
        return switch (character) {
            case '"', '\\', '<', '>', '&', 0x2028, 0x2029 -> true;
            default -> character < ' ';
        };
    }
}
