package dev.grapevine.ledger.query;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.Json;
import dev.grapevine.ledger.document.JsonWriter;
import dev.grapevine.ledger.query.Selector.Condition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the index of a query and the span to read. The index decides the order of the results, so the choice has to be CouchDB's even where a
 * cheaper plan exists.
 */
final class Planner {
    /** Sorts behind the tag of every value. */
    private static final ByteString BEHIND_ALL_VALUES = ByteString.copyFrom(new byte[] {-1});

    private final Query query;
    private final Map<String, FieldRange> ranges;
    /** The fields that the selector compares with {@code $eq}. */
    private final Set<String> fixed = new TreeSet<>(Json::compareCodePoints);

    Planner(Query query) {
        this.query = query;
        this.ranges = FieldRange.of(query.selector);
        query.selector
                .conjuncts()
                .filter(condition -> condition.operator() == Operator.EQ)
                .forEach(condition -> fixed.add(condition.path().text()));
    }

    /** @throws QueryException if no index has the order that the query asks for */
    IndexDefinition choose(List<IndexDefinition> indexes) {
        List<IndexDefinition> usable = indexes.stream()
                .filter(index -> (!index.isPartial() || isWanted(index)) && isUsable(index.columns()))
                .toList();
        List<IndexDefinition> wanted = usable.stream().filter(this::isWanted).toList();
        return (wanted.isEmpty() ? usable : wanted)
                .stream()
                        .min(Comparator.comparingInt((IndexDefinition index) ->
                                        -leadingRanges(index).size())
                                .thenComparingInt(index -> index.columns().size())
                                .thenComparing(index -> index.names().get(0), Json::compareCodePoints)
                                .thenComparing(index -> index.names().get(1), Json::compareCodePoints))
                        .orElseGet(this::primary);
    }

    boolean isWanted(IndexDefinition index) {
        return !query.wantedIndex.isEmpty()
                && index.names().subList(0, query.wantedIndex.size()).equals(query.wantedIndex);
    }

    private boolean isUsable(List<String> columns) {
        List<String> sort = query.sort.paths();
        List<String> sorted = columns.stream()
                .dropWhile(column -> !sort.isEmpty() && !column.equals(sort.get(0)) && fixed.contains(column))
                .limit(sort.size())
                .toList();
        return sorted.equals(sort)
                && !query.selector.searchesText()
                && columns.stream()
                        .allMatch(column -> sort.contains(column)
                                || column.equals(Document.ID)
                                || column.equals(Document.REVISION)
                                || query.selector.requires(column));
    }

    private IndexDefinition primary() {
        List<String> sort = query.sort.paths();
        if (sort.isEmpty()
                || (sort.equals(List.of(Document.ID))
                        && query.selector.conjuncts().anyMatch(Planner::boundsId))) {
            return IndexDefinition.PRIMARY;
        }
        throw QueryException.badRequest(
                        "no_usable_index", "No index exists for this sort, try indexing by the sort fields.")
                .withRemedy(betterIndex(null));
    }

    private static boolean boundsId(Condition condition) {
        return condition.path().text().equals(Document.ID) && !condition.negated() && FieldRange.of(condition) != null;
    }

    /** The ranges of an index's columns, up to the first column that has none. */
    private List<FieldRange> leadingRanges(IndexDefinition index) {
        List<String> columns = index.isPrimary() ? List.of(Document.ID) : index.columns();
        return columns.stream().map(ranges::get).takeWhile(Objects::nonNull).toList();
    }

    /**
     * The entries that can match; null if CouchDB does not execute the query because it contradicts itself. Bounds are always included, since
     * every document is tested against the whole selector.
     */
    @Nullable
    Span span(IndexDefinition index) {
        List<FieldRange> leading = leadingRanges(index);
        if (leading.stream().anyMatch(FieldRange::isEmpty)
                || query.selector.equals(new Selector.And(List.of()))
                || query.selector.equals(new Selector.Or(List.of()))) {
            return null;
        }
        List<Json> lows = bounds(leading, FieldRange::low);
        List<Json> highs = bounds(leading, FieldRange::high);
        boolean descending = query.sort.descending();
        Span span = index.isPrimary()
                ? new Span(
                        id(lows).orElse(ByteString.EMPTY),
                        id(highs).map(Span::above).orElse(ByteString.EMPTY),
                        descending)
                : new Span(SortKey.prefix(lows), SortKey.prefix(highs).concat(BEHIND_ALL_VALUES), descending);
        return query.bookmark.isEmpty() ? span : span.startingAt(entry(index, Bookmark.decode(query.bookmark)));
    }

    private static List<Json> bounds(List<FieldRange> ranges, Function<FieldRange, FieldRange.@Nullable Bound> side) {
        List<Json> values = new ArrayList<>();
        for (FieldRange range : ranges) {
            FieldRange.Bound bound = side.apply(range);
            if (bound == null) {
                break;
            }
            values.add(bound.value());
        }
        return values;
    }

    private static Optional<ByteString> id(List<Json> bounds) {
        return !bounds.isEmpty() && bounds.get(0) instanceof Json.Text id
                ? Optional.of(ByteString.copyFromUtf8(id.value()))
                : Optional.empty();
    }

    /** Nothing ties a bookmark to its query, so its key may be of another index. */
    private static ByteString entry(IndexDefinition index, Bookmark bookmark) {
        ByteString id = ByteString.copyFromUtf8(bookmark.id());
        return index.isPrimary()
                ? id(List.of(bookmark.key())).orElse(id)
                : SortKey.of(bookmark.key()).concat(id);
    }

    /**
     * The definition of an index that narrows the query down further than the chosen one: the fields with an equality, then the sort fields, or
     * else one field with a range. Empty if there is no such index.
     *
     * @param chosen null if no index has the query's order
     */
    Optional<String> betterIndex(@Nullable IndexDefinition chosen) {
        List<String> sort = query.sort.paths();
        Set<String> columns = new LinkedHashSet<>(fixed);
        sort.forEach(columns::remove);
        columns.addAll(sort);
        if (sort.isEmpty()) {
            ranges.keySet().stream()
                    .limit(SortOrder.MAX_FIELDS)
                    .filter(path ->
                            !columns.contains(path) && !path.equals(Document.ID) && query.selector.requires(path))
                    .findFirst()
                    .ifPresent(columns::add);
        }
        long narrowed = columns.stream().takeWhile(ranges::containsKey).count();
        boolean isNoGain = chosen != null
                && (fixed.contains(Document.ID)
                        || narrowed <= leadingRanges(chosen).size());
        if (isNoGain
                || columns.size() > SortOrder.MAX_FIELDS
                || columns.contains("")
                || !isUsable(List.copyOf(columns))) {
            return Optional.empty();
        }
        Json fields = new Json.Array(columns.stream().<Json>map(Json.Text::new).toList());
        return Optional.of("{\"index\":{\"fields\":" + JsonWriter.write(fields) + "},\"type\":\"json\"}");
    }
}
