package dev.grapevine.ledger.query;

import dev.grapevine.ledger.document.Json;
import java.math.BigDecimal;
import java.util.Iterator;
import java.util.Map;

/** CouchDB's order of values: null, false, true, numbers, strings by ICU's root collation, arrays, objects. */
final class Collation {
    private Collation() {}

    /** The position of a value's type in the order, from 0 for null to 6 for objects. */
    static int rank(Json value) {
        if (value instanceof Json.Text) {
            return 4;
        }
        if (value instanceof Json.Literal literal) {
            return literal == Json.Literal.NULL ? 0 : literal == Json.Literal.FALSE ? 1 : 2;
        }
        return value instanceof Json.Array ? 5 : value instanceof Json.Members ? 6 : 3;
    }

    /** Compares two values. The recursion is only as deep as the shallower one, so one of them must come from a query. */
    static int compare(Json one, Json other) {
        if (one instanceof Json.Text text && other instanceof Json.Text otherText) {
            return TextOrder.compare(text.value(), otherText.value());
        }
        if (one instanceof Json.Whole whole && other instanceof Json.Whole otherWhole) {
            return whole.value().compareTo(otherWhole.value());
        }
        int order = Integer.compare(rank(one), rank(other));
        if (order != 0 || one instanceof Json.Literal) {
            return order;
        }
        if (one instanceof Json.Array array) {
            return compareElements(array, (Json.Array) other);
        }
        return one instanceof Json.Members members
                ? compareMembers(members, (Json.Members) other)
                : compareNumbers(one, other);
    }

    /** Rounding keeps the order, so the exact values are needed only if the nearest doubles are equal. */
    private static int compareNumbers(Json one, Json other) {
        double difference = nearest(one) - nearest(other);
        return difference == 0 ? exact(one).compareTo(exact(other)) : (int) Math.signum(difference);
    }

    private static double nearest(Json number) {
        return number instanceof Json.Whole whole ? whole.value().doubleValue() : ((Json.Real) number).value();
    }

    /** Compares values of the field {@code _id}: strings compare by their bytes, and are greater than every other value. */
    static int compareIds(Json one, Json other) {
        if (one instanceof Json.Text text) {
            return other instanceof Json.Text otherText ? Json.compareCodePoints(text.value(), otherText.value()) : 1;
        }
        return other instanceof Json.Text ? -1 : compare(one, other);
    }

    private static BigDecimal exact(Json number) {
        return number instanceof Json.Whole whole
                ? new BigDecimal(whole.value())
                : new BigDecimal(((Json.Real) number).value());
    }

    private static int compareElements(Json.Array one, Json.Array other) {
        int common = Math.min(one.elements().size(), other.elements().size());
        for (int index = 0; index < common; index++) {
            int order = compare(one.elements().get(index), other.elements().get(index));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(one.elements().size(), other.elements().size());
    }

    private static int compareMembers(Json.Members one, Json.Members other) {
        Iterator<Map.Entry<String, Json>> others = other.byName().entrySet().iterator();
        for (Map.Entry<String, Json> member : one.byName().entrySet()) {
            if (!others.hasNext()) {
                return 1;
            }
            Map.Entry<String, Json> counterpart = others.next();
            int order = TextOrder.compare(member.getKey(), counterpart.getKey());
            order = order == 0 ? compare(member.getValue(), counterpart.getValue()) : order;
            if (order != 0) {
                return order;
            }
        }
        return others.hasNext() ? -1 : 0;
    }
}
