package dev.grapevine.ledger.query;

import static dev.grapevine.ledger.query.MemoryDocuments.index;
import static dev.grapevine.ledger.query.MemoryDocuments.json;
import static dev.grapevine.ledger.query.MemoryDocuments.keys;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Json;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.document.JsonReader;
import dev.grapevine.ledger.state.KeyOrder;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the recordings of real peers cannot show: properties of the encodings, limits, pauses and advice. */
class QueryTest {
    private static final IndexDefinition BY_V = index("{'index':{'fields':['v']},'ddoc':'d','name':'v'}");

    private static Json parse(String text, JsonReader.Kind kind) throws JsonReader.MalformedException {
        return new JsonReader(json(text), kind).whole();
    }

    private static Documents documents(String... values) {
        Map<String, String> byKey = new HashMap<>();
        IntStream.range(0, values.length).forEach(number -> byKey.put("k" + number, values[number]));
        return new MemoryDocuments(byKey, List.of(BY_V));
    }

    @Test
    void sortKeysAreOrderedAsTheirValues() throws Exception {
        RandomQueries random = new RandomQueries(1);
        for (int round = 0; round < 20_000; round++) {
            Json stored = parse("[" + random.value() + "," + random.value() + "]", JsonReader.Kind.VALUE);
            Json asked = parse("[" + random.value() + "," + random.value() + "]", JsonReader.Kind.QUERY);

            assertThat(Integer.signum(KeyOrder.BYTES.compare(SortKey.of(stored), SortKey.of(asked))))
                    .as("%s and %s", stored, asked)
                    .isEqualTo(Integer.signum(Collation.compare(stored, asked)));
        }
    }

    @Test
    void aBookmarkIsReadAsItWasWritten() throws Exception {
        RandomQueries random = new RandomQueries(2);
        for (int round = 0; round < 2_000; round++) {
            Bookmark bookmark = new Bookmark(parse(random.value(), JsonReader.Kind.VALUE), random.key());

            assertThat(Bookmark.decode(bookmark.encode())).isEqualTo(bookmark);
        }
        assertThat(new Bookmark(new Json.Text("k01"), "k01").encode())
                .isEqualTo("g1AAAAA2eJzLYWBgYMpgSmHgKy5JLCrJTq2MT8lPzkzJBYozZxsYgqQ4YFIwwSwAhD8OUw");
    }

    @Test
    void anIndexChangesTheOrderOfTheResultsAndNotTheirSet() {
        RandomQueries random = new RandomQueries(3);
        Map<String, String> values = new HashMap<>();
        IntStream.range(0, 60).forEach(number -> values.put(random.key(), random.document()));
        Documents indexed = new MemoryDocuments(
                values,
                RandomQueries.INDEXES.stream().map(MemoryDocuments::index).toList());
        Documents plain = new MemoryDocuments(values, List.of());
        for (int round = 0; round < 500; round++) {
            String query = random.unsorted();
            // CouchDB skips a query whose bounds on _id contradict each other by the collation only if it reads the
            // primary index.
            if (!query.contains("_id")) {
                assertThat(keys(indexed, query)).as(query).containsExactlyInAnyOrderElementsOf(keys(plain, query));
            }
        }
    }

    @Test
    @Tag("full")
    void aScanInThePlaceOfAnIndexTakesSeveralPassesWhenItsMemoryIsFull() {
        String padding = "x".repeat(SortKey.MAX_BYTES);
        Documents large = documents(IntStream.range(0, 150)
                .mapToObj(number -> "{'v':'" + (999 - number) + padding + "'}")
                .toArray(String[]::new));
        Query query = Query.parse(json("{'selector':{},'sort':[{'v':'desc'}],'fields':[]}"), "", JsonLibrary.FIRST);

        try (QueryCursor cursor = new QueryCursor(query, large, 1_000, 0)) {
            for (int number = 0; number < 150; number++) {
                assertThat(cursor.next()).isTrue();
                assertThat(cursor.key().toStringUtf8()).isEqualTo("k" + number);
                assertThat(cursor.heldBytes()).isLessThan(8 << 20);
            }
            assertThat(cursor.next()).isFalse();
            assertThat(cursor.execution().documentsRead()).isEqualTo(300);
        }
    }

    @Test
    @Tag("full")
    void valuesWhoseSortKeysAreCutOffAreFoundAndTiedByTheirKeys() {
        String letters = "x".repeat(3 * SortKey.MAX_BYTES);
        String ignorable = "\u200d".repeat(3 * SortKey.MAX_BYTES);
        Documents texts = documents(
                "{'v':'" + letters + "b'}", "{'v':'" + letters + "a'}", "{'v':'" + ignorable + "y'}", "{'v':'z'}");

        assertThat(keys(texts, "{'selector':{},'sort':['v']}")).containsExactly("k0", "k1", "k2", "k3");
        assertThat(keys(texts, "{'selector':{'v':'" + letters + "a'}}")).containsExactly("k1");
        assertThat(keys(texts, "{'selector':{'v':{'$gt':'" + letters + "a','$lte':'y'}}}"))
                .containsExactly("k0", "k2");
        // The key of a negative number ends with bytes of 0xff, and the nulls move the cut across them.
        for (int nulls = 0; nulls < 9; nulls++) {
            String numbers = "[" + "null,".repeat(nulls) + "-1,".repeat(SortKey.MAX_BYTES / 8) + "0]";
            assertThat(keys(documents("{'v':" + numbers + "}"), "{'selector':{'v':" + numbers + "}}"))
                    .containsExactly("k0");
        }
    }

