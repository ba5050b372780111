package dev.grapevine.ledger.simulator;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.ParentBudget;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.document.Document;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The turns in which one moment is read for a client. Within a turn, a large value is loaded only once the {@link ReadMemory} has room for it.
 * The room is returned when the turn ends, so a reader drops such a value or charges it to an account before that. Nothing is limited outside a
 * turn. One thread at a time.
 */
public final class ReadTurns {
    /** The threads are few enough for each to hold a value of this size. */
    public static final int SMALL_VALUE = 64 << 10;

    /** A value is held as a row, an entry and a text, with an outline of four times its size or its decoded strings, and then as a result. */
    private static final long COPIES = 10;

    /** Null between two turns. */
    private @Nullable BooleanSupplier abandoned;

    private ReadMemory.@Nullable Grant grant;

    /** Whether the grant is for the next turn. */
    private boolean waits;

    /**
     * Runs one turn.
     *
     * @param isAbandoned whether nobody waits for the result any more
     * @throws RetryLaterException if the work needs memory that others hold; cursors keep their positions
     * @throws ReadRefusedException if a value is too large for the heap or for the memory that is left, or the work is abandoned
     */
    public <T> T run(BooleanSupplier isAbandoned, Supplier<T> work) {
        abandoned = isAbandoned;
        waits = false;
        try {
            return work.get();
        } finally {
            abandoned = null;
            if (!waits) {
                release();
            }
        }
    }

    /** Must be called before a row of this size is loaded; throws as {@link #run} describes. */
    public void admit(int size) {
        if (abandoned == null || size <= SMALL_VALUE) {
            return;
        }
        requireShare("a value or block", size, 8);
        ReadMemory.Grant room = grant;
        if (room == null || !ReadMemory.OF_HEAP.covers(room, COPIES * size)) {
            release();
            room = ReadMemory.OF_HEAP.request(COPIES * size);
            grant = room;
        }
        if (!room.ready.isDone()) {
            waits = true;
            throw new RetryLaterException("other reads hold the memory for large values", room.ready);
        }
        if (!room.ready.getNow(false)) {
            release();
            throw new ReadRefusedException(
                    "the calls in progress exhaust this peer's memory quota for clients, and a value of " + size
                            + " bytes cannot be read; try again, or give the peer a larger heap");
        }
    }

    /** Must be called before a value is parsed. */
    public void admitDocument(ByteString value) {
        if (abandoned != null && value.size() > SMALL_VALUE && Document.beginsAsObject(value)) {
            requireShare("a JSON document", value.size(), 16);
        }
    }

    private static void requireShare(String what, int size, int share) {
        long limit = ParentBudget.ofProcess().heap() / share;
        if (size > limit) {
            throw new ReadRefusedException(what + " of " + size + " bytes is too large to read: the limit is 1/" + share
                    + " of this peer's heap, or " + limit + " bytes; give the peer a larger heap");
        }
    }

    /** Ends the turn with a {@link ReadRefusedException} if its work is abandoned. */
    public void requireWanted() {
        if (abandoned != null && abandoned.getAsBoolean()) {
            throw new ReadRefusedException("the query is stopped, because its caller no longer waits for it");
        }
    }

    /** Returns the memory that has been requested for a turn that will not come. */
    public void release() {
        if (grant != null) {
            ReadMemory.OF_HEAP.release(grant);
            grant = null;
        }
    }
}
