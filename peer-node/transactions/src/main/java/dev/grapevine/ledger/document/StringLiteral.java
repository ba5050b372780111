package dev.grapevine.ledger.document;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;

/**
 * Reads a JSON string whose syntax has been checked, once from its start. As in Go's library, a lone surrogate and each byte that is not UTF-8 become
 * U+FFFD.
 */
public final class StringLiteral {
    static final String ESCAPE_LETTERS = "\"\\/bfnrt";

    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    private static final char REPLACEMENT = '\uFFFD';
    private static final int END = -1;

    private final byte[] text;
    private int position;
    private boolean hasReplaced;

    /** @param quote the position of the opening quote */
    StringLiteral(byte[] text, int quote) {
        this.text = text;
        this.position = quote + 1;
    }

    /** Returns the text of a literal, which includes its quotes. */
    public static String decode(ByteString literal) {
        return new StringLiteral(literal.toByteArray(), 0).decode();
    }

    /** The position of the next byte that is not an ASCII character that stands for itself in a string. */
    static int endOfAscii(byte[] text, int from) {
        for (int index = from; index < text.length; index++) {
            byte next = text[index];
            if (next < ' ' || next == '"' || next == '\\') {
                return index;
            }
        }
        return text.length;
    }

    /** The position of the closing quote, once the string has been read. */
    int end() {
        return position;
    }

    String decode() {
        int start = position;
        position = endOfAscii(text, start);
        String ascii = new String(text, start, position - start, StandardCharsets.ISO_8859_1);
        if (text[position] == '"') {
            return ascii;
        }
        StringBuilder string = new StringBuilder(mostCharacters(start)).append(ascii);
        for (int next = next(); next != END; next = next()) {
            string.appendCodePoint(next);
        }
        return string.toString();
    }

    /** Enough room for a string from its start. A builder that grows would take twice as much. */
    private int mostCharacters(int start) {
        int end = position;
        while (text[end] != '"') {
            end += text[end] == '\\' ? 2 : 1;
        }
        return end - start;
    }

    /** Compares by code points. */
    int compareTo(StringLiteral other) {
        while (true) {
            int own = next();
            int order = own - other.next();
            if (order != 0 || own == END) {
                return order;
            }
        }
    }

    /** Compares by code points. */
    int compareTo(String other) {
        for (int index = 0; index < other.length(); ) {
            int point = other.codePointAt(index);
            int order = next() - point;
            if (order != 0) {
                return order;
            }
            index += Character.charCount(point);
        }
        return next() == END ? 0 : 1;
    }

    /** Whether nothing in the string has to be replaced. */
    boolean isUnicode() {
        while (!hasReplaced) {
            if (next() == END) {
                return true;
            }
        }
        return false;
    }

    /** A hash of the code points. */
    int hash() {
        int hash = 0;
        for (int next = next(); next != END; next = next()) {
            hash = 31 * hash + next;
        }
        return hash;
    }

    private char replacement() {
        hasReplaced = true;
        return REPLACEMENT;
    }

    private int next() {
        int next = text[position];
        if (next == '"') {
            return END;
        }
        position++;
        return next == '\\' ? escape() : next >= 0 ? next : multibyte(next & 0xff);
    }

    private int escape() {
        int letter = text[position++];
        if (letter != 'u') {
            return ESCAPED.charAt(ESCAPE_LETTERS.indexOf(letter));
        }
        char unit = codeUnit(position);
        position += 4;
        if (Character.isHighSurrogate(unit) && text[position] == '\\' && text[position + 1] == 'u') {
            char low = codeUnit(position + 2);
            if (Character.isLowSurrogate(low)) {
                position += 6;
                return Character.toCodePoint(unit, low);
            }
        }
        return Character.isSurrogate(unit) ? replacement() : unit;
    }

    private char codeUnit(int start) {
        int unit = 0;
        for (int index = start; index < start + 4; index++) {
            unit = unit << 4 | Character.digit(text[index], 16);
        }
        return (char) unit;
    }

    /** Decodes the UTF-8 sequence that begins with this byte. If the sequence is invalid, only that byte is consumed. */
    private int multibyte(int lead) {
        int following = lead >= 0xf0 ? 3 : lead >= 0xe0 ? 2 : 1;
        if (lead < 0xc2 || lead > 0xf4) {
            return replacement();
        }
        int point = lead & (0x3f >> following);
        // The closing quote is no continuation byte, so this ends within the text.
        for (int index = position; index < position + following; index++) {
            if ((text[index] & 0xc0) != 0x80) {
                return replacement();
            }
            point = point << 6 | (text[index] & 0x3f);
        }
        boolean overlong = point < (following == 3 ? 0x10000 : following == 2 ? 0x800 : 0x80);
        if (overlong || point > Character.MAX_CODE_POINT || (point >= 0xd800 && point <= 0xdfff)) {
            return replacement();
        }
        position += following;
        return point;
    }
}
