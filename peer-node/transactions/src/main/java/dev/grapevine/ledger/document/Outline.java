package dev.grapevine.ledger.document;

import dev.grapevine.ledger.document.JsonReader.MalformedException;

/**
 * Notes where the parts of a JSON value are, without decoding any of them. The outline takes at most four bytes for each byte
 * of the text, and nesting needs no recursion.
 *
 * <p>A <i>reference</i> to a scalar is its position in the text. A reference to an array or object is negative, and counts from the end of the cells
 * to its header. The header is followed by the references to the elements, or to the names and values in turn. While a container is open, its cells
 * are on a stack at the start of the same array.
 */
final class Outline extends JsonScanner {
    private static final int OBJECT = 1;
    private static final int SORTED = 2;

    /** Above its flags, a header has the number of cells that follow it, or on the stack the place of the enclosing container's header. */
    private static final int FLAG_BITS = 2;

    /** Enough for most documents, which then need no second look at the text. */
    private static final int FIRST_CELLS = 64;

    private int[] cells = new int[FIRST_CELLS];
    private int stacked;
    private int finished;
    private int innermost;

    /** Outlines the first value of a text. */
    Outline(byte[] text, int maxDepth, JsonLibrary library) throws MalformedException {
        super(text, library);
        scan(maxDepth);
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

    @Override
    protected void open(int start, boolean isObject) {
        push((innermost << FLAG_BITS) | (isObject ? OBJECT : 0));
        innermost = stacked - 1;
    }

    @Override
    protected void name(int start, int end) {
        push(start);
    }

    @Override
    protected void scalar(int start, int end) {
        push(start);
    }

    /** Moves the innermost container from the stack to the finished ones, and leaves a reference to it. */
    @Override
    protected void close(int end) {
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
}
