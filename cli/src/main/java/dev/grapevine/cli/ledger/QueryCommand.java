package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.client.StateClient;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.KeyText;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.proto.state.QueryResults;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a rich query from the shell, or explains how the peer executes it. */
@Command(
        name = "query",
        description = {
            "Run a rich query over the keys of a chaincode, and show the results in the order in which the chaincode would get them.",
            "The peer must have stateDatabase: CouchDB."
        },
        mixinStandardHelpOptions = true)
final class QueryCommand implements Runnable {
    private static final int PAGE = 1000;

    @Mixin
    private ChaincodeOptions chaincode = new ChaincodeOptions();

    @Option(names = "--collection", paramLabel = "NAME", description = LedgerCommand.COLLECTION)
    private @Nullable String collection;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Stop after this many results. As in Fabric, a limit in the query is ignored.")
    private long limit = Long.MAX_VALUE;

    @Option(
            names = "--explain",
            description =
                    "Instead of the results, show the index that was used, the documents that were read, and an index that would help.")
    private boolean explain;

    @Parameters(paramLabel = "QUERY", description = "The query in CouchDB's JSON syntax, with a selector.")
    private String query = "";

    @Override
    public void run() {
        if (limit < 1) {
            throw new WrongUsage("--limit must be at least 1");
        }
        chaincode.tell(this::read);
    }

    private void read(StateClient state) {
        QueryResults first = null;
        String bookmark = "";
        long results = 0;
        long documentsRead = 0;
        do {
            QueryResults page = state.query(collection, query, (int) Math.min(PAGE, limit - results), bookmark);
            if (!explain) {
                page.getKeysList().forEach(key -> LedgerCommand.print(chaincode, key, KeyText.of(key.getKey()) + "\t"));
            }
            first = first == null ? page : first;
            results += page.getKeysCount();
            documentsRead += page.getDocumentsRead();
            bookmark = page.getBookmark();
        } while (!bookmark.isEmpty() && results < limit);
        if (explain) {
            explain(first, results, documentsRead);
        }
    }

    private void explain(QueryResults plan, long results, long documentsRead) {
        ObjectNode json = Json.object()
                .put("index", plan.getIndex())
                .put("access", plan.getAccess())
                .put("documents_read", documentsRead)
                .put("results", results)
                .put("use_index_ignored", plan.getUseIndexIgnored());
        String text = "index           %s (%s)\ndocuments read  %d\nresults         %d"
                .formatted(plan.getIndex(), describe(plan.getAccess()), documentsRead, results);
        if (plan.getUseIndexIgnored()) {
            text += "\nuse_index       ignored, because no such index can serve the query";
        }
        if (!plan.getBetterIndex().isEmpty()) {
            json.put("better_index", plan.getBetterIndex());
            text += "\nbetter index    " + plan.getBetterIndex();
        }
        chaincode.node().print(json, text);
    }

    private static String describe(String access) {
        return switch (access) {
            case "index" -> "a range of the index";
            case "key_range" -> "a range of keys";
            case "full_scan" -> "a full scan";
            case "sorted_scan" -> "a full scan, because the index is still being built";
            case "none" -> "not read, because the selector contradicts itself";
            default -> access;
        };
    }
}
