package dev.grapevine.cli.dev;

import static dev.grapevine.cli.dev.PageQuery.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Comparators;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.Json;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.ledger.access.KeyValue;
import dev.grapevine.ledger.access.PrivateKeyValue;
import dev.grapevine.ledger.access.QueryPage;
import dev.grapevine.ledger.query.QueryExecution;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the keys of a chaincode or a collection for the web page. */
record StateViews(PageQuery query) {
    private static final int KEYS = 50;
    private static final int PARTS = 20;
    private static final int PAGE_BYTES = 2 << 20;

    /** This character begins a composite key, and ends each of its parts. */
    private static final String SEPARATOR = "\0";

    /**
     * Lists the keys with the parameter {@code prefix} from {@code start} on, and the start of the next page. A prefix that is not composite
     * also matches the first part of composite keys.
     */
    ObjectNode state() throws IOException {
        ObjectNode json = Json.object();
        ArrayNode keys = json.putArray("keys");
        Optional<KeyValue> next = firstMatch(query.get("start"));
        long bytes = 0;
        while (next.isPresent() && keys.size() < KEYS && bytes < PAGE_BYTES) {
            KeyValue entry = next.get();
            keys.add(row(entry));
            bytes += entry.value().size();
            next = firstMatch(entry.key() + "\0");
        }
        next.ifPresent(entry -> json.put("next", entry.key()));
        addParts(json);
        return explainingAbsence(json);
    }

    /** Lists the distinct parts with which composite keys continue the prefix, and skips the keys below each. */
    private void addParts(ObjectNode json) throws IOException {
        String prefix = compositePrefix();
        int begin = prefix.lastIndexOf(SEPARATOR) + 1;
        ArrayNode parts = json.putArray("parts");
        Optional<KeyValue> next = firstWith(prefix, "");
        for (int read = 0; next.isPresent() && read < PARTS; read++) {
            String key = next.get().key();
            int end = key.indexOf(SEPARATOR, begin);
            if (end >= 0) {
                parts.add(key.substring(begin, end));
            }
            next = firstWith(prefix, end < 0 ? key + "\0" : key.substring(0, end) + "\1");
        }
        json.put("moreParts", next.isPresent());
    }

    private ObjectNode explainingAbsence(ObjectNode page) throws IOException {
        List<String> members =
                new ChannelsView(query.network()).membersOf(query.get("chaincode"), query.get("collection"));
        Organisation own = query.network().layout().organisation(query.get("organisation"));
        return members.isEmpty() || members.contains(own.mspId().name())
                ? page
                : page.put(
                        "note",
                        own.name()
                                + " is no member of this collection, so its peer receives only hashes. Choose a member to see the values: "
                                + String.join(", ", members) + ".");
    }

    /** Lists a page of the results of the rich query in the parameter {@code query}, from the bookmark in {@code start} on. */
    ObjectNode richQuery() throws IOException {
        String chaincode = query.get("chaincode");
        String collection = query.get("collection");
        ObjectNode page = collection.isEmpty()
                ? results(query.ledger().query(chaincode, query.get("query"), KEYS, query.get("start")), entry -> entry)
                : results(
                        query.ledger()
                                .queryPrivate(chaincode, collection, query.get("query"), KEYS, query.get("start")),
                        StateViews::plain);
        return explainingAbsence(page);
    }

    private static <T> ObjectNode results(CompletableFuture<QueryPage<T>> running, Function<T, KeyValue> entry)
            throws IOException {
        QueryPage<T> page = Outcomes.await(running, "the query");
        ObjectNode json = Json.object();
        json.putArray("keys")
                .addAll(page.results().stream().map(entry).map(StateViews::row).toList());
        if (!page.bookmark().isEmpty()) {
            json.put("next", page.bookmark());
        }
        QueryExecution execution = page.execution();
        return json.put(
                "note",
                "The query has read " + execution.documentsRead() + " documents "
                        + (execution.access() == QueryExecution.Access.INDEX
                                ? "from the index " + execution.index()
                                : "without an index")
                        + execution
                                .betterIndex()
                                .map(index -> ". This index would help: " + index)
                                .orElse("."));
    }

    private static ObjectNode row(KeyValue entry) {
        return Json.object()
                .put("key", PageText.name(entry.key()))
                .put("exactKey", entry.key())
                .put("value", PageText.value(entry.value()))
                .put("version", entry.version().toString())
                .set("exactValue", PageText.exact(entry.value()));
    }

    private static KeyValue plain(PrivateKeyValue entry) {
        return new KeyValue(entry.key(), entry.value(), entry.version());
    }

    private String compositePrefix() {
        String prefix = query.get("prefix");
        return prefix.startsWith(SEPARATOR) ? prefix : SEPARATOR + prefix;
    }

    /** Composite keys precede all others. */
    private Optional<KeyValue> firstMatch(String start) throws IOException {
        Optional<KeyValue> composite = firstWith(compositePrefix(), start);
        return composite.isPresent() ? composite : firstWith(query.get("prefix"), start);
    }

    /** Keys are read one at a time, because each value may be large. */
    private Optional<KeyValue> firstWith(String prefix, String start) throws IOException {
        String chaincode = query.get("chaincode");
        String collection = query.get("collection");
        String from = Comparators.max(
                        ByteString.copyFromUtf8(prefix),
                        ByteString.copyFromUtf8(start),
                        ByteString.unsignedLexicographicalComparator())
                .toStringUtf8();
        Stream<KeyValue> first = collection.isEmpty()
                ? await(query.ledger().range(chaincode, from, "", 1)).stream()
                : await(query.ledger().rangePrivate(chaincode, collection, from, "", 1)).stream()
                        .map(StateViews::plain);
        return first.filter(entry -> entry.key().startsWith(prefix)).findFirst();
    }
}
