package dev.grapevine.ledger.document;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON as Go's library does: of equal names the last one counts, and a lone surrogate or a byte that is not UTF-8 becomes U+FFFD. Nesting
 * needs no stack.
 */
public final class JsonReader {
    /** What is being read. */
    public enum Kind {
        /** A value of the state. Its numbers are rounded to doubles, and it may be as deep as Go allows. */
        VALUE(10_000),
        /** A query. Its integers stay exact. */
        QUERY(100),
        /** An index definition. Its members keep their order, because CouchDB derives names from the hash of the definition. */
        DEFINITION(100);

        private final int maxDepth;

        Kind(int maxDepth) {
            this.maxDepth = maxDepth;
        }
    }

    /** The text is not JSON, or it exceeds a limit. */
    public static final class MalformedException extends Exception {
        private static final long serialVersionUID = 1;

        private MalformedException(String message) {
            super(message, null, false, false);
        }
    }

    /** An integer of at most this many characters is exact as a double. */
    private static final int SHORT_INTEGER = 15;

    /** Parsing an exact integer takes quadratic time. */
    private static final int LONGEST_INTEGER = 1_000;

    private static final char REPLACEMENT = '\uFFFD';

    private final byte[] text;
    private final Kind kind;
    private int position;
    private boolean overflow;

    public JsonReader(ByteString text, Kind kind) {
        this.text = text.toByteArray();
        this.kind = kind;
    }

    /** Whether a number was beyond the range of a double. Such a number is read as null. */
    public boolean hasOverflow() {
        return overflow;
    }

    /** Reads a text that holds one value and nothing else. */
    public Json whole() throws MalformedException {
        Json value = first();
        skipSpace();
        require(position == text.length);
        return value;
    }

    /** Reads the first value and ignores what follows it. The caller may change the maps and lists of the result. */
    public Json first() throws MalformedException {
        Deque<Json> open = new ArrayDeque<>();
        Json root = begin();
        Json value = root;
        while (true) {
            boolean empty = value instanceof Json.Array || value instanceof Json.Members;
            if (empty) {
                open.push(value);
                if (open.size() > kind.maxDepth) {
                    throw new MalformedException("it is nested more than " + kind.maxDepth + " levels deep");
                }
            }
            while (!open.isEmpty() && take(open.element() instanceof Json.Array ? ']' : '}')) {
                open.pop();
                empty = false;
            }
            if (open.isEmpty()) {
                return root;
            }
            require(empty || take(','));
            value = addTo(open.element());
        }
    }

    private Json addTo(Json container) throws MalformedException {
        if (container instanceof Json.Members members) {
            require(take('"'));
            String name = string();
            require(take(':'));
            Json value = begin();
            members.byName().put(name, value);
            return value;
        }
        Json value = begin();
        ((Json.Array) container).elements().add(value);
        return value;
    }

    /** Reads a scalar, or the opening bracket of a container that is still empty. */
    private Json begin() throws MalformedException {
        skipSpace();
        return switch (next()) {
            case '{' ->
                new Json.Members(
                        kind == Kind.DEFINITION ? new LinkedHashMap<>() : new TreeMap<>(Json::compareCodePoints));
            case '[' -> new Json.Array(new ArrayList<>());
            case '"' -> new Json.Text(string());
            case 't' -> keyword("true", Json.Literal.TRUE);
            case 'f' -> keyword("false", Json.Literal.FALSE);
            case 'n' -> keyword("null", Json.Literal.NULL);
            default -> number(--position);
        };
    }

    private Json keyword(String word, Json value) throws MalformedException {
        for (int index = 1; index < word.length(); index++) {
            require(next() == word.charAt(index));
        }
        return value;
    }

    private Json number(int start) throws MalformedException {
        skip('-');
        if (!skip('0')) {
            digits();
        }
        int endOfInteger = position;
        if (skip('.')) {
            digits();
        }
        if (skip('e') || skip('E')) {
            boolean unused = skip('+') || skip('-');
            digits();
        }
        String literal = new String(text, start, position - start, StandardCharsets.ISO_8859_1);
        if (position == endOfInteger && literal.length() <= SHORT_INTEGER) {
            return new Json.Whole(Long.parseLong(literal));
        }
        if (position == endOfInteger && kind != Kind.VALUE && literal.length() <= LONGEST_INTEGER) {
            return new Json.Whole(new BigInteger(literal));
        }
        double value = Double.parseDouble(literal);
        if (Double.isInfinite(value)) {
            overflow = true;
            return Json.Literal.NULL;
        }
        return kind == Kind.VALUE ? Numbers.stored(value) : new Json.Real(value);
    }

