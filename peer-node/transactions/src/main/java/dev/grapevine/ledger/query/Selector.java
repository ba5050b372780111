package dev.grapevine.ledger.query;

import dev.grapevine.ledger.document.Json;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * A selector after {@link SelectorParser} has pushed names and negations down to the operators. {@link Not} and {@link Nor} remain only inside
 * {@code $elemMatch} and its relatives.
 */
sealed interface Selector {
    boolean matches(Json value, Effort effort);

    /** Whether every match has this field. */
    default boolean requires(String path) {
        return false;
    }

    /** The conditions that hold for every match because only {@code $and} stands above them. */
    default Stream<Condition> conjuncts() {
        return Stream.empty();
    }

    /** Whether it has the operator {@code $text}, with which CouchDB uses no declared index. */
    default boolean searchesText() {
        return false;
    }

    /** The empty selector, which matches every document. */
    record Everything() implements Selector {
        @Override
        public boolean matches(Json value, Effort effort) {
            return true;
        }
    }

    /** {@code $and}. */
    record And(List<Selector> members) implements Selector {
        @Override
        public boolean matches(Json value, Effort effort) {
            effort.compare(1);
            for (Selector member : members) {
                if (!member.matches(value, effort)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public boolean requires(String path) {
            return members.stream().anyMatch(member -> member.requires(path));
        }

        @Override
        public Stream<Condition> conjuncts() {
            return members.stream().flatMap(Selector::conjuncts);
        }

        @Override
        public boolean searchesText() {
            return members.stream().anyMatch(Selector::searchesText);
        }
    }

    /** {@code $or}. Without members it matches everything and yet requires every field, as in CouchDB. */
    record Or(List<Selector> members) implements Selector {
        @Override
        public boolean matches(Json value, Effort effort) {
            effort.compare(1);
            for (Selector member : members) {
                if (member.matches(value, effort)) {
                    return true;
                }
            }
            return members.isEmpty();
        }

        @Override
        public boolean requires(String path) {
            return members.stream().allMatch(member -> member.requires(path));
        }

        @Override
        public boolean searchesText() {
            return members.stream().anyMatch(Selector::searchesText);
        }
    }

    /** {@code $not}. */
    record Not(Selector negated) implements Selector {
        @Override
        public boolean matches(Json value, Effort effort) {
            return !negated.matches(value, effort);
        }
    }

    /** {@code $nor}. CouchDB cannot evaluate it; the {@code $elemMatch} around it catches the error and does not match. */
    record Nor(List<Selector> members) implements Selector {
        @Override
        public boolean matches(Json value, Effort effort) {
            throw QueryException.serverError("function_clause");
        }
    }

    /**
     * An operator that is applied to a field.
     *
     * @param path its text is empty where the operator applies to the value itself
     * @param test the operator with its argument
     * @param negated whether the field has to exist and fail the test
     */
    record Condition(FieldPath path, Operator operator, Json argument, BiPredicate<Json, Effort> test, boolean negated)
            implements Selector {
        @Override
        public boolean matches(Json value, Effort effort) {
            effort.compare(1);
            if (operator == Operator.TEXT) {
                return true;
            }
            Json field = path.text().isEmpty() ? value : path.in(value);
            return field == null ? asksForAbsence() && path.isMissingIn(value) : test.test(field, effort) != negated;
        }

        private boolean asksForAbsence() {
            return operator == Operator.EXISTS && argument == Json.Literal.FALSE;
        }

        @Override
        public boolean requires(String field) {
            return path.text().equals(field) && !asksForAbsence();
        }

        @Override
        public Stream<Condition> conjuncts() {
            return Stream.of(this);
        }

        @Override
        public boolean searchesText() {
            return operator == Operator.TEXT;
        }
    }
}
