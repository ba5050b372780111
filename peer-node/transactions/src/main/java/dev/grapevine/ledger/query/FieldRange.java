package dev.grapevine.ledger.query;

import dev.grapevine.ledger.document.Json;
import dev.grapevine.ledger.query.Selector.Condition;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The bounds that a selector puts on one field; a bound is null if that side is open. */
record FieldRange(@Nullable Bound low, @Nullable Bound high) {
    /** One end of a range. */
    record Bound(Json value, boolean included) {}

    /** The ranges of a selector by path. If conditions contradict each other, the first such field is the only one, as in CouchDB. */
    static Map<String, FieldRange> of(Selector selector) {
        Map<String, FieldRange> ranges = new TreeMap<>(Json::compareCodePoints);
        Effort effort = Effort.timed();
        selector.conjuncts().forEach(condition -> {
            effort.compare(1);
            FieldRange range = condition.negated() ? null : of(condition);
            if (range != null) {
                ranges.merge(condition.path().text(), range, FieldRange::intersect);
            }
        });
        return ranges.entrySet().stream()
                .filter(field -> field.getValue().isEmpty())
                .findFirst()
                .map(field -> Map.of(field.getKey(), field.getValue()))
                .orElse(ranges);
    }

    /** The range of one condition; null if an index cannot narrow it down. */
    static @Nullable FieldRange of(Condition condition) {
        Bound included = new Bound(condition.argument(), true);
        Bound excluded = new Bound(condition.argument(), false);
        return switch (condition.operator()) {
            case EQ -> new FieldRange(included, included);
            case GT -> new FieldRange(excluded, null);
            case GTE -> new FieldRange(included, null);
            case LT -> new FieldRange(null, excluded);
            case LTE -> new FieldRange(null, included);
            case EXISTS -> new FieldRange(null, null);
            case BEGINS_WITH -> {
                String last = ((Json.Text) condition.argument()).value() + Character.MAX_VALUE;
                yield new FieldRange(included, new Bound(new Json.Text(last), true));
            }
            default -> null;
        };
    }

    private FieldRange intersect(FieldRange other) {
        return new FieldRange(tighter(low, other.low, 1), tighter(high, other.high, -1));
    }

    /** @param inwards 1 for lower bounds, -1 for upper bounds */
    private static @Nullable Bound tighter(@Nullable Bound one, @Nullable Bound other, int inwards) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        int order = inwards * Collation.compare(other.value(), one.value());
        return order > 0 || (order == 0 && one.included() && !other.included()) ? other : one;
    }

    /** Whether the bounds contradict each other by the collation, which CouchDB applies to {@code _id} too. */
    boolean isEmpty() {
        if (low == null || high == null) {
            return false;
        }
        int order = Collation.compare(low.value(), high.value());
        return order > 0 || (order == 0 && !(low.included() && high.included()));
    }
}
