package dev.grapevine.ledger.document;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;

/** Writes JSON as Go's library does: without white space, and with the characters escaped that are special in HTML. */
public final class JsonWriter implements Json.Visitor {
    /** Long texts are encoded in pieces of about this many characters, so that they are never held twice. */
    private static final int PIECE = 1 << 13;

    private final StringBuilder text = new StringBuilder();
    private final long maxBytes;
    private final JsonLibrary library;
    private ByteString pieces = ByteString.EMPTY;
    private boolean needsComma;

    private JsonWriter(long maxBytes, JsonLibrary library) {
        this.library = library;
        this.maxBytes = maxBytes;
    }

    public static String write(Json value) {
        return bytes(value, JsonLibrary.FIRST).toStringUtf8();
    }

    static ByteString bytes(Json value, JsonLibrary library) {
        return bytes(value, Long.MAX_VALUE, library).orElseThrow();
    }

    /** Returns empty, and stops early, if the text has more than so many bytes. */
    static Optional<ByteString> bytes(Json value, long maxBytes, JsonLibrary library) {
        JsonWriter writer = new JsonWriter(maxBytes, library);
        value.walk(writer);
        writer.endPiece();
        return writer.isFull() ? Optional.empty() : Optional.of(writer.pieces);
    }

    /** A string as it stands between its quotes. */
    public static String escape(String string, JsonLibrary library) {
        JsonWriter writer = new JsonWriter(Long.MAX_VALUE, library);
        writer.append(string);
        writer.endPiece();
        return writer.pieces.toStringUtf8();
    }

    @Override
    public void scalar(Json value) {
        separate(true);
        if (value instanceof Json.Text string) {
            text.append('"');
            append(string.value());
            text.append('"');
        } else if (value instanceof Json.Whole whole) {
            BigInteger number = whole.value();
            text.append(number.bitLength() < Long.SIZE ? Long.toString(number.longValue()) : number.toString());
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

    @Override
    public boolean isFull() {
        return pieces.size() > maxBytes;
    }

    private void endPiece() {
        pieces = pieces.concat(ByteString.copyFromUtf8(text.toString()));
        text.setLength(0);
    }

    private void separate(boolean commaAfterwards) {
        if (text.length() >= PIECE) {
            endPiece();
        }
        if (needsComma) {
            text.append(',');
        }
        needsComma = commaAfterwards;
    }

    private void append(String string) {
        int start = 0;
        while (string.length() - start > PIECE) {
            int end = string.offsetByCodePoints(start, PIECE / 2);
            appendEscaped(string.substring(start, end));
            endPiece();
            start = end;
        }
        appendEscaped(string.substring(start));
    }

    private void appendEscaped(String string) {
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

    private boolean needsEscape(char character) {
        return switch (character) {
            case '"', '\\', '<', '>', '&' -> true;
            case 0x2028, 0x2029 -> library != JsonLibrary.SECOND;
            default -> character < ' ';
        };
    }
}
