package dev.grapevine.interop.chaincode;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.hyperledger.fabric.contract.Context;
import org.hyperledger.fabric.contract.ContractInterface;
import org.hyperledger.fabric.contract.annotation.Contract;
import org.hyperledger.fabric.contract.annotation.Default;
import org.hyperledger.fabric.contract.annotation.Transaction;
import org.hyperledger.fabric.shim.ChaincodeStub;
import org.hyperledger.fabric.shim.ledger.KeyModification;
import org.hyperledger.fabric.shim.ledger.KeyValue;
import org.hyperledger.fabric.shim.ledger.QueryResultsIterator;
import org.hyperledger.fabric.shim.ledger.QueryResultsIteratorWithMetadata;

/**
 * A contract on the official Java shim that runs programs of {@link RandomPrograms}, and returns all that it has read. {@code twin.js} does
 * the same on Node.js.
 */
@Contract(name = "twin")
@Default
public final class TwinContract implements ContractInterface {
    private static final String COLLECTION = "secrets";

    /** Runs a program: an operation on each line, its words parted by commas. */
    @Transaction
    public String run(Context context, String program) {
        List<String> read = new ArrayList<>();
        for (String line : program.split("\n", -1)) {
            try {
                read.add(operate(context.getStub(), line.split(",", -1)));
            } catch (Exception refusal) {
                read.add("refused");
            }
        }
        return String.join("\n", read);
    }

    private static String operate(ChaincodeStub stub, String[] words) throws Exception {
        String key = words[1];
        switch (words[0]) {
            case "put" -> stub.putStringState(key, words[2]);
            case "delete" -> stub.delState(key);
            case "tag" ->
                stub.putStringState(stub.createCompositeKey(key, words[2]).toString(), "tagged");
            case "guard" ->
                stub.setStateValidationParameter(key, Base64.getDecoder().decode(words[2]));
            case "keep" -> stub.putPrivateData(COLLECTION, key, words[2]);
            case "forget" -> stub.delPrivateData(COLLECTION, key);
            case "purge" -> stub.purgePrivateData(COLLECTION, key);
            case "event" -> stub.setEvent(key, words[2].getBytes(StandardCharsets.UTF_8));
            default -> {
                return read(stub, words);
            }
        }
        return "";
    }

    private static String read(ChaincodeStub stub, String[] words) throws Exception {
        String key = words[1];
        return switch (words[0]) {
            case "get" -> stub.getStringState(key);
            case "policy" -> text(stub.getStateValidationParameter(key));
            case "recall" -> stub.getPrivateDataUTF8(COLLECTION, key);
            case "hash" -> text(stub.getPrivateDataHash(COLLECTION, key));
            case "range" -> take(stub.getStateByRange(key, words[2]), words[3], TwinContract::text);
            case "tags" ->
                take(stub.getStateByPartialCompositeKey(stub.createCompositeKey(key)), words[2], TwinContract::text);
            case "secrets" -> take(stub.getPrivateDataByRange(COLLECTION, key, words[2]), words[3], TwinContract::text);
            case "history" -> take(stub.getHistoryForKey(key), words[2], TwinContract::text);
            case "page" -> page(stub.getStateByRangeWithPagination(key, words[2], Integer.parseInt(words[3]), ""));
            case "call" ->
                stub.invokeChaincodeWithStringArgs(key, "run", words[2].replace('|', ','))
                        .getStringPayload();
            default -> throw new AssertionError(words[0]);
        };
    }

    private static <T> String take(QueryResultsIterator<T> results, String most, Function<T, String> text)
            throws Exception {
        try (results) {
            StringBuilder taken = new StringBuilder();
            Iterator<T> each = results.iterator();
            for (int left = Integer.parseInt(most); left > 0 && each.hasNext(); left--) {
                taken.append(text.apply(each.next())).append(' ');
            }
            return taken.toString();
        }
    }

    private static String page(QueryResultsIteratorWithMetadata<KeyValue> results) throws Exception {
        try (results) {
            StringBuilder taken = new StringBuilder();
            results.forEach(result -> taken.append(text(result)).append(' '));
            return taken + results.getMetadata().getBookmark();
        }
    }

    private static String text(KeyValue result) {
        return result.getKey() + "=" + result.getStringValue();
    }

    private static String text(KeyModification change) {
        return change.getTxId() + "@" + change.getTimestamp() + "=" + change.getStringValue() + change.isDeleted();
    }

    private static String text(byte[] bytes) {
        return bytes == null ? "" : Base64.getEncoder().encodeToString(bytes);
    }
}
