package dev.grapevine.ledger.document;

import dev.grapevine.ledger.document.JsonReader.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks the syntax of JSON exactly as Go's library does, and reports the positions of its parts. On a peer with CouchDB, that decides validation
 * codes. Nesting needs no recursion, and one bit for each level.
 */
public abstract class JsonScanner {
    /** Levels that Go reads, the outermost included. */
    protected static final int MAX_DEPTH = 10_000;

    /** Numbers of fewer characters, without an exponent, fit a double. */
    private static final int SURELY_FINITE = 300;

    final byte[] text;

    /** The levels whose open container is an array. */
    private final BitSet arrays = new BitSet();

    /** Null with the first library, which accepts repeated names and any bytes in a string. */
    private final @Nullable OpenNames names;

    private int depth;
    private int position;
    private boolean overflow;

    protected JsonScanner(byte[] text, JsonLibrary library) {
        this.text = text;
        this.names = library == JsonLibrary.SECOND ? new OpenNames(text) : null;
    }

    protected abstract void open(int start, boolean isObject);

    protected abstract void close(int end);

    /** The range includes the quotes. */
    protected abstract void name(int start, int end);

    protected abstract void scalar(int start, int end);

    /** Returns the number of containers around the part that is being reported. */
    protected final int depth() {
        return depth;
    }

    /** Scans the first value of the text. */
    protected final void scan(int maxDepth) throws MalformedException {
        while (true) {
            boolean empty = begin();
            if (depth > maxDepth) {
                throw new MalformedException("it is nested more than " + maxDepth + " levels deep");
            }
            while (depth > 0 && take(arrays.get(depth) ? ']' : '}')) {
                if (names != null && !arrays.get(depth) && !names.close()) {
                    throw new MalformedException("it repeats a name at byte " + firstRepeatedName());
                }
                depth--;
                close(position);
                empty = false;
            }
            if (depth == 0) {
                return;
            }
            require(empty || take(','));
            if (!arrays.get(depth)) {
                skipName();
            }
        }
    }

    /** Refuses anything but white space behind the value. */
    public final void requireEnd() throws MalformedException {
        skipSpace();
        require(position == text.length);
    }

    /** Whether a number is beyond the range of a double. */
    public final boolean hasOverflow() {
        return overflow;
    }

    /** The position of the first name that its object had already, after a scan has failed. */
    final int firstRepeatedName() {
        return names == null ? OpenNames.NO_REPEAT : names.firstRepeat();
    }

    /** Reads a scalar, or opens a container and returns true. */
    private boolean begin() throws MalformedException {
        skipSpace();
        int start = position;
        int first = next();
        switch (first) {
            case '{', '[' -> {
                open(start, first == '{');
                if (names != null && first == '{') {
                    names.open();
                }
                depth++;
                arrays.set(depth, first == '[');
                return true;
            }
            case '"' -> skipString();
            case 't' -> skipKeyword("true");
            case 'f' -> skipKeyword("false");
            case 'n' -> skipKeyword("null");
            default -> skipNumber(--position);
        }
        scalar(start, position);
        return false;
    }

    private void skipName() throws MalformedException {
        require(take('"'));
        int start = position - 1;
        skipString();
        if (names != null) {
            names.add(start);
        }
        name(start, position);
        require(take(':'));
    }

    private void skipKeyword(String word) throws MalformedException {
        for (int index = 1; index < word.length(); index++) {
            require(next() == word.charAt(index));
        }
    }

    private void skipNumber(int start) throws MalformedException {
        skip('-');
        if (!skip('0')) {
            skipDigits();
        }
        if (skip('.')) {
            skipDigits();
        }
        boolean exponent = skip('e') || skip('E');
        if (exponent) {
            boolean unused = skip('+') || skip('-');
            skipDigits();
        }
        if (exponent || position - start >= SURELY_FINITE) {
            String literal = new String(text, start, position - start, StandardCharsets.ISO_8859_1);
            overflow |= Double.isInfinite(Double.parseDouble(literal));
        }
    }

    private void skipDigits() throws MalformedException {
        int start = position;
        while (position < text.length && text[position] >= '0' && text[position] <= '9') {
            position++;
        }
        require(position > start);
    }

    /** Passes a string from behind its opening quote. */
    private void skipString() throws MalformedException {
        int quote = position - 1;
        for (boolean isAscii = true; ; isAscii = false) {
            position = StringLiteral.endOfAscii(text, position);
            int next = next();
            if (next == '"') {
                if (!isAscii && names != null && !new StringLiteral(text, quote).isUnicode()) {
                    throw new MalformedException("its string at byte " + quote + " is not valid Unicode");
                }
                return;
            }
            require(next >= ' ');
            if (next == '\\') {
                int letter = next();
                require(letter == 'u' || StringLiteral.ESCAPE_LETTERS.indexOf(letter) >= 0);
                for (int digit = 0; letter == 'u' && digit < 4; digit++) {
                    require(Character.digit(next(), 16) >= 0);
                }
            }
        }
    }

    private void skipSpace() {
        while (position < text.length && isSpace(text[position])) {
            position++;
        }
    }

    protected static boolean isSpace(byte character) {
        return character <= ' ' && (character == ' ' || character == '\n' || character == '\t' || character == '\r');
    }

    /** Consumes a character if it is the next one after white space. */
    private boolean take(char expected) {
        if (skip(expected)) {
            return true;
        }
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
}
