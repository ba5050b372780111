package dev.grapevine.ledger.forecast;

import com.google.common.collect.Range;
import dev.grapevine.base.GoDuration;
import java.time.Duration;

/** Vouches for a number or a time that the orderers accept, if it is in the range in which they are known to work. */
record UsualRange(Outlook outlook) {
    /** Returns whether the value is in the range, and raises a doubt otherwise. */
    <T extends Comparable<? super T>> boolean demand(String name, T value, Range<T> range) {
        if (!range.contains(value)) {
            outlook.doubt(
                    name,
                    text(value) + " is outside the range that is known to work",
                    "choose from " + text(range.lowerEndpoint()) + " to " + text(range.upperEndpoint()) + ", or "
                            + Coverage.REHEARSE);
        }
        return range.contains(value);
    }

    private static String text(Object value) {
        return value instanceof Duration time ? GoDuration.text(time) : value.toString();
    }
}
