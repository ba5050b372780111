package dev.grapevine.laboratory.bench.features;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetHistoryForKey;
import org.hyperledger.fabric.protos.peer.GetQueryResult;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.GetStateByRange;
import org.hyperledger.fabric.protos.peer.PurgePrivateState;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.QueryStateClose;
import org.hyperledger.fabric.protos.peer.QueryStateNext;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.WriteBatchState;
import org.hyperledger.fabric.protos.peer.WriteRecord;

/**
 * The functions of the measured chaincode. Their arguments are a collection, the number of the first key, a number of keys, and for
 * writes the bytes of a value. Each function returns the number of values that it has found or written.
 */
final class FeatureScript {
    static final int VALUE_BYTES = 100;

    /** Fabric accepts no more writes in one batch. */
    private static final int BATCH = 1000;

    private FeatureScript() {}

    /** The keys sort like their numbers. */
    static String key(int number) {
        return "k" + (10_000_000 + number);
    }

    static CompletableFuture<Response> run(Invocation call) {
        return count(call, call.argument(1), number(call, 2), number(call, 3))
                .thenApply(count -> Invocation.success(ByteString.copyFromUtf8(count.toString())));
    }

    private static CompletableFuture<Integer> count(Invocation call, String collection, int first, int keys) {
        return switch (call.argument(0)) {
            case "get" ->
                sum(
                        keys,
                        index -> call.request(
                                        ChaincodeMessage.Type.GET_STATE,
                                        GetState.newBuilder()
                                                .setCollection(collection)
                                                .setKey(key(first + index)))
                                .thenApply(value -> value.isEmpty() ? 0 : 1));
            case "put" -> {
                call.emit("written");
                int bytes = number(call, 4);
                yield sum(
                        keys,
                        index -> call.put(collection, key(first + index), ValidChains.newValue(bytes))
                                .thenApply(done -> 1));
            }
            case "batch" ->
                sum(
                        Math.ceilDiv(keys, BATCH),
                        index -> batch(call, collection, first + index * BATCH, Math.min(BATCH, keys - index * BATCH)));
            case "purge" ->
                call.request(
                                ChaincodeMessage.Type.PURGE_PRIVATE_DATA,
                                PurgePrivateState.newBuilder()
                                        .setCollection(collection)
                                        .setKey(key(first)))
                        .thenApply(done -> 1);
            case "range" ->
                results(
                        call,
                        ChaincodeMessage.Type.GET_STATE_BY_RANGE,
                        GetStateByRange.newBuilder()
                                .setCollection(collection)
                                .setStartKey(key(first))
                                .setEndKey(key(first + keys)));
            case "history" ->
                results(
                        call,
                        ChaincodeMessage.Type.GET_HISTORY_FOR_KEY,
                        GetHistoryForKey.newBuilder().setKey(key(first)));
            // The package has an index of the field "serial", and none of the field "copy".
            case "serial", "copy" ->
                results(
                        call,
                        ChaincodeMessage.Type.GET_QUERY_RESULT,
                        GetQueryResult.newBuilder()
                                .setQuery("{\"selector\":{\"" + call.argument(0) + "\":{\"$gte\":" + first + ",\"$lt\":"
                                        + (first + keys) + "}}}"));
            default -> throw new IllegalArgumentException("unknown function " + call.argument(0));
        };
    }

    private static int number(Invocation call, int argument) {
        return Integer.parseInt(call.argument(argument));
    }

    /** Makes one request after the other. */
    private static CompletableFuture<Integer> sum(int requests, IntFunction<CompletableFuture<Integer>> request) {
        CompletableFuture<Integer> total = completedFuture(0);
        for (int index = 0; index < requests; index++) {
            int next = index;
            total = total.thenCompose(before -> request.apply(next).thenApply(more -> before + more));
        }
        return total;
    }

    private static CompletableFuture<Integer> batch(Invocation call, String collection, int first, int keys) {
        WriteBatchState.Builder batch = WriteBatchState.newBuilder();
        for (int index = 0; index < keys; index++) {
            batch.addRecBuilder()
                    .setType(WriteRecord.Type.PUT_STATE)
                    .setCollection(collection)
                    .setKey(key(first + index))
                    .setValue(ValidChains.newValue(VALUE_BYTES));
        }
        return call.request(ChaincodeMessage.Type.WRITE_BATCH_STATE, batch).thenApply(done -> keys);
    }

    /** Reads all results of a query and closes it, as Fabric's shims do. */
    private static CompletableFuture<Integer> results(
            Invocation call, ChaincodeMessage.Type type, MessageLite.Builder request) {
        return call.request(type, request).thenCompose(payload -> {
            QueryResponse page = Invocation.parse(payload, QueryResponse.parser());
            int found = page.getResultsCount();
            return page.getHasMore()
                    ? results(
                                    call,
                                    ChaincodeMessage.Type.QUERY_STATE_NEXT,
                                    QueryStateNext.newBuilder().setId(page.getId()))
                            .thenApply(more -> found + more)
                    : call.request(
                                    ChaincodeMessage.Type.QUERY_STATE_CLOSE,
                                    QueryStateClose.newBuilder().setId(page.getId()))
                            .thenApply(closed -> found);
        });
    }
}
