package dev.grapevine.ledger.query;

import dev.grapevine.ledger.document.Json;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The operators of selectors, and the arguments that each accepts. */
enum Operator {
    AND("$and"),
    OR("$or"),
    NOR("$nor"),
    NOT("$not"),
    EQ("$eq"),
    NE("$ne"),
    LT("$lt"),
    LTE("$lte"),
    GT("$gt"),
    GTE("$gte"),
    IN("$in"),
    NIN("$nin"),
    ALL("$all"),
    EXISTS("$exists"),
    TYPE("$type"),
    SIZE("$size"),
    MOD("$mod"),
    REGEX("$regex"),
    BEGINS_WITH("$beginsWith"),
    ELEM_MATCH("$elemMatch"),
    ALL_MATCH("$allMatch"),
    KEY_MAP_MATCH("$keyMapMatch"),
    TEXT("$text");

    private final String text;

    Operator(String text) {
        this.text = text;
    }

    static Optional<Operator> named(String text) {
        return Arrays.stream(values())
                .filter(operator -> operator.text.equals(text))
                .findFirst();
    }

    String text() {
        return text;
    }

    boolean accepts(Json argument) {
        Predicate<Json> isWhole = Json.Whole.class::isInstance;
        return switch (this) {
            case EQ, NE, LT, LTE, GT, GTE -> true;
            case AND, OR, NOR, IN, NIN, ALL -> argument instanceof Json.Array;
            case NOT, ELEM_MATCH, ALL_MATCH, KEY_MAP_MATCH -> argument instanceof Json.Members;
            case TYPE, REGEX, BEGINS_WITH -> argument instanceof Json.Text;
            case EXISTS -> argument == Json.Literal.TRUE || argument == Json.Literal.FALSE;
            case SIZE -> argument instanceof Json.Whole size && size.value().signum() >= 0;
            case MOD ->
                argument instanceof Json.Array array
                        && array.elements().size() == 2
                        && array.elements().stream().allMatch(isWhole);
            case TEXT ->
                argument != Json.Literal.NULL && !(argument instanceof Json.Array || argument instanceof Json.Members);
        };
    }

    /** The operator that CouchDB puts in the place of this one's negation; null if it has none. */
    @Nullable
    Operator opposite() {
        return switch (this) {
            case EQ -> NE;
            case NE -> EQ;
            case LT -> GTE;
            case GTE -> LT;
            case GT -> LTE;
            case LTE -> GT;
            case IN -> NIN;
            case NIN -> IN;
            default -> null;
        };
    }
}
