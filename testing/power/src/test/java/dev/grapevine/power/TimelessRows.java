package dev.grapevine.power;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.rocks.Table;
import java.util.Optional;
import java.util.stream.Stream;

/** Removes the readings of the clock from a ledger's rows. They are all about private data, and differ between any two peers. */
final class TimelessRows {
    /** These notes schedule the erasures, and count the missing write sets of each minute. */
    private static final String[] SCHEDULES = {"erasure/", "missing-minute/"};

    private static final ByteString MISSING_TOTALS = ByteString.copyFromUtf8("missing-total/");

    private TimelessRows() {}

    /** Returns a row's value without its time, or nothing if the whole row depends on the time. */
    static Optional<ByteString> valueOf(Table table, ByteString key, ByteString value) {
        if (table == Table.NOTES
                && Stream.of(SCHEDULES).map(ByteString::copyFromUtf8).anyMatch(key::startsWith)) {
            return Optional.empty();
        }
        if (table == Table.PRIVATE_MISSING) {
            return Optional.of(withoutNumberAt(0, value));
        }
        boolean isNoteOfPush = table == Table.TRANSIENT && key.byteAt(0) == 0;
        boolean isTotal = table == Table.NOTES && key.startsWith(MISSING_TOTALS);
        return Optional.of(isNoteOfPush || isTotal ? withoutNumberAt(Long.BYTES, value) : value);
    }

    private static ByteString withoutNumberAt(int offset, ByteString value) {
        return value.substring(0, offset).concat(value.substring(offset + Long.BYTES));
    }
}
