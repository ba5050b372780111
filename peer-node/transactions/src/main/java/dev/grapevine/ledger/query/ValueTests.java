package dev.grapevine.ledger.query;

import com.google.common.collect.Iterables;
import dev.grapevine.ledger.document.Json;
import dev.grapevine.ledger.document.JsonWriter;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the operators ask of the value of a field. */
final class ValueTests {
    private static final List<String> TYPES_BY_RANK =
            List.of("null", "boolean", "boolean", "number", "string", "array", "object");
    private static final int ZERO_WIDTH_JOINER = 0x200d;

    private ValueTests() {}

    /** The test of an operator whose argument is a value that the operator {@linkplain Operator#accepts accepts}. */
    static BiPredicate<Json, Effort> of(Operator operator, Json argument, Comparator<Json> order, Effort parsing) {
        return switch (operator) {
            case EQ -> (value, effort) -> order.compare(value, argument) == 0;
            case NE -> (value, effort) -> order.compare(value, argument) != 0;
            case LT -> (value, effort) -> order.compare(value, argument) < 0;
            case LTE -> (value, effort) -> order.compare(value, argument) <= 0;
            case GT -> (value, effort) -> order.compare(value, argument) > 0;
            case GTE -> (value, effort) -> order.compare(value, argument) >= 0;
            case IN -> in(elements(argument), order, parsing);
            case NIN -> in(elements(argument), order, parsing).negate();
            case ALL -> all(elements(argument), parsing);
            case EXISTS -> (value, effort) -> argument == Json.Literal.TRUE;
            case TYPE ->
                (value, effort) -> TYPES_BY_RANK.get(Collation.rank(value)).equals(text(argument));
            case SIZE ->
                (value, effort) -> value instanceof Json.Array array
                        && argument.equals(new Json.Whole(array.elements().size()));
            case MOD ->
                mod((Json.Whole) elements(argument).get(0), (Json.Whole)
                        elements(argument).get(1));
            case REGEX -> regex(RegularExpression.compile(text(argument), parsing));
            case BEGINS_WITH ->
                (value, effort) -> value instanceof Json.Text text && beginsWith(text.value(), text(argument));
            case TEXT -> (value, effort) -> true;
            case AND, OR, NOR, NOT, ELEM_MATCH, ALL_MATCH, KEY_MAP_MATCH ->
                throw new IllegalArgumentException(operator.text() + " takes selectors");
        };
    }

    /** The test of {@code $elemMatch}, {@code $allMatch} or {@code $keyMapMatch}. */
    static BiPredicate<Json, Effort> inner(Operator operator, Selector inner) {
        return (value, effort) -> {
            Iterable<Json> parts = operator == Operator.KEY_MAP_MATCH ? names(value) : elements(value);
            try {
                return operator == Operator.ALL_MATCH
                        ? !Iterables.isEmpty(parts) && Iterables.all(parts, part -> inner.matches(part, effort))
                        : Iterables.any(parts, part -> inner.matches(part, effort));
            } catch (QueryException e) {
                if (e.isOfCouchDb()) {
                    // CouchDB catches every error here.
                    return false;
                }
                throw e;
            }
        };
    }

    private static List<Json> elements(Json value) {
        return value instanceof Json.Array array ? array.elements() : List.of();
    }

    /** Counts a comparison for each value as it is taken. */
    private static Stream<Json> counted(List<Json> values, Effort effort) {
        return values.stream().peek(value -> effort.compare(1));
    }

    private static Iterable<Json> names(Json value) {
        return value instanceof Json.Members members
                ? Iterables.transform(members.byName().keySet(), Json.Text::new)
                : List.of();
    }

    private static String text(Json argument) {
        return ((Json.Text) argument).value();
    }

    /** Of an array, one element has to be among the choices; the array as a whole is never compared. */
    private static BiPredicate<Json, Effort> in(List<Json> choices, Comparator<Json> order, Effort parsing) {
        Set<Json> sorted = new TreeSet<>(order);
        counted(choices, parsing).forEach(sorted::add);
        return (value, effort) -> {
            if (value instanceof Json.Array array) {
                return counted(array.elements(), effort).anyMatch(sorted::contains);
            }
            return sorted.contains(value);
        };
    }

    /** Elements have to be identical here, not only equal by the collation. */
    private static BiPredicate<Json, Effort> all(List<Json> wanted, Effort parsing) {
        Set<Json> identical = counted(wanted, parsing).collect(Collectors.toSet());
        // This filter also keeps deeply nested elements away from hashCode, which recurses.
        Set<Json> similar = new TreeSet<>(Collation::compare);
        counted(wanted, parsing).forEach(similar::add);
        return (value, effort) -> {
            if (wanted.isEmpty() || !(value instanceof Json.Array array)) {
                return false;
            }
            Set<Json> found = counted(array.elements(), effort)
                    .filter(element -> similar.contains(element) && identical.contains(element))
                    .collect(Collectors.toSet());
            return found.size() == identical.size()
                    || (wanted.size() == 1
                            && similar.contains(array)
                            && JsonWriter.write(wanted.get(0)).equals(JsonWriter.write(array)));
        };
    }

    private static BiPredicate<Json, Effort> mod(Json.Whole divisor, Json.Whole remainder) {
        return (value, effort) -> {
            if (!(value instanceof Json.Whole whole)) {
                return false;
            }
            if (divisor.value().equals(BigInteger.ZERO)) {
                throw QueryException.serverError("badarith");
            }
            return whole.value().remainder(divisor.value()).equals(remainder.value());
        };
    }

    private static BiPredicate<Json, Effort> regex(RegularExpression expression) {
        return (value, effort) -> value instanceof Json.Text text && expression.isFoundIn(text.value(), effort);
    }

    /** A prefix that ends inside a grapheme cluster does not count. */
    private static boolean beginsWith(String text, String prefix) {
        if (!text.startsWith(prefix)) {
            return false;
        }
        if (prefix.isEmpty() || text.length() == prefix.length()) {
            return true;
        }
        int next = text.codePointAt(prefix.length());
        int type = Character.getType(next);
        return next != ZERO_WIDTH_JOINER
                && type != Character.NON_SPACING_MARK
                && type != Character.ENCLOSING_MARK
                && type != Character.COMBINING_SPACING_MARK;
    }
}
