package dev.grapevine.ledger.index;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.StateWrite;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The value of a row in a collection's primary index. It begins with the key's length, as in every index. While the stored value has the hash
 * that is in the state, a copy of the key's entry follows, so that a range needs no random lookup. Every write that changes the value or the hash
 * therefore writes this row again.
 */
final class PrimaryRow {
    /** An erasure rewrites all indexes of collections, so the copy leaves out a value that would make it larger than this. */
    private static final int MAX_COPIED_BYTES = 1024;

    private PrimaryRow() {}

    /** @param hashed the state's entry for the key's hash; null if there is none */
    static byte[] of(StateWrite.Value plain, @Nullable StateEntry hashed) {
        byte[] start = Ints.toByteArray(plain.key().size());
        if (hashed == null
                || hashed.metadata().size() > MAX_COPIED_BYTES
                || !hashed.value().equals(Sha256.of(plain.value()))) {
            return start;
        }
        boolean fits =
                plain.value().size() <= MAX_COPIED_BYTES - hashed.metadata().size();
        StateEntry copy = new StateEntry(fits ? plain.value() : ByteString.EMPTY, hashed.metadata(), hashed.version());
        return Bytes.concat(start, StateKeys.value(copy));
    }

    /** Returns the copy in a row of any index, or null if it has none. The copy's value is empty if it was too large. */
    static @Nullable StateEntry copyIn(byte[] row) {
        return row.length == Integer.BYTES ? null : StateKeys.entry(Arrays.copyOfRange(row, Integer.BYTES, row.length));
    }
}
