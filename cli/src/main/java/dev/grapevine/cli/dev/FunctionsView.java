package dev.grapevine.cli.dev;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.console.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Converts the metadata of Fabric's contract APIs for Go, Node.js and Java into one list of functions. */
record FunctionsView(JsonNode metadata, ParameterNames names) {
    private static final String SYSTEM_CONTRACT = "org.hyperledger.fabric";
    private static final Pattern QUERY_TAG = Pattern.compile("(?i)evaluate(Tx)?|query");
    private static final Pattern QUERY_NAME = Pattern.compile("(?i:get|read|query|list|find)([A-Z_].*)?|.*Exists");
    private static final Pattern NUMBERED = Pattern.compile("(arg|param)\\d+");

    /** A chaincode without a contract API may return anything, and then has no functions. */
    static FunctionsView of(String metadata, ParameterNames names) {
        try {
            return new FunctionsView(new ObjectMapper().readTree(metadata), names);
        } catch (JacksonException notJson) {
            return new FunctionsView(Json.object(), names);
        }
    }

    /** Returns an empty list, with the reason for which a chaincode has refused the request. */
    static ObjectNode refused(String message) {
        ObjectNode json = Json.object();
        json.putArray("functions");
        if (message.contains("classToPlain")) {
            return json.put(
                    "note",
                    "The contract cannot list its functions with class-transformer 0.4.1. Run 'npm install --save-exact class-transformer@0.4.0'.");
        }
        return json.put("refusal", Printable.of(message));
    }

    ObjectNode json() {
        Map<String, JsonNode> contracts = new TreeMap<>();
        metadata.path("contracts").forEachEntry(contracts::put);
        contracts.remove(SYSTEM_CONTRACT);
        ObjectNode json = Json.object();
        ArrayNode functions = json.putArray("functions");
        contracts.forEach((name, contract) -> functions.addAll(functions(name, contract)));
        return json;
    }

    private List<ObjectNode> functions(String contractName, JsonNode contract) {
        // Java does not say which contract is the default, so its functions are called by their qualified names.
        boolean isDefault = contract.path("default").asBoolean()
                || contract.at("/contractInstance/default").asBoolean();
        // Plain JavaScript, and Go by default, mark every function as one to submit.
        boolean marksQueries = contract.path("transactions").valueStream().anyMatch(FunctionsView::isMarkedAsQuery);
        Map<String, ObjectNode> byName = new TreeMap<>();
        for (JsonNode function : contract.path("transactions")) {
            String name = function.path("name").asText();
            ObjectNode json = Json.object()
                    .put("contract", contractName)
                    .put("name", name)
                    .put("function", isDefault ? name : contractName + ":" + name)
                    .put(
                            "query",
                            marksQueries
                                    ? isMarkedAsQuery(function)
                                    : QUERY_NAME.matcher(name).matches());
            json.putArray("parameters")
                    .addAll(parameters(
                            name, function.path("parameters").valueStream().toList()));
            byName.put(name, json);
        }
        return List.copyOf(byName.values());
    }

    private static boolean isMarkedAsQuery(JsonNode function) {
        return Stream.of("tag", "tags")
                .flatMap(member -> function.path(member).valueStream())
                .map(JsonNode::asText)
                .anyMatch(QUERY_TAG.asMatchPredicate());
    }

    private List<ObjectNode> parameters(String function, List<JsonNode> parameters) {
        List<String> stated = parameters.stream()
                .map(parameter -> parameter.path("name").asText())
                .toList();
        List<String> shown = stated.stream().allMatch(NUMBERED.asMatchPredicate())
                ? names.of(function, stated.size()).orElse(stated)
                : stated;
        return IntStream.range(0, parameters.size())
                .mapToObj(i -> new ParameterType(parameters.get(i).path("schema"), metadata.at("/components/schemas"))
                        .json()
                        .put("name", shown.get(i)))
                .toList();
    }
}
