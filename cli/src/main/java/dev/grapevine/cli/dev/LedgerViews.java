package dev.grapevine.cli.dev;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.Json;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.check.Finding;
import dev.grapevine.devnet.report.ProposalReport;
import dev.grapevine.devnet.report.TransactionText;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.CommittedBlock;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.access.KeyValue;
import dev.grapevine.ledger.access.PrivateKeyValue;
import dev.grapevine.ledger.access.QueryPage;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.query.QueryExecution;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Reads the data of the web page for one request.
 *
 * @param query the request's parameters
 */
record LedgerViews(DevNetwork network, Map<String, String> query) {
    private static final String DEFINITIONS = DefinitionKeys.METADATA;
    private static final int CHAINCODES = 1_000;
    private static final int BLOCKS = 25;
    private static final int KEYS = 50;

    /** Lists the channels with their members, users, chaincodes and collections. */
    ObjectNode channels() throws IOException {
        ObjectNode all = Json.object();
        for (ChannelId channel : network.layout().channels()) {
            ObjectNode json = all.putObject(channel.name());
            ObjectNode heights = json.putObject("heights");
            ObjectNode chaincodes = json.putObject("chaincodes");
            List<Organisation> members = network.layout().members(channel);
            ObjectNode users = json.putObject("users");
            members.forEach(member -> network.layout().users(member).forEach(users.putArray(member.name())::add));
            members.forEach(member -> heights.put(
                    member.name(), network.ledger(channel.name(), member.name()).height()));
            for (String name :
                    definedIn(network.ledger(channel.name(), members.get(0).name()))) {
                ArrayNode collections = chaincodes.putArray(name);
                network.contracts().stream()
                        .filter(contract -> contract.spec().name().equals(name))
                        .flatMap(contract -> contract.definition().approval().getCollections().getConfigList().stream())
                        .forEach(each ->
                                collections.add(each.getStaticCollectionConfig().getName()));
                members.forEach(member -> collections.add("_implicit_org_" + member.mspId()));
            }
        }
        return all;
    }

    private static List<String> definedIn(ChannelLedger ledger) throws IOException {
        return Outcomes.await(
                        ledger.range(DefinitionKeys.LIFECYCLE, DEFINITIONS, DEFINITIONS + "~", CHAINCODES),
                        "the ledger")
                .stream()
                .map(entry -> entry.key().substring(DEFINITIONS.length()))
                .toList();
    }

    /** Lists the findings of the checks, and the latest proposals that have reached no block. */
    ObjectNode problems() {
        ObjectNode json = Json.object();
        ArrayNode problems = json.putArray("problems");
        for (Finding finding : network.findingsSoFar()) {
            problems.addObject().put("text", finding.toString());
        }
        for (ProposalReport.Failure failure : network.failedProposals()) {
            problems.addObject().put("time", PageText.time(failure.time())).put("text", failure.line());
        }
        return json;
    }

    /** Lists the newest blocks below the parameter {@code before}. */
    ObjectNode blocks() throws IOException {
        ChannelLedger ledger = ledger();
        long end = parameter("before").isEmpty()
                ? ledger.height()
                : Math.min(ledger.height(), Long.parseLong(parameter("before")));
        ObjectNode json = Json.object();
        ArrayNode blocks = json.putArray("blocks");
        for (long above = end; above > 0 && end - above < BLOCKS; above--) {
            Optional<CommittedBlock> block = Outcomes.await(ledger.block(above - 1), "the ledger");
            if (block.isPresent()) {
                ArrayNode transactions = blocks.addObject()
                        .put("number", block.get().number())
                        .put("hash", Hex.of(block.get().hash()))
                        .putArray("transactions");
                for (CommittedTransaction transaction : block.get().transactions()) {
                    transactions.add(new TransactionView(transaction, ledger).json());
                }
            }
        }
        return json;
    }

    /** Lists the keys of a chaincode or a collection from the parameter {@code start} on, and the start of the next page. */
    ObjectNode state() throws IOException {
        ObjectNode json = Json.object();
        ArrayNode keys = json.putArray("keys");
        Optional<KeyValue> next = firstFrom(parameter("start"));
        while (next.isPresent() && keys.size() < KEYS) {
            KeyValue entry = next.get();
            keys.add(row(entry));
            next = firstFrom(entry.key() + "\0");
        }
        next.ifPresent(entry -> json.put("next", entry.key()));
        return json;
    }

    /** Lists a page of the results of the rich query in the parameter {@code query}, from the bookmark in {@code start} on. */
    ObjectNode richQuery() throws IOException {
        String chaincode = parameter("chaincode");
        String collection = parameter("collection");
        return collection.isEmpty()
                ? results(ledger().query(chaincode, parameter("query"), KEYS, parameter("start")), entry -> entry)
                : results(
                        ledger().queryPrivate(chaincode, collection, parameter("query"), KEYS, parameter("start")),
                        LedgerViews::plain);
    }

    private static <T> ObjectNode results(CompletableFuture<QueryPage<T>> running, Function<T, KeyValue> entry)
            throws IOException {
        QueryPage<T> page = Outcomes.await(running, "the query");
        ObjectNode json = Json.object();
        json.putArray("keys")
                .addAll(page.results().stream().map(entry).map(LedgerViews::row).toList());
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

    /** Lists the newest changes of the public key in the parameter {@code key}. */
    ObjectNode history() throws IOException {
        ChannelLedger ledger = ledger();
        ObjectNode json = Json.object();
        ArrayNode changes = json.putArray("changes");
        for (KeyModification change :
                Outcomes.await(ledger.history(parameter("chaincode"), parameter("key"), KEYS), "the ledger")) {
            changes.addObject()
                    .put("version", change.version().toString())
                    .put("time", PageText.time(change.timestamp()))
                    .put(
                            "call",
                            Outcomes.await(ledger.transaction(change.transactionId()), "the ledger")
                                    .map(transaction -> new TransactionText(transaction).call())
                                    .orElse(""))
                    .put("value", change.isDeletion() ? "(deleted)" : PageText.value(change.value()));
        }
        return json;
    }

    /** The member {@code exactKey} is for further requests, and is not shown. */
    private static ObjectNode row(KeyValue entry) {
        return Json.object()
                .put("key", PageText.name(entry.key()))
                .put("exactKey", entry.key())
                .put("value", PageText.value(entry.value()))
                .put("version", entry.version().toString());
    }

    private static KeyValue plain(PrivateKeyValue entry) {
        return new KeyValue(entry.key(), entry.value(), entry.version());
    }

    /** Keys are read one at a time, because each value may be large. */
    private Optional<KeyValue> firstFrom(String start) throws IOException {
        String chaincode = parameter("chaincode");
        String collection = parameter("collection");
        return collection.isEmpty()
                ? Outcomes.await(ledger().range(chaincode, start, "", 1), "the ledger").stream()
                        .findFirst()
                : Outcomes.await(ledger().rangePrivate(chaincode, collection, start, "", 1), "the ledger").stream()
                        .map(LedgerViews::plain)
                        .findFirst();
    }

    private ChannelLedger ledger() {
        return network.ledger(parameter("channel"), parameter("organisation"));
    }

    private String parameter(String name) {
        return query.getOrDefault(name, "");
    }
}
