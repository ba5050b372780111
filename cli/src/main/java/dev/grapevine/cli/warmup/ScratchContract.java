package dev.grapevine.cli.warmup;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.crypto.policy.SignaturePolicy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetHistoryForKey;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.GetStateByRange;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.QueryStateClose;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/** The warm-up's chaincode. Both peers must endorse its transactions and hold its private data, so that they call each other. */
final class ScratchContract {
    static final String NAME = "scripted";
    static final int SMALL_VALUE = 200;

    private static final String COLLECTION = "private";
    private static final int KEYS = 20;

    private ScratchContract() {}

    static ApproveChaincodeDefinitionForMyOrgArgs.Builder definition(String mspId) {
        MSPPrincipal peer = SignaturePolicy.role(mspId, MSPRoleType.PEER);
        var definition = ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName(NAME)
                .setVersion("1")
                .setSequence(1)
                .setValidationParameter(ApplicationPolicy.newBuilder()
                        .setSignaturePolicy(SignaturePolicy.outOf(2, List.of(peer, peer)))
                        .build()
                        .toByteString());
        definition
                .getCollectionsBuilder()
                .addConfigBuilder()
                .getStaticCollectionConfigBuilder()
                .setName(COLLECTION)
                .setRequiredPeerCount(1)
                .setMaximumPeerCount(1)
                .getMemberOrgsPolicyBuilder()
                .setSignaturePolicy(SignaturePolicy.outOf(1, List.of(SignaturePolicy.role(mspId, MSPRoleType.MEMBER))));
        return definition;
    }

    /** Returns a call that writes all keys that the other calls read. */
    static GatewayClient.Call fill(boolean isPrivate) {
        return call("fill", isPrivate, SMALL_VALUE);
    }

    /** Returns a call that reads a key, writes a key of the transaction's own, and emits an event. */
    static GatewayClient.Call write(int bytes, boolean isPrivate) {
        return call("write", isPrivate, bytes);
    }

    static GatewayClient.Call read(boolean isPrivate) {
        return call("read", isPrivate, 0);
    }

    static GatewayClient.Call range(boolean isPrivate) {
        return call("range", isPrivate, 0);
    }

    static GatewayClient.Call history() {
        return call("history", false, 0);
    }

    private static GatewayClient.Call call(String function, boolean isPrivate, int bytes) {
        return GatewayClient.Call.of(
                NAME, List.of(function, isPrivate ? COLLECTION : Invocation.PUBLIC, "v".repeat(bytes)));
    }

    static CompletableFuture<Response> transact(Invocation invocation) {
        String collection = invocation.argument(1);
        String key = key(Math.floorMod(invocation.call().getTxid().hashCode(), KEYS));
        CompletableFuture<ByteString> result = switch (invocation.argument(0)) {
            case "fill" -> fill(invocation, collection, 0);
            case "write" -> write(invocation, collection, key);
            case "read" -> read(invocation, collection, key);
            case "range" ->
                query(
                        invocation,
                        ChaincodeMessage.Type.GET_STATE_BY_RANGE,
                        GetStateByRange.newBuilder()
                                .setCollection(collection)
                                .setStartKey(key)
                                .setEndKey(key(KEYS)));
            default ->
                query(
                        invocation,
                        ChaincodeMessage.Type.GET_HISTORY_FOR_KEY,
                        GetHistoryForKey.newBuilder().setKey(key));
        };
        return result.thenApply(Invocation::success);
    }

    /** These keys sort after all transaction IDs, so no transaction writes into a range that another one reads. */
    private static String key(int number) {
        return "key-" + (char) ('a' + number);
    }

    private static CompletableFuture<ByteString> fill(Invocation invocation, String collection, int number) {
        CompletableFuture<ByteString> written =
                invocation.put(collection, key(number), invocation.call().getPayload());
        return number + 1 == KEYS ? written : written.thenCompose(done -> fill(invocation, collection, number + 1));
    }

    private static CompletableFuture<ByteString> write(Invocation invocation, String collection, String read) {
        invocation.emit("written");
        return read(invocation, collection, read)
                .thenCompose(value -> invocation.put(
                        collection,
                        invocation.call().getTxid(),
                        invocation.call().getPayload()));
    }

    private static CompletableFuture<ByteString> read(Invocation invocation, String collection, String key) {
        return invocation.request(
                ChaincodeMessage.Type.GET_STATE,
                GetState.newBuilder().setCollection(collection).setKey(key));
    }

    private static CompletableFuture<ByteString> query(
            Invocation invocation, ChaincodeMessage.Type type, MessageLite.Builder request) {
        return invocation
                .request(type, request)
                .thenCompose(results -> invocation.request(
                        ChaincodeMessage.Type.QUERY_STATE_CLOSE,
                        QueryStateClose.newBuilder()
                                .setId(Invocation.parse(results, QueryResponse.parser())
                                        .getId())));
    }
}
