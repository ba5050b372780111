package dev.grapevine.interop.chaincode;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.ledger.queryresult.KV;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetQueryResult;
import org.hyperledger.fabric.protos.peer.GetStateByRange;
import org.hyperledger.fabric.protos.peer.QueryMetadata;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.QueryResponseMetadata;
import org.hyperledger.fabric.protos.peer.QueryResultBytes;
import org.hyperledger.fabric.protos.peer.QueryStateNext;

/** The chaincode's function {@code documents}. It runs a list of operations and returns everything that the peer has answered, errors included. */
final class DocumentPrograms {
    private static final String SEPARATOR = "\t";

    private final Simulation call;
    private final StringBuilder answers = new StringBuilder();

    private DocumentPrograms(Simulation call) {
        this.call = call;
    }

    /** An operation: its name, a collection (empty for the public keys) and its arguments. */
    static String operation(Object... words) {
        return Stream.of(words).map(String::valueOf).collect(Collectors.joining(SEPARATOR));
    }

    static ByteString run(Simulation call, List<String> operations) throws InvalidProtocolBufferException {
        DocumentPrograms program = new DocumentPrograms(call);
        for (String operation : operations) {
            try {
                program.run(operation.split(SEPARATOR, -1));
            } catch (IllegalStateException refusal) {
                program.answers.append(refusal.getMessage());
            }
            program.answers.append('\n');
        }
        return ByteString.copyFromUtf8(program.answers.toString());
    }

    private void run(String[] words) throws InvalidProtocolBufferException {
        String collection = words[1];
        switch (words[0]) {
            case "put" -> call.put(collection, words[2], ByteString.copyFromUtf8(words[3]));
            case "purge" -> call.purge(collection, words[2]);
            case "get" -> answers.append(call.get(collection, words[2]).toStringUtf8());
            case "range" ->
                pages(
                        ChaincodeMessage.Type.GET_STATE_BY_RANGE,
                        words[4],
                        words[5],
                        page -> GetStateByRange.newBuilder()
                                .setCollection(collection)
                                .setStartKey(words[2])
                                .setEndKey(words[3])
                                .setMetadata(page)
                                .build());
            case "query" ->
                pages(
                        ChaincodeMessage.Type.GET_QUERY_RESULT,
                        words[3],
                        words[4],
                        page -> GetQueryResult.newBuilder()
                                .setCollection(collection)
                                .setQuery(words[2])
                                .setMetadata(page)
                                .build());
            default -> throw new IllegalArgumentException("there is no operation " + words[0]);
        }
    }

    /** Reads some pages of a size, or with size 0 all results at once. */
    private void pages(ChaincodeMessage.Type type, String size, String count, Function<ByteString, MessageLite> request)
            throws InvalidProtocolBufferException {
        QueryMetadata.Builder page = QueryMetadata.newBuilder().setPageSize(Integer.parseInt(size));
        for (int left = Integer.parseInt(count); left > 0; left--) {
            QueryResponse response =
                    note(call.ask(type, request.apply(page.build().toByteString())));
            while (response.getHasMore()) {
                response = note(call.ask(
                        ChaincodeMessage.Type.QUERY_STATE_NEXT,
                        QueryStateNext.newBuilder().setId(response.getId()).build()));
            }
            page.setBookmark(
                    QueryResponseMetadata.parseFrom(response.getMetadata()).getBookmark());
            answers.append(page.getBookmark()).append(';');
        }
    }

    private QueryResponse note(ByteString payload) throws InvalidProtocolBufferException {
        QueryResponse response = QueryResponse.parseFrom(payload);
        for (QueryResultBytes result : response.getResultsList()) {
            KV found = KV.parseFrom(result.getResultBytes());
            answers.append(found.getKey())
                    .append('=')
                    .append(found.getValue().toStringUtf8())
                    .append(' ');
        }
        return response;
    }
}
