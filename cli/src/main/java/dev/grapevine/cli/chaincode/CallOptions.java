package dev.grapevine.cli.chaincode;

import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.console.KeyText;
import dev.grapevine.cli.console.WrongUsage;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The function that {@code invoke} or {@code query} calls, with its arguments and transient data. */
final class CallOptions {
    private static final String NULL_ESCAPE = "\\u0000";

    @Option(
            names = {"-n", "--chaincode", "--name"},
            required = true,
            defaultValue = "${env:GRAPEVINE_CHAINCODE}",
            paramLabel = "NAME",
            description = "The chaincode (GRAPEVINE_CHAINCODE).")
    private String chaincode = "";

    @Parameters(
            arity = "1..*",
            paramLabel = "FUNCTION [ARGUMENT...]",
            description = "The function and its arguments, or Fabric's '{\"Args\":[\"FUNCTION\",\"ARGUMENT\"]}'.")
    private List<String> words = List.of();

    @Option(
            names = "--transient",
            paramLabel = "KEY=VALUE",
            description =
                    "Data for the chaincode that stays off the ledger, also as Fabric's '{\"KEY\":\"BASE64\"}'. Repeatable.")
    private List<String> transientData = new ArrayList<>();

    String chaincode() {
        return chaincode;
    }

    GatewayClient.Call call(boolean init) {
        try {
            ChaincodeInput input = GatewayClient.Call.of(chaincode, arguments()).input().toBuilder()
                    .setIsInit(init)
                    .build();
            return new GatewayClient.Call(chaincode, input, transientMap());
        } catch (JsonException e) {
            throw new WrongUsage(String.valueOf(e.getMessage()), e);
        }
    }

    private List<String> arguments() throws JsonException {
        if (words.size() > 1 || !isObject(words.get(0))) {
            return words.stream().map(CallOptions::unescapeCompositeKey).toList();
        }
        GoJson json = GoJson.parse("the JSON argument", ByteString.copyFromUtf8(words.get(0)));
        if (!json.otherKeys(List.of("Function", "Args")).isEmpty()
                || json.members().isEmpty()) {
            throw json.error("must have the keys \"Args\" or \"Function\" and no others");
        }
        List<String> arguments = new ArrayList<>();
        if (!json.field("Function").string().isEmpty()) {
            arguments.add(json.field("Function").string());
        }
        for (GoJson argument : json.field("Args").elements()) {
            arguments.add(argument.string());
        }
        return arguments;
    }

    /**
     * No shell can pass the U+0000 of a composite key or of a bookmark, so these are typed with escapes, as {@code ledger list} prints them.
     * In JSON the escapes are the contract's to read.
     */
    private static String unescapeCompositeKey(String word) {
        return word.contains(NULL_ESCAPE) && !isJson(word) ? new KeyText().convert(word) : word;
    }

    private static boolean isJson(String word) {
        try {
            GoJson.parse("argument", ByteString.copyFromUtf8(word));
            return true;
        } catch (JsonException notJson) {
            return false;
        }
    }

    private static boolean isObject(String word) {
        return word.stripLeading().startsWith("{");
    }

    private Map<String, ByteString> transientMap() throws JsonException {
        Map<String, ByteString> data = new TreeMap<>();
        for (String entry : transientData) {
            int equals = entry.indexOf('=');
            if (isObject(entry)) {
                GoJson json = GoJson.parse("--transient", ByteString.copyFromUtf8(entry));
                for (Map.Entry<String, GoJson> member : json.members().entrySet()) {
                    data.put(member.getKey(), base64(member.getValue()));
                }
            } else if (equals < 0) {
                throw new WrongUsage("--transient needs KEY=VALUE or a JSON object");
            } else {
                data.put(entry.substring(0, equals), ByteString.copyFromUtf8(entry.substring(equals + 1)));
            }
        }
        return data;
    }

    /** Go ignores line breaks in base64 and demands the padding, which keeps most plain words from passing as base64. */
    private static ByteString base64(GoJson value) throws JsonException {
        String text = value.string().replace("\r", "").replace("\n", "");
        if (text.length() % 4 != 0 || !text.matches("[A-Za-z0-9+/]*+={0,2}")) {
            throw value.error("is not base64; to send plain text, use --transient KEY=VALUE");
        }
        return ByteString.copyFrom(Base64.getDecoder().decode(text));
    }
}