    @Test
    void aProjectionThatRepeatsALargeValueIsRefused() {
        Documents large = documents("{'w':['" + "x".repeat(100_000) + "']}");
        String fields = IntStream.range(1, 100)
                .mapToObj(zeros -> "'w." + "0".repeat(zeros) + "'")
                .collect(Collectors.joining(","));

        assertThatThrownBy(() -> MemoryDocuments.pages(large, "{'selector':{},'fields':[" + fields + "]}", 10))
                .hasMessageContaining("repeat parts of a document");
    }

    @Test
    void aSearchPausesAfterEveryDocumentIfItsTimeIsUp() {
        Query query = Query.parse(json("{'selector':{'w':1}}"), "", JsonLibrary.FIRST);
        try (QueryCursor cursor = new QueryCursor(query, documents("{}", "{}", "{'w':1}"), 1_000, 0)) {
            assertThat(cursor.search(() -> true)).isFalse();
            assertThat(cursor.execution().documentsRead()).isOne();

            assertThat(cursor.next()).isTrue();
            assertThat(cursor.key().toStringUtf8()).isEqualTo("k2");
        }
    }

    @Test
    void aSearchAlsoPausesAmongDocumentsThatAllMatch() {
        Query query = Query.parse(json("{'selector':{}}"), "", JsonLibrary.FIRST);
        try (QueryCursor cursor = new QueryCursor(query, documents("{}", "{}", "{}"), 1_000, 0)) {
            int pauses = 0;
            while (!cursor.finishBatch(() -> true)) {
                pauses++;
            }

            // The scan that stands in for the index reads each document once, and fetches each result once more.
            assertThat(pauses).isGreaterThan(6);
        }
    }

    @Test
    void aSmallQueryThatWouldFillTheHeapIsRefused() {
        String paths = "{'" + "w.".repeat(500) + "w':{'$or':[" + "1,".repeat(1_000) + "1]}}";
        String expressions = "{'w':{'$or':[" + ("{'$regex':'" + "\\\\b".repeat(200) + "'},").repeat(20) + "1]}}";

        for (String selector : List.of(paths, expressions)) {
            assertThatThrownBy(() -> Query.parse(json("{'selector':" + selector + "}"), "", JsonLibrary.FIRST))
                    .isInstanceOf(QueryException.class)
                    .hasMessageContaining("need more than 8 MiB");
        }
    }

    @Test
    void aQueryIsChargedForItsCompiledExpressions() {
        ByteString text = json("{'selector':{'w':{'$regex':'" + "\\\\b".repeat(200) + "'}}}");

        assertThat(Query.parse(text, "", JsonLibrary.FIRST).heldBytes).isGreaterThan(500_000);
    }

    @Test
    void workThatIsWithinTheCountsIsRefusedOnceItHasTakenTooMuchTime() throws Exception {
        AtomicLong seconds = new AtomicLong();
        Supplier<Effort> slow = () -> new Effort(() -> TimeUnit.SECONDS.toNanos(seconds.incrementAndGet()));
        String numbers = "[" + "0,".repeat(1_000) + "0]";
        Json document = parse("{'w':" + numbers + ",'t':'" + "a".repeat(100_000) + "'}", JsonReader.Kind.VALUE);

        for (String text : List.of(
                "{'t':{'$regex':'a*a*a*b'}}",
                "{'w':{'$in':[1]}}",
                "{'w':{'$all':[1]}}",
                "{'w':{'$elemMatch':{'$gt':1}}}")) {
            Selector selector = SelectorParser.parse(parse(text, JsonReader.Kind.QUERY), slow.get());
            assertThatThrownBy(() -> selector.matches(document, slow.get())).hasMessageContaining("3 s of CPU time");
        }
        Json choices = parse("{'w':{'$in':" + numbers + "}}", JsonReader.Kind.QUERY);
        assertThatThrownBy(() -> SelectorParser.parse(choices, slow.get())).hasMessageContaining("3 s of CPU time");
    }

