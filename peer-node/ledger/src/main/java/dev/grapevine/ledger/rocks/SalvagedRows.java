package dev.grapevine.ledger.rocks;

import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.Sha256;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Rows that were read from the files of a damaged database. They are only candidates: a key may have several values, and a row may have been
 * deleted long ago. Whoever uses a row checks it against a hash first.
 *
 * @param scratch an empty database that holds the rows, so that their number is not limited by memory
 */
public record SalvagedRows(ChannelDatabase scratch) {
    public void add(Table table, byte[] key, byte[] value) {
        byte[] versioned = ByteBuffer.allocate(key.length + Sha256.LENGTH)
                .put(key)
                .put(Sha256.of(UnsafeByteOperations.unsafeWrap(value)).asReadOnlyByteBuffer())
                .array();
        scratch.write((open, batch) -> batch.put(open.of(table), versioned, value));
    }

    /** Visits all values of the keys that begin with some bytes. */
    public void each(Table table, byte[] start, TableRows.Visitor visitor) {
        scratch.run(open -> TableRows.each(
                open,
                table,
                start,
                (key, value) -> visitor.visit(Arrays.copyOf(key, key.length - Sha256.LENGTH), value)));
    }

    /** All values of a key. */
    public List<byte[]> of(Table table, byte[] key) {
        List<byte[]> values = new ArrayList<>();
        each(table, key, (found, value) -> {
            if (found.length == key.length) {
                values.add(value);
            }
        });
        return values;
    }
}
