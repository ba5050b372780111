package dev.grapevine.fuzzing;

import static dev.grapevine.ledger.query.MemoryDocuments.json;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.query.Documents;
import dev.grapevine.ledger.query.IndexDefinition;
import dev.grapevine.ledger.query.MemoryDocuments;
import dev.grapevine.ledger.query.Query;
import dev.grapevine.ledger.query.QueryCursor;
import dev.grapevine.ledger.query.QueryException;
import dev.grapevine.ledger.query.RandomQueries;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Rich queries, bookmarks, index definitions and documents. The only refusal is a {@link QueryException}, and indexing refuses nothing. */
final class RichQueries {
    private static final ByteString KEY = json("key");
    private static final List<String> SORTS = List.of("{'selector':{}}", "{'selector':{},'sort':[{'a':'desc'}]}");
    private static final List<IndexDefinition> INDEXES =
            RandomQueries.INDEXES.stream().map(MemoryDocuments::index).toList();

    private RichQueries() {}

    private static Documents documents() {
        RandomQueries random = new RandomQueries(1);
        Map<String, String> values = new HashMap<>();
        IntStream.range(0, 12).forEach(number -> values.put(random.key(), random.document()));
        return new MemoryDocuments(values, INDEXES);
    }

    /** Returns the bookmark of the page; empty if the query is refused. */
    private static String page(Documents documents, ByteString query, String bookmark, int size) {
        try (QueryCursor cursor =
                new QueryCursor(Query.parse(query, bookmark, JsonLibrary.FIRST), documents, 2, size)) {
            while (cursor.next()) {
                ByteString unused = cursor.value();
            }
            return cursor.bookmark();
        } catch (QueryException refused) {
            return "";
        }
    }

    static Target query() {
        Documents documents = documents();
        RandomQueries random = new RandomQueries(2);
        Stream<String> rare = Stream.of(
                "{'selector':{'c':{'$keyMapMatch':{'$beginsWith':'d'}},'b':{'$exists':true}},'fields':['e','e.1'],'use_index':['a','a']}",
                "{'selector':{'_id':{'$regex':'(?x)^(?P<k>[[:alpha:]\\\\w-]|\\\\x41){1,2}?\\\\b(?=\\\\d)\\\\1*$'}}}");
        return new Target(
                Stream.concat(rare, Stream.generate(random::query).limit(30))
                        .map(MemoryDocuments::json)
                        .toList(),
                input -> page(documents, input, page(documents, input, "", 3), 3));
    }

    /** The input is the bookmark before its encoding in base64. */
    static Target bookmark() {
        Documents documents = documents();
        List<ByteString> seeds = SORTS.stream()
                .flatMap(sort -> IntStream.range(1, 6).mapToObj(size -> page(documents, json(sort), "", size)))
                .map(text -> ByteString.copyFrom(Base64.getUrlDecoder().decode(text)))
                .toList();
        // A fuzzer gets further with a term that is not compressed.
        ByteString plain = ByteString.fromHex("836c00000002680264000e73746172746b65795f646f6369646d000000016b"
                + "680264000873746172746b65796c0000000261016801" + "6a6a6a");
        return new Target(Stream.concat(seeds.stream(), Stream.of(plain)).toList(), input -> {
            String text = Base64.getUrlEncoder().withoutPadding().encodeToString(input.toByteArray());
            SORTS.forEach(sort -> page(documents, json(sort), text, 3));
        });
    }

    static Target index() {
        Document document = new Document(KEY, json("{'a':1,'b':'x','c':{'d':[]},'e':[null]}"), JsonLibrary.FIRST);
        return new Target(
                RandomQueries.INDEXES.stream().map(MemoryDocuments::json).toList(), input -> {
                    IndexDefinition index;
                    try {
                        index = IndexDefinition.parse(input);
                    } catch (QueryException refused) {
                        return;
                    }
                    String unused = index.layout() + index.admits(document) + index.entry(KEY, document);
                });
    }

    static Target document() {
        RandomQueries random = new RandomQueries(3);
        return new Target(
                Stream.generate(random::document)
                        .limit(10)
                        .map(MemoryDocuments::json)
                        .toList(),
                input -> {
                    for (JsonLibrary library : JsonLibrary.values()) {
                        Document document = new Document(KEY, Document.normalForm(input, library), library);
                        for (IndexDefinition index : INDEXES) {
                            String unused = "" + index.admits(document) + index.entry(KEY, document);
                        }
                    }
                });
    }
}
