package dev.grapevine.cli.recording;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.proto.Meters;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.QueryStateNext;

/** Speaks for the recorded chaincodes, and compares what is said to them with what the recorded peer said. */
final class RecordedConversation {
    /**
     * A recorded message.
     *
     * @param chaincode the label of the package that speaks or is spoken to
     */
    private record Said(boolean byPeer, String chaincode, ChaincodeMessage message) {}

    private final Protocol protocol;
    private final Map<String, String> registered;
    private final Map<String, ChaincodeStream> streams = new HashMap<>();
    private final Deque<Said> left = new ArrayDeque<>();
    /** The last request of each package's chaincode. */
    private final Map<String, ChaincodeMessage.Type> asked = new HashMap<>();
    /** A peer names queries as it likes: this peer's ids of queries, by the ids in the recording. */
    private final Map<String, String> queries = new HashMap<>();

    /** @param registered the package ids under which chaincodes run, by label */
    RecordedConversation(Protocol protocol, Map<String, String> registered) {
        this.protocol = protocol;
        this.registered = registered;
    }

    void begin(JsonNode messages) {
        left.clear();
        queries.clear();
        messages.forEach(each -> left.add(new Said(
                each.path(0).asText().equals("peer"),
                each.path(1).asText(),
                Recording.parse(Recording.bytes(each.path(2)), ChaincodeMessage.getDefaultInstance()))));
    }

    /** The stream to a chaincode; fails if it did not run when this was recorded. */
    CompletableFuture<ChaincodeStream> open(PackageId id) {
        if (!id.text().equals(registered.get(id.label()))) {
            return CompletableFuture.failedFuture(
                    new EndorsementException("could not launch chaincode " + id + ": it was not there"));
        }
        ChaincodeStream stream = streams.get(id.label());
        if (stream == null || !stream.isOpen()) {
            stream = new ChaincodeStream(id, StreamSettings.of(protocol, Meters.NONE), new Wire(id.label()));
            streams.put(id.label(), stream);
            stream.receive(ChaincodeMessage.newBuilder()
                    .setType(ChaincodeMessage.Type.REGISTER)
                    .setPayload(
                            ChaincodeID.newBuilder().setName(id.text()).build().toByteString())
                    .build());
        }
        return stream.ready();
    }

    private final class Wire implements ChaincodeStream.Wire {
        private final String label;

        Wire(String label) {
            this.label = label;
        }

        @Override
        public void send(ChaincodeMessage message) {
            if (message.getType() != ChaincodeMessage.Type.REGISTERED
                    && message.getType() != ChaincodeMessage.Type.READY) {
                compare(label, message);
            }
        }

        @Override
        public void close() {
            // A new stream is made for the next transaction.
        }
    }

    private void compare(String label, ChaincodeMessage here) {
        Said recorded = left.poll();
        if (recorded == null || !recorded.byPeer()) {
            Difference.requireEqual("who speaks", "the peer", recorded == null ? "nobody" : "the chaincode");
            return;
        }
        Difference.requireEqual("to whom the peer speaks", label, recorded.chaincode());
        ChaincodeMessage there = recorded.message();
        ChaincodeMessage.Type question = asked.getOrDefault(label, ChaincodeMessage.Type.UNDEFINED);
        String what = "message to " + label + (question == ChaincodeMessage.Type.UNDEFINED ? "" : " after " + question);
        Difference.requireEqual(what + ", type", here.getType(), there.getType());
        if (here.getType() == ChaincodeMessage.Type.ERROR) {
            String text = here.getPayload().toStringUtf8();
            Difference.require(
                    PeerSpecificTexts.areEqual(text, there.getPayload().toStringUtf8()),
                    what,
                    text,
                    there.getPayload());
        } else if (question == ChaincodeMessage.Type.INVOKE_CHAINCODE) {
            Difference.require(UnorderedFields.areEqual(here.getPayload(), there.getPayload()), what, here, there);
        } else {
            Difference.requireEqual(what, here, isQuery(question) ? withOurName(here, there) : there);
        }
    }

    private static boolean isQuery(ChaincodeMessage.Type type) {
        return switch (type) {
            case GET_STATE_BY_RANGE, GET_HISTORY_FOR_KEY, QUERY_STATE_NEXT, QUERY_STATE_CLOSE -> true;
            default -> false;
        };
    }

    /** The recorded answer to a query, under the name that it has here. */
    private ChaincodeMessage withOurName(ChaincodeMessage here, ChaincodeMessage recorded) {
        String name = Recording.parse(here.getPayload(), QueryResponse.getDefaultInstance())
                .getId();
        QueryResponse answer = Recording.parse(recorded.getPayload(), QueryResponse.getDefaultInstance());
        queries.put(answer.getId(), name);
        return recorded.toBuilder()
                .setPayload(answer.toBuilder().setId(name).build().toByteString())
                .build();
    }

    /** Has the chaincode say what comes next; false if it said nothing more. */
    boolean next() {
        Said next = left.poll();
        if (next == null) {
            return false;
        }
        Difference.requireEqual("who speaks", "nobody", next.byPeer() ? "the peer" : "nobody");
        ChaincodeMessage.Type type = next.message().getType();
        asked.put(next.chaincode(), type);
        ChaincodeMessage message =
                type == ChaincodeMessage.Type.QUERY_STATE_NEXT || type == ChaincodeMessage.Type.QUERY_STATE_CLOSE
                        ? next.message().toBuilder()
                                .setPayload(ourName(next.message().getPayload()))
                                .build()
                        : next.message();
        Objects.requireNonNull(streams.get(next.chaincode())).receive(message);
        return true;
    }

    /** Requests for more results, and to end a query, have the same form. */
    private ByteString ourName(ByteString request) {
        try {
            String name = QueryStateNext.parseFrom(request).getId();
            return QueryStateNext.newBuilder()
                    .setId(queries.getOrDefault(name, name))
                    .build()
                    .toByteString();
        } catch (InvalidProtocolBufferException e) {
            return request;
        }
    }

    void requireNothingLeft() {
        Difference.requireEqual("messages after the last", 0, left.size());
    }
}