    private void digits() throws MalformedException {
        int start = position;
        while (position < text.length && text[position] >= '0' && text[position] <= '9') {
            position++;
        }
        require(position > start);
    }

    /** Reads a string from behind its opening quote. */
    private String string() throws MalformedException {
        int start = position;
        int end = start;
        while (end < text.length && text[end] >= ' ' && text[end] != '"' && text[end] != '\\') {
            end++;
        }
        position = end;
        String ascii = new String(text, start, end - start, StandardCharsets.ISO_8859_1);
        if (skip('"')) {
            return ascii;
        }
        StringBuilder string = new StringBuilder(ascii);
        for (int next = next(); next != '"'; next = next()) {
            require(next >= ' ');
            string.appendCodePoint(next == '\\' ? escape() : next < 0x80 ? next : multibyte(next));
        }
        return string.toString();
    }

    private int escape() throws MalformedException {
        int letter = next();
        if (letter != 'u') {
            int index = "\"\\/bfnrt".indexOf(letter);
            require(index >= 0);
            return "\"\\/\b\f\n\r\t".charAt(index);
        }
        char unit = codeUnit();
        int behind = position;
        if (Character.isHighSurrogate(unit) && skip('\\') && skip('u')) {
            char low = codeUnit();
            if (Character.isLowSurrogate(low)) {
                return Character.toCodePoint(unit, low);
            }
        }
        position = behind;
        return Character.isSurrogate(unit) ? REPLACEMENT : unit;
    }

    private char codeUnit() throws MalformedException {
        int unit = 0;
        for (int count = 0; count < 4; count++) {
            int digit = Character.digit(next(), 16);
            require(digit >= 0);
            unit = unit << 4 | digit;
        }
        return (char) unit;
    }

    /** Decodes the UTF-8 sequence that begins with this byte. If the sequence is invalid, only that byte is consumed. */
    private int multibyte(int lead) {
        int following = lead >= 0xf0 ? 3 : lead >= 0xe0 ? 2 : 1;
        if (lead < 0xc2 || lead > 0xf4 || position + following > text.length) {
            return REPLACEMENT;
        }
        int point = lead & (0x3f >> following);
        for (int index = position; index < position + following; index++) {
            if ((text[index] & 0xc0) != 0x80) {
                return REPLACEMENT;
            }
            point = point << 6 | (text[index] & 0x3f);
        }
        boolean overlong = point < (following == 3 ? 0x10000 : following == 2 ? 0x800 : 0x80);
        if (overlong || point > Character.MAX_CODE_POINT || (point >= 0xd800 && point <= 0xdfff)) {
            return REPLACEMENT;
        }
        position += following;
        return point;
    }

    private void skipSpace() {
        while (position < text.length && isSpace(text[position])) {
            position++;
        }
    }

    static boolean isSpace(byte character) {
        return character == ' ' || character == '\n' || character == '\t' || character == '\r';
    }

    /** Consumes a character if it is the next one after white space. */
    private boolean take(char expected) {
        skipSpace();
        return skip(expected);
    }

    private boolean skip(char expected) {
        boolean found = position < text.length && text[position] == expected;
        if (found) {
            position++;
        }
        return found;
    }

    private int next() throws MalformedException {
        if (position == text.length) {
            throw new MalformedException("it ends too early");
        }
        return text[position++] & 0xff;
    }

    private void require(boolean condition) throws MalformedException {
        if (!condition) {
            throw new MalformedException("it has a syntax error near byte " + position);
        }
    }

    /** The members of a value of the state; null if the value is no JSON object. */
    Json.@Nullable Members object() {
        try {
            return whole() instanceof Json.Members members ? members : null;
        } catch (MalformedException e) {
            return null;
        }
    }
}