    @Test
    void aPageBehindADeletedRowLosesItsFirstMatchOnlyIfItIsEndorsed() {
        Query next = Query.parse(
                json("{'selector':{}}"), new Bookmark(new Json.Text("k0"), "k0").encode(), JsonLibrary.FIRST);
        Documents unchanged = new MemoryDocuments(Map.of("k0", "{}", "k1", "{}", "k2", "{}"), List.of());
        Documents changed = new MemoryDocuments(Map.of("k1", "{}", "k2", "{}"), List.of());

        assertThat(firstKey(new QueryCursor(next, changed, 1_000, 0))).isEqualTo("k2");
        assertThat(firstKey(new QueryCursor(next, changed, 1_000, 0).withoutLoss()))
                .isEqualTo("k1");
        assertThat(firstKey(new QueryCursor(next, unchanged, 1_000, 0).withoutLoss()))
                .isEqualTo("k1");
    }

    private static String firstKey(QueryCursor cursor) {
        try (cursor) {
            assertThat(cursor.next()).isTrue();
            return cursor.key().toStringUtf8();
        }
    }

    @Test
    void noIndexIsSuggestedThatHasTooManyFields() {
        String selector = IntStream.range(0, 101)
                .mapToObj(number -> "'w" + number + "':1")
                .collect(Collectors.joining(","));
        Query query = Query.parse(json("{'selector':{" + selector + "}}"), "", JsonLibrary.FIRST);

        try (QueryCursor cursor = new QueryCursor(query, documents(), 1_000, 0)) {
            assertThat(cursor.execution().betterIndex()).isEmpty();
        }
    }

    @Test
    void aProjectionThatCopiesALargeObjectAgainAndAgainIsRefused() {
        Documents large = documents("{'w':[" + "0,".repeat(10_000) + "0]}");
        String query = "{'selector':{},'fields':['w'" + ",'w.1'".repeat(900) + "]}";

        assertThatThrownBy(() -> MemoryDocuments.pages(large, query, 10))
                .hasMessageContaining("comparisons for one document");
    }

    @Test
    void theDeepestDocumentCanBeIndexedComparedAndBookmarked() {
        Documents deep = documents("{'v':" + "[".repeat(9_999) + "]".repeat(9_999) + "}");

        assertThat(keys(deep, "{'selector':{'v':{'$all':[[[]]]}}}")).isEmpty();
        try (QueryCursor cursor = new QueryCursor(
                Query.parse(json("{'selector':{'v':{'$gt':[[]]}}}"), "", JsonLibrary.FIRST), deep, 1_000, 1)) {
            assertThat(cursor.next()).isTrue();
            assertThat(cursor.value().size()).isGreaterThan(19_998);
            assertThat(cursor.bookmark()).startsWith("g1");
        }
    }

    @Test
    void aQueryBeyondALimitIsRefused() {
        Documents wide = documents("{'w':[" + String.join(",", Collections.nCopies(5_000, "0")) + "]}");
        Map<String, String> refusals = Map.of(
                "{'selector':{'w':'" + "x".repeat(1 << 20) + "'}}", "longer than 1048576 bytes",
                "{'selector':" + "{'w':".repeat(100) + "1" + "}".repeat(101), "more than 100 levels",
                "{'selector':{'$or':[" + "{'w':1},".repeat(10_000) + "{}]}}", "more than 10000 operators",
                "{'selector':{'" + "w".repeat(1_025) + "':1}}", "longer than 1024 characters",
                "{'selector':{'w':{'$elemMatch':{'$or':[" + "1,".repeat(2_000) + "1]}}}}",
                        "comparisons for one document");

        refusals.forEach((query, reason) -> assertThatThrownBy(() -> keys(wide, query))
                .isInstanceOf(QueryException.class)
                .hasMessageContaining(reason));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
        {'selector':{'w':1,'u':{'$gt':2},'t':'x'}}  ; {'index':{'fields':['t','w','u']},'type':'json'}
        {'selector':{'w':1},'sort':['v']}           ; {'index':{'fields':['w','v']},'type':'json'}
        {'selector':{'v':1}}                        ;
        {'selector':{'_id':'k0','w':1}}             ;
        {'selector':{'w':{'$regex':'x'}}}           ;
        """)
    void anIndexIsSuggestedIfItWouldNarrowTheQueryDown(String query, String suggestion) {
        try (QueryCursor cursor =
                new QueryCursor(Query.parse(json(query), "", JsonLibrary.FIRST), documents(), 1_000, 0)) {
            assertThat(cursor.execution()
                            .betterIndex()
                            .map(ByteString::copyFromUtf8)
                            .orElse(null))
                    .isEqualTo(suggestion == null ? null : json(suggestion));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
        {'index':{'fields':['v']}                    ; not JSON
        {'index':{'fields':['v']},'nmae':'v'}        ; unknown member
        {'index':{}}                                 ; has no
        {'index':{'fields':[{'v':'ASC'}]}}           ; Invalid sort field
        {'index':{'fields':['v']},'type':'text'}     ; must be
        {'index':{'fields':['v']},'ddoc':''}         ; not empty
        """)
    void anInvalidIndexIsRefusedWithItsReason(String definition, String reason) {
        assertThatThrownBy(() -> index(definition))
                .isInstanceOf(QueryException.class)
                .hasMessageContaining(reason);
    }
}
