package dev.grapevine.cli.dev;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.Json;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.report.TransactionText;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.access.KeyValue;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Printable;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads the data of the web page for one request. Control characters are escaped here, and the page inserts everything as text.
 *
 * @param query the request's parameters
 */
record LedgerViews(DevNetwork network, Map<String, String> query) {
    private static final String DEFINITIONS = DefinitionKeys.METADATA;
    private static final int CHAINCODES = 1_000;
    private static final int BLOCKS = 25;
    private static final int KEYS = 50;
    private static final int VALUE_BYTES = 4 << 10;

    /** Lists the channels with their members, chaincodes and collections. */
    ObjectNode channels() throws IOException {
        ObjectNode all = Json.object();
        for (ChannelId channel : network.layout().channels()) {
            ObjectNode json = all.putObject(channel.name());
            ObjectNode heights = json.putObject("heights");
            ObjectNode chaincodes = json.putObject("chaincodes");
            List<Organisation> members = network.layout().members(channel);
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

    /** Lists the newest blocks below the parameter {@code before}. */
    ObjectNode blocks() throws IOException {
        ChannelLedger ledger = ledger();
        long end = parameter("before").isEmpty()
                ? ledger.height()
                : Math.min(ledger.height(), Long.parseLong(parameter("before")));
        ObjectNode json = Json.object();
        ArrayNode blocks = json.putArray("blocks");
        for (long above = end; above > 0 && end - above < BLOCKS; above--) {
            Outcomes.await(ledger.block(above - 1), "the ledger").ifPresent(block -> {
                ArrayNode transactions = blocks.addObject()
                        .put("number", block.number())
                        .put("hash", Hex.of(block.hash()))
                        .putArray("transactions");
                block.transactions().forEach(transaction -> describe(transaction, ledger, transactions.addObject()));
            });
        }
        return json;
    }

    private static void describe(CommittedTransaction transaction, ChannelLedger ledger, ObjectNode json) {
        TransactionText text = new TransactionText(transaction);
        json.put("position", transaction.place().toString())
                .put("id", name(transaction.id()))
                .put(
                        "time",
                        transaction.timestamp().truncatedTo(ChronoUnit.SECONDS).toString())
                .put("creator", name(transaction.creator().organisation()))
                .put("code", transaction.code().name())
                .put("call", text.call())
                .put("result", text.result())
                .put("explanation", text.explanation(ledger))
                .put(
                        "reads",
                        list(
                                transaction.reads(),
                                read -> name(read.key())
                                        + read.version()
                                                .map(version -> " at version " + version)
                                                .orElse(" (absent)")))
                .put(
                        "writes",
                        list(
                                transaction.writes(),
                                write -> name(write.key())
                                        + (write.isDeletion()
                                                ? " (deleted)"
                                                : " = " + ClientText.value(write.value()))));
        transaction
                .event()
                .filter(event -> transaction.isValid())
                .ifPresent(event -> json.putObject("event")
                        .put("chaincode", name(event.chaincode()))
                        .put("name", name(event.name()))
                        .put("payload", value(event.payload())));
    }

    private static <T> String list(List<T> items, Function<T, String> line) {
        return items.stream().limit(KEYS).map(line).collect(Collectors.joining("\n"))
                + (items.size() > KEYS ? "\n… and " + (items.size() - KEYS) + " more" : "");
    }

    /** Lists the keys of a chaincode or a collection from the parameter {@code start} on, and the start of the next page. */
    ObjectNode state() throws IOException {
        ObjectNode json = Json.object();
        ArrayNode keys = json.putArray("keys");
        Optional<KeyValue> next = firstFrom(parameter("start"));
        while (next.isPresent() && keys.size() < KEYS) {
            KeyValue entry = next.get();
            keys.addObject()
                    .put("key", name(entry.key()))
                    .put("value", value(entry.value()))
                    .put("version", entry.version().toString());
            next = firstFrom(entry.key() + "\0");
        }
        next.ifPresent(entry -> json.put("next", entry.key()));
        return json;
    }

    /** Keys are read one at a time, because each value may be large. */
    private Optional<KeyValue> firstFrom(String start) throws IOException {
        String chaincode = parameter("chaincode");
        String collection = parameter("collection");
        return collection.isEmpty()
                ? Outcomes.await(ledger().range(chaincode, start, "", 1), "the ledger").stream()
                        .findFirst()
                : Outcomes.await(ledger().rangePrivate(chaincode, collection, start, "", 1), "the ledger").stream()
                        .map(entry -> new KeyValue(entry.key(), entry.value(), entry.version()))
                        .findFirst();
    }

    private ChannelLedger ledger() {
        return network.ledger(parameter("channel"), parameter("organisation"));
    }

    private String parameter(String name) {
        return query.getOrDefault(name, "");
    }

    private static String name(String text) {
        return ClientText.of(ByteString.copyFromUtf8(text));
    }

    private static String value(ByteString value) {
        ByteString shown = value.substring(0, Math.min(value.size(), VALUE_BYTES));
        return (value.isValidUtf8() ? Printable.lines(shown.toStringUtf8()) : "0x" + Hex.of(shown))
                + (value.size() > VALUE_BYTES ? "… (" + value.size() + " bytes)" : "");
    }
}
