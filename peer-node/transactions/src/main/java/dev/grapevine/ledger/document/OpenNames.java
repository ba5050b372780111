package dev.grapevine.ledger.document;

import java.util.Arrays;

/**
 * The names of the objects that a {@link JsonScanner} has open, for finding a name that occurs twice in one of them. Each name has two cells: its
 * position and its hash. Each object begins with one cell, which points to the names of the enclosing object.
 */
final class OpenNames {
    static final int NO_REPEAT = Integer.MAX_VALUE;

    /** An object with more names is sorted. */
    private static final int MOST_COMPARED_IN_PAIRS = 32;

    private final byte[] text;
    private int[] cells = new int[64];
    private int size;
    private int innermost;
    private int firstRepeat = NO_REPEAT;

    OpenNames(byte[] text) {
        this.text = text;
    }

    void open() {
        push(innermost);
        innermost = size;
    }

    void add(int quote) {
        push(quote);
        push(new StringLiteral(text, quote).hash());
    }

    /** Closes the innermost object, and returns whether all names so far have been unique. */
    boolean close() {
        int names = (size - innermost) / 2;
        int repeat;
        if (names > MOST_COMPARED_IN_PAIRS) {
            MemberSort sort = new MemberSort(text, cells, innermost);
            sort.sort(names);
            repeat = sort.firstRepeat();
        } else {
            repeat = repeatAmongFew();
        }
        firstRepeat = Math.min(firstRepeat, repeat);
        size = innermost - 1;
        innermost = cells[size];
        return firstRepeat == NO_REPEAT;
    }

    /** Closes all objects, and returns the position of the first name that its object had already. */
    int firstRepeat() {
        while (size > 0) {
            close();
        }
        return firstRepeat;
    }

    private int repeatAmongFew() {
        for (int later = innermost + 2; later < size; later += 2) {
            for (int earlier = innermost; earlier < later; earlier += 2) {
                if (cells[earlier + 1] == cells[later + 1]
                        && new StringLiteral(text, cells[earlier]).compareTo(new StringLiteral(text, cells[later]))
                                == 0) {
                    return cells[later];
                }
            }
        }
        return NO_REPEAT;
    }

    private void push(int cell) {
        if (size == cells.length) {
            cells = Arrays.copyOf(cells, size + size / 2);
        }
        cells[size++] = cell;
    }
}
