package dev.grapevine.ledger.form;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Reads a JSON object exactly as strictly as Go's library reads one into a map: on a peer with CouchDB, what is an object for it
 * decides over validation codes. Nesting needs no stack.
 */
public final class JsonObject {
    /** Levels that Go reads, the object itself included. */
    private static final int MAX_DEPTH = 10_000;

    /** Numbers of fewer characters, without an exponent, fit a double. */
    private static final int SURELY_FINITE = 300;

    private static final ByteString NULL = ByteString.copyFromUtf8("null");

    private final ByteString text;
    private int position;

    private JsonObject(ByteString text) {
        this.text = text;
    }

    /**
     * The members of an object, their values in the form in which they stand there; of equal names the last one counts.
     *
     * @return empty if the text is no JSON or no object; {@code null} counts as an object without members
     */
    public static Optional<Map<String, ByteString>> read(ByteString text) {
        Map<String, ByteString> members = new LinkedHashMap<>();
        return visit(text, members::put) ? Optional.of(members) : Optional.empty();
    }

    /** The first name of an object's members that passes a test. Unlike {@link #read}, this needs no memory for the other members. */
    public static Optional<String> findName(ByteString text, Predicate<String> test) {
        List<String> found = new ArrayList<>(1);
        boolean isObject = visit(text, (name, value) -> {
            if (found.isEmpty() && test.test(name)) {
                found.add(name);
            }
        });
        return isObject ? found.stream().findFirst() : Optional.empty();
    }

    /** Returns whether the text was an object, which is known only after its last member. */
    private static boolean visit(ByteString text, BiConsumer<String, ByteString> members) {
        try {
            return new JsonObject(text).readAll(members);
        } catch (NoJsonException e) {
            return false;
        }
    }

    /** Ends the reading where the text stops being JSON. */
    private static final class NoJsonException extends Exception {
        private static final long serialVersionUID = 1L;

        NoJsonException() {
            super(null, null, false, false);
        }
    }

    private boolean readAll(BiConsumer<String, ByteString> members) throws NoJsonException {
        skipSpace();
        int start = position;
        boolean object = peek() == '{';
        if (object) {
            position++;
            readMembers(members);
        } else {
            skipValue();
        }
        boolean isNull = text.substring(start, position).equals(NULL);
        skipSpace();
        if (position != text.size()) {
            throw new NoJsonException();
        }
        return object || isNull;
    }

    private void readMembers(BiConsumer<String, ByteString> members) throws NoJsonException {
        skipSpace();
        if (peek() == '}') {
            position++;
            return;
        }
        int separator;
        do {
            String name = name();
            int start = position;
            skipValue();
            members.accept(name, text.substring(start, position));
            skipSpace();
            separator = next();
        } while (separator == ',');
        demand(separator == '}');
    }

    /** Reads a member's name and the colon, and goes to where the value begins. */
    private String name() throws NoJsonException {
        skipSpace();
        int start = position;
        skipString();
        String name = unquote(text.substring(start, position));
        skipSpace();
        demand(next() == ':');
        skipSpace();
        return name;
    }

    /** Passes a value, whatever is nested in it. */
    private void skipValue() throws NoJsonException {
        Deque<Integer> open = new ArrayDeque<>();
        do {
            skipSpace();
            int first = peek();
            if (first == '{' || first == '[') {
                position++;
                open.push(first + 2);
                demand(open.size() < MAX_DEPTH);
                skipSpace();
                if (peek() != first + 2) {
                    skipNameIn(first + 2);
                    continue;
                }
            } else {
                skipScalar(first);
            }
            closeFinished(open);
        } while (!open.isEmpty());
    }

    /** After a value: closes what ends here, and passes the comma before the next value. */
    private void closeFinished(Deque<Integer> open) throws NoJsonException {
        while (!open.isEmpty()) {
            skipSpace();
            int next = next();
            if (next == ',') {
                skipNameIn(open.element());
                return;
            }
            demand(next == open.pop());
        }
    }

    private void skipNameIn(int end) throws NoJsonException {
        if (end == '}') {
            skipSpace();
            skipString();
            skipSpace();
            demand(next() == ':');
        }
    }

    private void skipScalar(int first) throws NoJsonException {
        switch (first) {
            case '"' -> skipString();
            case 't' -> skipWord("true");
            case 'f' -> skipWord("false");
            case 'n' -> skipWord("null");
            default -> skipNumber();
        }
    }

    private void skipWord(String word) throws NoJsonException {
        for (int index = 0; index < word.length(); index++) {
            demand(next() == word.charAt(index));
        }
    }

    private void skipString() throws NoJsonException {
        demand(next() == '"');
        for (int next = next(); next != '"'; next = next()) {
            demand(next >= ' ');
            if (next == '\\') {
                int escaped = next();
                demand("\"\\/bfnrtu".indexOf(escaped) >= 0);
                for (int digit = 0; escaped == 'u' && digit < 4; digit++) {
                    demand(Character.digit(next(), 16) >= 0);
                }
            }
        }
    }

    private void skipNumber() throws NoJsonException {
        int start = position;
        if (peek() == '-') {
            position++;
        }
        if (peek() == '0') {
            position++;
        } else {
            skipDigits();
        }
        if (peek() == '.') {
            position++;
            skipDigits();
        }
        boolean exponent = peek() == 'e' || peek() == 'E';
        if (exponent) {
            position++;
            if (peek() == '+' || peek() == '-') {
                position++;
            }
            skipDigits();
        }
        boolean finite = (!exponent && position - start < SURELY_FINITE)
                || Double.isFinite(
                        Double.parseDouble(text.substring(start, position).toStringUtf8()));
        demand(finite);
    }

    private void skipDigits() throws NoJsonException {
        demand(isDigit(peek()));
        while (isDigit(peek())) {
            position++;
        }
    }

    private static boolean isDigit(int character) {
        return character >= '0' && character <= '9';
    }

    private void skipSpace() {
        while (position < text.size() && " \t\r\n".indexOf(text.byteAt(position)) >= 0) {
            position++;
        }
    }

    /** The next byte, unsigned; -1 at the end. */
    private int peek() {
        return position < text.size() ? text.byteAt(position) & 0xff : -1;
    }

    private int next() throws NoJsonException {
        demand(position < text.size());
        return text.byteAt(position++) & 0xff;
    }

    private static void demand(boolean condition) throws NoJsonException {
        if (!condition) {
            throw new NoJsonException();
        }
    }

    /** The text that a well-formed string stands for. */
    public static String unquote(ByteString string) {
        String inner = string.substring(1, string.size() - 1).toStringUtf8();
        if (inner.indexOf('\\') < 0) {
            return inner;
        }
        StringBuilder plain = new StringBuilder(inner.length());
        for (int index = 0; index < inner.length(); index++) {
            char next = inner.charAt(index);
            if (next != '\\') {
                plain.append(next);
            } else if (inner.charAt(++index) == 'u') {
                plain.append((char) Integer.parseInt(inner.substring(index + 1, index + 5), 16));
                index += 4;
            } else {
                int escape = "bfnrt".indexOf(inner.charAt(index));
                plain.append(escape < 0 ? inner.charAt(index) : "\b\f\n\r\t".charAt(escape));
            }
        }
        return plain.toString();
    }
}
