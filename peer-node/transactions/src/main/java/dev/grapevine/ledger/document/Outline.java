package dev.grapevine.ledger.document;

import dev.grapevine.ledger.document.JsonReader.MalformedException;
import java.nio.charset.StandardCharsets;

/**
 * Checks the syntax of a JSON value and notes where its parts are, without decoding any of them. The outline takes at most four bytes for each byte
 * of the text, and nesting needs no recursion.
 *
 * <p>A <i>reference</i> to a scalar is its position in the text. A reference to an array or object is negative, and counts from the end of the cells
 * to its header. The header is followed by the references to the elements, or to the names and values in turn. While a container is open, its cells
 * are on a stack at the start of the same array.
 */
final class Outline {
    private static final int OBJECT = 1;
    private static final int SORTED = 2;

    /** Above its flags, a header has the number of cells that follow it, or on the stack the place of the enclosing container's header. */
    private static final int FLAG_BITS = 2;

    /** Enough for most documents, which then need no second look at the text. */
    private static final int FIRST_CELLS = 64;

    /** Numbers of fewer characters, without an exponent, fit a double. */
    private static final int SURELY_FINITE = 300;

    private final byte[] text;
    private int[] cells = new int[FIRST_CELLS];
    private int stacked;
    private int finished;
    private int innermost;
    private int position;
    private boolean overflow;

    /** Outlines the first value of a text. */
    Outline(byte[] text, int maxDepth) throws MalformedException {
        this.text = text;
        int depth = 0;
        while (true) {
            boolean empty = begin();
            if (empty && ++depth > maxDepth) {
                throw new MalformedException("it is nested more than " + maxDepth + " levels deep");
            }
            for (; depth > 0 && take(isInObject() ? '}' : ']'); depth--) {
                close();
                empty = false;
            }
            if (depth == 0) {
                return;
            }
            require(empty || take(','));
            if (isInObject()) {
                name();
            }
        }
    }

    /** Refuses anything but white space behind the value. */
    void requireEnd() throws MalformedException {
        skipSpace();
        require(position == text.length);
    }

    /** Whether a number is beyond the range of a double. */
    boolean hasOverflow() {
        return overflow;
    }

    int root() {
        return cells[0];
    }

    boolean isObject(int container) {
        return (cells[cells.length + container] & OBJECT) != 0;
    }

    /** The number of references in a container, which is two for each member of an object. */
    int size(int container) {
        return cells[cells.length + container] >>> FLAG_BITS;
    }

    int get(int container, int index) {
        return cells[cells.length + container + 1 + index];
    }

    /** Sorts the members of an object by name, and drops all but the last of equal names. */
    void sort(int object) {
        int header = cells.length + object;
        if ((cells[header] & SORTED) == 0) {
            int members = new MemberSort(text, cells, header + 1).sort(size(object) / 2);
            cells[header] = ((2 * members) << FLAG_BITS) | OBJECT | SORTED;
        }
    }

    private boolean isInObject() {
        return (cells[innermost] & OBJECT) != 0;
    }

    /** Reads a scalar, or opens a container and returns true. */
    private boolean begin() throws MalformedException {
        skipSpace();
        int start = position;
        int first = next();
        switch (first) {
            case '{', '[' -> {
                push((innermost << FLAG_BITS) | (first == '{' ? OBJECT : 0));
                innermost = stacked - 1;
                return true;
            }
            case '"' -> skipString();
            case 't' -> skipKeyword("true");
            case 'f' -> skipKeyword("false");
            case 'n' -> skipKeyword("null");
            default -> skipNumber(--position);
        }
        push(start);
        return false;
    }

    private void name() throws MalformedException {
        require(take('"'));
        int start = position - 1;
        skipString();
        require(take(':'));
        push(start);
    }

    /** Moves the innermost container from the stack to the finished ones, and leaves a reference to it. */
    private void close() {
        int header = cells[innermost];
        int length = stacked - innermost;
        cells[innermost] = ((length - 1) << FLAG_BITS) | (header & OBJECT);
        finished += length;
        System.arraycopy(cells, innermost, cells, cells.length - finished, length);
        stacked = innermost;
        innermost = header >>> FLAG_BITS;
        push(-finished);
    }

    private void push(int cell) {
        if (stacked + finished == cells.length) {
            int[] enough = new int[mostCells()];
            System.arraycopy(cells, 0, enough, 0, stacked);
            System.arraycopy(cells, stacked, enough, enough.length - finished, finished);
            cells = enough;
        }
        cells[stacked++] = cell;
    }

    /** A comma or a colon stands for one cell, and an opening bracket for a header and a first element. */
    private int mostCells() {
        long most = 1;
        for (byte next : text) {
            most += next == ',' || next == ':' ? 1 : next == '[' || next == '{' ? 2 : 0;
        }
        return (int) Math.min(most, text.length);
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
        while (true) {
            position = StringLiteral.endOfAscii(text, position);
            int next = next();
            if (next == '"') {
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

    static boolean isSpace(byte character) {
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
