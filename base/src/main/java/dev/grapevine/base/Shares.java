package dev.grapevine.base;

import java.util.HashMap;
import java.util.Map;

/**
 * Something bounded that many share: places of a table, memory. Each may have half of what the others leave, and no more: so none can take all,
 * and there is always room for one that has just come.
 *
 * @param <K> what names each of them: an organisation, a member
 */
public final class Shares<K> {
    /** One place of a table holds the identity or the alive message of an ordinary peer. */
    private static final int BYTES_OF_PLACE = 2048;

    private final long capacity;
    private final Map<K, Long> taken = new HashMap<>();
    private long all;

    /** @param capacity of which one alone may have half */
    public Shares(long capacity) {
        this.capacity = capacity;
    }

    /** Returns the places that an entry of so many bytes takes in a table, so that the table is bounded in bytes too. */
    public static int places(int bytes) {
        return 1 + (bytes - 1) / BYTES_OF_PLACE;
    }

    /** Returns how much of a capacity one holder may have, given the amount that all others hold. */
    public static long limit(long capacity, long others) {
        return Math.max(0, capacity - others) / 2;
    }

    /** Whether somebody may have more. */
    public boolean hasRoomFor(K one) {
        return hasRoomFor(one, 1);
    }

    /** Whether somebody may have so much more. */
    public boolean hasRoomFor(K one, long more) {
        long own = taken.getOrDefault(one, 0L);
        return own + more <= limit(capacity, all - own);
    }

    public void enter(K one) {
        enter(one, 1);
    }

    public void enter(K one, long more) {
        taken.merge(one, more, Long::sum);
        all += more;
    }

    /** To be called once for each {@link #enter}. */
    public void leave(K one) {
        leave(one, 1);
    }

    /** To be called with as much as was entered. */
    public void leave(K one, long less) {
        taken.computeIfPresent(one, (of, own) -> own > less ? own - less : null);
        all -= less;
    }
}
