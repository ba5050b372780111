package dev.grapevine.ledger.query;

import com.google.protobuf.ByteString;
import com.ibm.icu.text.RawCollationKey;
import dev.grapevine.ledger.document.Json;
import dev.grapevine.ledger.document.Numbers;
import java.util.List;

/**
 * Encodes values so that their bytes sort as {@link Collation} sorts the values. No encoding is a prefix of another. Index entries are stored in
 * this form, so a change here needs a new {@link #version}.
 *
 * <p>An encoding can be many times as long as its value, so it is cut off after {@link #MAX_BYTES}. Values that agree that far count as equal.
 */
final class SortKey implements Json.Visitor {
    static final int MAX_BYTES = 1 << 16;

    /** Ends an array or an object, and sorts before the tag of any further element. */
    private static final int END = 1;

    /** The tag of null; the tags of the other types follow in their order. */
    private static final int FIRST_TAG = 2;

    /** From here on, several integers round to the same double. */
    private static final double FIRST_INEXACT = 0x1p53;

    private final ByteString.Output bytes = ByteString.newOutput(64);

    private SortKey() {}

    /** Identifies this encoding together with the collation that ICU implements. */
    static String version() {
        return "3/" + TextOrder.version();
    }

    static ByteString of(Json value) {
        SortKey key = new SortKey();
        value.walk(key);
        return key.bytes.toByteString().substring(0, Math.min(key.bytes.size(), MAX_BYTES));
    }

    /** The bytes with which the keys of all arrays begin that begin with these elements. The byte that follows them in a key is never 0xff. */
    static ByteString prefix(List<Json> elements) {
        ByteString whole = of(new Json.Array(elements));
        int end = whole.size() - 1;
        while (whole.byteAt(end) == (byte) 0xff) {
            end--;
        }
        return whole.substring(0, end);
    }

    @Override
    public void scalar(Json value) {
        bytes.write(FIRST_TAG + Collation.rank(value));
        if (value instanceof Json.Text text) {
            // ICU's sort key ends with its only zero byte.
            RawCollationKey key = TextOrder.key(text.value(), MAX_BYTES);
            bytes.write(key.bytes, 0, Math.min(key.size, MAX_BYTES));
        } else if (value instanceof Json.Whole whole) {
            number(whole, whole.value().doubleValue());
        } else if (value instanceof Json.Real real) {
            number(real, real.value());
        }
    }

    private void number(Json exact, double nearest) {
        long bits = Double.doubleToLongBits(nearest == 0 ? 0 : nearest);
        bits ^= bits < 0 ? -1 : Long.MIN_VALUE;
        for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            bytes.write((int) (bits >>> shift));
        }
        if (Math.abs(nearest) >= FIRST_INEXACT && Double.isFinite(nearest)) {
            // A number in a query can lie just below or above the one number that documents can have for this double.
            bytes.write(1 + Integer.signum(Collation.compare(exact, Numbers.stored(nearest))));
        }
    }

    @Override
    public boolean open(Json container) {
        bytes.write(FIRST_TAG + Collation.rank(container));
        return true;
    }

    @Override
    public void name(String name) {
        scalar(new Json.Text(name));
    }

    @Override
    public void close(Json container) {
        bytes.write(END);
    }

    @Override
    public boolean isFull() {
        return bytes.size() >= MAX_BYTES;
    }
}
