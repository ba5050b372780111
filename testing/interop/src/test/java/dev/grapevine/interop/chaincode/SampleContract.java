package dev.grapevine.interop.chaincode;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.DelState;
import org.hyperledger.fabric.protos.peer.GetHistoryForKey;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.Response;

/** The functions of the chaincode. */
final class SampleContract {
    /** The collection that both organisations keep. */
    static final String SHARED = "shared";
    /** The collection that Org2 alone keeps. */
    static final String OF_ORG2 = "org2";

    private static final String PUBLIC = "";
    private static final int OK = 200;
    private static final int FAILED = 500;

    private SampleContract() {}

    static void run(Simulation call) {
        Response.Builder response = Response.newBuilder();
        try {
            response.setStatus(OK).setPayload(call(call, call.arguments()));
        } catch (InvalidProtocolBufferException | RuntimeException e) {
            response.setStatus(FAILED).setMessage(String.valueOf(e.getMessage()));
        }
        call.complete(response.build());
    }

    private static ByteString call(Simulation call, List<String> arguments) throws InvalidProtocolBufferException {
        String key = arguments.get(1);
        return switch (arguments.get(0)) {
            case "get" -> existing(call.get(PUBLIC, key), key);
            case "has" ->
                ByteString.copyFromUtf8(Boolean.toString(!call.get(PUBLIC, key).isEmpty()));
            case "put" -> put(call, key, arguments.get(2));
            case "add" -> add(call, key, Long.parseLong(arguments.get(2)));
            case "history" -> history(call, key);
            case "keep" -> keep(call, key);
            case "recall" -> existing(call.get(SHARED, key), key);
            case "hide" -> hide(call, arguments.get(1), Integer.parseInt(arguments.get(2)));
            case "purge" -> purge(call, arguments.get(1));
            case "forget" -> forget(call, arguments.subList(1, arguments.size()));
            case "documents" -> DocumentPrograms.run(call, arguments.subList(1, arguments.size()));
            default -> throw new IllegalArgumentException("there is no function " + arguments.get(0));
        };
    }

    /** The first hundred changes of a key, without the ID that each peer gives its iterator. */
    private static ByteString history(Simulation call, String key) throws InvalidProtocolBufferException {
        ByteString changes = call.ask(
                ChaincodeMessage.Type.GET_HISTORY_FOR_KEY,
                GetHistoryForKey.newBuilder().setKey(key).build());
        return QueryResponse.parseFrom(changes).toBuilder().clearId().build().toByteString();
    }

    private static ByteString existing(ByteString value, String key) {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("there is no " + key);
        }
        return value;
    }

    /** Writes without reading, which never conflicts; the event has the key's name and carries the value. */
    private static ByteString put(Simulation call, String key, String value) {
        ByteString written = ByteString.copyFromUtf8(value);
        call.put(PUBLIC, key, written);
        call.event(key, written);
        return written;
    }

    /** Reads and writes, so that of two at once one conflicts. */
    private static ByteString add(Simulation call, String key, long more) {
        ByteString before = call.get(PUBLIC, key);
        long sum = more + (before.isEmpty() ? 0 : Long.parseLong(before.toStringUtf8()));
        return put(call, key, Long.toString(sum));
    }

    /** Writes the transient value {@code value} for both organisations, and {@code price} for Org2 alone. */
    private static ByteString keep(Simulation call, String key) throws InvalidProtocolBufferException {
        call.put(SHARED, key, call.transientValue("value"));
        call.put(OF_ORG2, key, call.transientValue("price"));
        return ByteString.EMPTY;
    }

    /** Writes the transient {@code value}, repeated so many times, under the transient {@code key}: arguments would be in the block. */
    private static ByteString hide(Simulation call, String collection, int times)
            throws InvalidProtocolBufferException {
        call.put(
                collection,
                call.transientValue("key").toStringUtf8(),
                ByteString.copyFromUtf8(
                        call.transientValue("value").toStringUtf8().repeat(times)));
        return ByteString.EMPTY;
    }

    /** Deletes keys of the collection that both organisations keep, and lists them under {@code forgotten} in the same write set. */
    private static ByteString forget(Simulation call, List<String> keys) {
        call.put(SHARED, "forgotten", ByteString.copyFromUtf8(keys.toString()));
        keys.forEach(key -> call.ask(
                ChaincodeMessage.Type.DEL_STATE,
                DelState.newBuilder().setCollection(SHARED).setKey(key).build()));
        return ByteString.EMPTY;
    }

    private static ByteString purge(Simulation call, String collection) throws InvalidProtocolBufferException {
        call.purge(collection, call.transientValue("key").toStringUtf8());
        return ByteString.EMPTY;
    }
}
