package dev.grapevine.ledger.document;

/**
 * Sorts the members of an object within its {@link Outline}. This is a heapsort, because the library's sorts would need an object for each member.
 * A member has two cells, of which the first is the position of its name.
 */
final class MemberSort {
    private final byte[] text;
    private final int[] cells;
    private final int first;
    private int firstRepeat = OpenNames.NO_REPEAT;

    MemberSort(byte[] text, int[] cells, int first) {
        this.text = text;
        this.cells = cells;
        this.first = first;
    }

    /** Returns how many members are left. Of equal names, the one that is last in the text stays. */
    int sort(int members) {
        int ascending = 1;
        while (ascending < members && compareNames(ascending - 1, ascending) < 0) {
            ascending++;
        }
        if (ascending >= members) {
            return members;
        }
        for (int parent = members / 2 - 1; parent >= 0; parent--) {
            sink(parent, members);
        }
        for (int end = members - 1; end > 0; end--) {
            swap(0, end);
            sink(0, end);
        }
        int kept = 0;
        for (int member = 0; member < members; member++) {
            if (member == members - 1 || compareNames(member, member + 1) != 0) {
                swap(kept++, member);
            } else {
                firstRepeat = Math.min(firstRepeat, name(member + 1));
            }
        }
        return kept;
    }

    /** The position of the first name in the text that the sort has found to repeat an earlier one. */
    int firstRepeat() {
        return firstRepeat;
    }

    private void sink(int top, int end) {
        int parent = top;
        for (int child = 2 * parent + 1; child < end; child = 2 * parent + 1) {
            int greater = child + 1 < end && precedes(child, child + 1) ? child + 1 : child;
            if (!precedes(parent, greater)) {
                return;
            }
            swap(parent, greater);
            parent = greater;
        }
    }

    private boolean precedes(int one, int other) {
        int order = compareNames(one, other);
        return order == 0 ? name(one) < name(other) : order < 0;
    }

    private int compareNames(int one, int other) {
        return new StringLiteral(text, name(one)).compareTo(new StringLiteral(text, name(other)));
    }

    private int name(int member) {
        return cells[first + 2 * member];
    }

    private void swap(int one, int other) {
        for (int cell = first; cell < first + 2; cell++) {
            int moved = cells[cell + 2 * one];
            cells[cell + 2 * one] = cells[cell + 2 * other];
            cells[cell + 2 * other] = moved;
        }
    }
}
