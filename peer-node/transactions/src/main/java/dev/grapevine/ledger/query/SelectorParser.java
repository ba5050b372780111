package dev.grapevine.ledger.query;

import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.Json;
import dev.grapevine.ledger.query.Selector.Condition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Turns the JSON of a selector into a {@link Selector} by CouchDB's rewritings, which decide its meaning: implicit {@code $and} and {@code $eq}
 * become explicit, and names and negations are pushed down to the operators.
 */
final class SelectorParser {
    private static final int MAX_OPERATORS = 10_000;
    private static final Set<String> UNSUPPORTED =
            Set.of("$where", "$near", "$nearSphere", "$geoWithin", "$geoIntersects");

    /** CouchDB's name for the field that {@code $text} searches. */
    private static final String DEFAULT_FIELD = "$default";

    private final Effort effort;
    private int operators;

    private SelectorParser(Effort effort) {
        this.effort = effort;
    }

    /** @throws QueryException if the selector is invalid */
    static Selector parse(Json json, Effort effort) {
        if (!(json instanceof Json.Members members)) {
            throw QueryException.badRequest(
                    "invalid_selector_json", "Selector must be a JSON object, not: " + ErlangText.raw(json));
        }
        if (members.byName().isEmpty()) {
            return new Selector.Everything();
        }
        Selector selector = pushNegations(new SelectorParser(effort).explicit(json, "", Collation::compare), false);
        if (selector instanceof Condition condition && condition.path().text().isEmpty()) {
            throw QueryException.badRequest("invalid_selector", "One or more conditions is missing a field name.");
        }
        return selector;
    }

    /** @param order compares values, except those of {@code _id} */
    private Selector explicit(Json json, String path, Comparator<Json> order) {
        if (!(json instanceof Json.Members members) || members.byName().isEmpty()) {
            return apply(Operator.EQ, json, path, order);
        }
        List<Selector> all = members.byName().entrySet().stream()
                .map(member -> member(member.getKey(), member.getValue(), path, order))
                .toList();
        return all.size() == 1 ? all.get(0) : new Selector.And(all);
    }

    private Selector member(String name, Json argument, String path, Comparator<Json> order) {
        if (!name.startsWith("$")) {
            String longer = path.isEmpty() ? name : path + "." + name;
            FieldPath.requireShort(longer);
            return explicit(argument, longer, order);
        }
        if (UNSUPPORTED.contains(name)) {
            throw QueryException.badRequest("not_supported", "Unsupported operator: " + name);
        }
        // CouchDB knows these two operators only with a string.
        Operator operator = Operator.named(name)
                .filter(known -> (known != Operator.REGEX && known != Operator.BEGINS_WITH) || known.accepts(argument))
                .orElseThrow(() -> QueryException.badRequest("invalid_operator", "Invalid operator: " + name));
        if (!operator.accepts(argument)) {
            throw badArgument(operator, argument);
        }
        return apply(operator, argument, path, order);
    }

    static QueryException badArgument(Operator operator, Json argument) {
        return QueryException.badRequest(
                "bad_arg", "Bad argument for operator " + operator.text() + ": " + ErlangText.raw(argument));
    }

    private Selector apply(Operator operator, Json argument, String path, Comparator<Json> outer) {
        if (++operators > MAX_OPERATORS) {
            throw new QueryException("the selector has more than " + MAX_OPERATORS + " operators");
        }
        Comparator<Json> order = path.equals(Document.ID) ? Collation::compareIds : outer;
        return switch (operator) {
            case AND -> new Selector.And(members(argument, path, outer));
            case OR -> new Selector.Or(members(argument, path, outer));
            case NOR -> new Selector.Nor(members(argument, path, outer));
            case NOT -> new Selector.Not(explicit(argument, path, outer));
            case ELEM_MATCH, ALL_MATCH, KEY_MAP_MATCH ->
                new Condition(
                        FieldPath.of(path, effort),
                        operator,
                        argument,
                        ValueTests.inner(operator, explicit(argument, "", order)),
                        false);
            default ->
                new Condition(
                        FieldPath.of(operator == Operator.TEXT ? textField(argument, path) : path, effort),
                        operator,
                        argument,
                        ValueTests.of(operator, argument, order, effort),
                        false);
        };
    }

    private List<Selector> members(Json array, String path, Comparator<Json> order) {
        return ((Json.Array) array)
                .elements().stream()
                        .map(member -> explicit(member, path, order))
                        .toList();
    }

    private static String textField(Json argument, String path) {
        if (!path.isEmpty()) {
            Json search = new Json.Members(Map.of(Operator.TEXT.text(), argument));
            throw QueryException.badRequest(
                    "bad_field",
                    "Invalid field normalization on selector: "
                            + ErlangText.raw(new Json.Members(Map.of(DEFAULT_FIELD, search))));
        }
        return DEFAULT_FIELD;
    }

    /** Applies De Morgan's laws. A negation ends up below its field, so it never matches a document that lacks the field. */
    private static Selector pushNegations(Selector selector, boolean negate) {
        if (selector instanceof Selector.Not not) {
            return pushNegations(not.negated(), !negate);
        }
        if (selector instanceof Selector.Nor nor) {
            return pushNegations(new Selector.Or(nor.members()), !negate);
        }
        if (selector instanceof Condition condition) {
            return negate ? negation(condition) : condition;
        }
        boolean isAnd = selector instanceof Selector.And;
        List<Selector> members = (isAnd ? ((Selector.And) selector).members() : ((Selector.Or) selector).members())
                .stream().map(member -> pushNegations(member, negate)).toList();
        return isAnd == negate ? new Selector.Or(members) : new Selector.And(members);
    }

    private static Condition negation(Condition of) {
        Operator opposite = of.operator().opposite();
        if (opposite != null) {
            return new Condition(of.path(), opposite, of.argument(), of.test().negate(), false);
        }
        if (of.operator() == Operator.EXISTS) {
            Json other = of.argument() == Json.Literal.TRUE ? Json.Literal.FALSE : Json.Literal.TRUE;
            return new Condition(of.path(), Operator.EXISTS, other, of.test().negate(), false);
        }
        return new Condition(of.path(), of.operator(), of.argument(), of.test(), true);
    }
}
