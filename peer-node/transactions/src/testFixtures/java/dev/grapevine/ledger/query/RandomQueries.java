package dev.grapevine.ledger.query;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Documents, indexes and queries from a seed, over so few fields and values that they often meet. Single quotes stand for double quotes. The queries
 * avoid what CouchDB fails at and what it has changed between versions 3.3 and 3.4, so they can be put to a real CouchDB too.
 */
public final class RandomQueries {
    /** The indexes that the queries can use. */
    public static final List<String> INDEXES = List.of(
            "{'index':{'fields':['a']},'ddoc':'a','name':'a'}",
            "{'index':{'fields':['b','c.d']},'ddoc':'bc','name':'bc'}",
            "{'index':{'fields':[{'a':'desc'},{'b':'desc'}]}}",
            "{'index':{'fields':['e'],'partial_filter_selector':{'a':{'$gt':0}}},'ddoc':'part','name':'part'}");

    private static final List<String> FIELDS = List.of("a", "a", "b", "b", "c.d", "e", "e.0", "_id");
    private static final List<String> SCALARS = List.of(
            "false",
            "true",
            "0",
            "1",
            "2",
            "1.0",
            "-1.5",
            "300",
            "9007199254740993",
            "1e22",
            "''",
            "'a'",
            "'A'",
            "'b'",
            "'ab'",
            "'a b'",
            "'\u00e9'",
            "'e\u0301'",
            "'10'",
            "'2'",
            "'<'",
            "'k1'",
            "'k25'");

    private final Random random;

    public RandomQueries(long seed) {
        this.random = new Random(seed);
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String some(int least, Supplier<String> element) {
        return Stream.generate(element).limit(least + random.nextLong(3)).collect(Collectors.joining(",", "[", "]"));
    }

    public String key() {
        return pick(List.of("k", "k", "K", "\u00e9")) + random.nextInt(30);
    }

    /** Any JSON value. */
    public String value() {
        return switch (random.nextInt(10)) {
            case 0 -> some(0, this::value);
            case 1 -> random.nextBoolean() ? "{}" : "{'" + pick(List.of("d", "D", "x")) + "': " + value() + "}";
            default -> argument();
        };
    }

    private String argument() {
        return random.nextInt(20) == 0 ? "null" : pick(SCALARS);
    }

    /** A value for the state; now and then it is no object. */
    public String document() {
        List<String> members = new ArrayList<>(List.of(
                "'a': " + value(), "'b':" + value(), "'c':{'d':" + value() + "}", "'e':" + some(0, this::value)));
        Collections.shuffle(members, random);
        return random.nextInt(20) == 0
                ? "text"
                : "{" + String.join(", ", members.subList(0, 2 + random.nextInt(3))) + "}";
    }

    private String operator() {
        return switch (random.nextInt(12)) {
            case 0 -> "{'" + pick(List.of("$in", "$nin", "$all")) + "':" + some(1, () -> pick(SCALARS)) + "}";
            case 1 -> "{'$regex':'" + pick(List.of("^a", "(?i)^a.?$", "[0-9]$", "b|2")) + "'}";
            case 2 -> pick(List.of("{'$type':'string'}", "{'$size':1}", "{'$mod':[2,0]}", "{'$type':'array'}"));
            case 3 -> "{'" + pick(List.of("$elemMatch", "$allMatch", "$not")) + "':" + operator() + "}";
            case 4 -> "{'$gte':" + argument() + ",'$lt':" + argument() + "}";
            default ->
                "{'" + pick(List.of("$eq", "$ne", "$gt", "$gt", "$gte", "$lt", "$lte")) + "':" + argument() + "}";
        };
    }

    /** A selector in which no field has two conditions beside each other. */
    public String selector() {
        return Stream.generate(() -> pick(FIELDS))
                .limit(1 + random.nextLong(2))
                .distinct()
                .map(field -> "'" + field + "':" + operator())
                .collect(Collectors.joining(",", "{", "}"));
    }

    /** A query that needs no particular index. */
    public String unsorted() {
        String selector = switch (random.nextInt(8)) {
            case 0 -> "{'$or':" + some(1, this::selector) + "}";
            case 1 -> "{'$nor':" + some(1, () -> "{'e.1':" + operator() + "}") + "}";
            default -> selector();
        };
        return "{'selector':" + selector + "}";
    }

    /** Any query; it fails if it sorts by an index that is not there. */
    public String query() {
        String direction = pick(List.of("asc", "desc"));
        String option = switch (random.nextInt(10)) {
            case 0, 1, 2 -> "'sort':[{'a':'" + direction + "'}]";
            case 3 -> "'sort':[{'b':'" + direction + "'},{'c.d':'" + direction + "'}]";
            case 4 -> "'sort':[{'e':'" + direction + "'}],'use_index':'part'";
            case 5 -> "'fields':['a','c.d']";
            case 6 -> "'skip':1";
            default -> "'limit':1";
        };
        return random.nextInt(15) == 0
                ? "{'selector':{'_id':{'$gt':'" + key() + "'}},'sort':[{'_id':'" + direction + "'}]}"
                : unsorted().replaceFirst("}$", "," + option + "}");
    }
}
