package dev.grapevine.laboratory.recording;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.script.ScriptedShim;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.proto.Meters;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.QueryStateNext;

/**
 * Speaks for the recorded chaincodes, and compares what is said to them with what the recorded peer said. The peer's messages are only
 * collected while its code runs, and compared afterwards, because an executor of the peer would swallow a {@link Difference}.
 */
final class RecordedConversation {
    /**
     * A message between the peer and a chaincode.
     *
     * @param chaincode the label of the package that speaks or is spoken to
     */
    private record Said(boolean byPeer, String chaincode, ChaincodeMessage message) {}

    private final Protocol protocol;
    private final Map<String, String> registered;
    private final Map<String, ChaincodeStream> streams = new HashMap<>();
    private final Deque<Said> left = new ArrayDeque<>();
    /** The messages of this peer that have not been compared yet. */
    private final Deque<Said> sent = new ArrayDeque<>();
    /** The unanswered requests of each package's chaincode. */
    private final Map<String, Deque<ChaincodeMessage.Type>> asked = new HashMap<>();
    /** A peer names queries as it likes: this peer's ids of queries, by the ids in the recording. */
    private final Map<String, String> queries = new HashMap<>();

    /** @param registered the package ids under which chaincodes run, by label */
    RecordedConversation(Protocol protocol, Map<String, String> registered) {
        this.protocol = protocol;
        this.registered = registered;
    }

    void begin(JsonNode messages) {
        left.clear();
        sent.clear();
        asked.clear();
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
            stream.receive(ScriptedShim.registration(id.text()));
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
                sent.add(new Said(true, label, message));
            }
        }

        @Override
        public void close() {
            // A new stream is made for the next transaction.
        }
    }

    /** Follows the recording to its end, or to the first message of the recorded peer that this peer has not sent. */
    void follow() {
        while (!left.isEmpty() && !(left.element().byPeer() && sent.isEmpty())) {
            Said next = left.remove();
            if (next.byPeer()) {
                Said here = sent.remove();
                Difference.requireEqual("to whom the peer speaks", here.chaincode(), next.chaincode());
                compare(here.chaincode(), here.message(), next.message());
            } else {
                speak(next.chaincode(), next.message());
            }
        }
    }

    private Deque<ChaincodeMessage.Type> requestsOf(String label) {
        return asked.computeIfAbsent(label, first -> new ArrayDeque<>());
    }

    private void compare(String label, ChaincodeMessage here, ChaincodeMessage there) {
        ChaincodeMessage.Type question = isCall(there)
                ? ChaincodeMessage.Type.UNDEFINED
                : Objects.requireNonNullElse(requestsOf(label).poll(), ChaincodeMessage.Type.UNDEFINED);
        String what = "message to " + label + (question == ChaincodeMessage.Type.UNDEFINED ? "" : " after " + question);
        Difference.require(here.getType() == there.getType(), what + ", type", summary(here), summary(there));
        Difference.requireEqual(what + ", transaction", here.getTxid(), there.getTxid());
        Difference.requireEqual(what + ", channel", here.getChannelId(), there.getChannelId());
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

    private static boolean isCall(ChaincodeMessage message) {
        return message.getType() == ChaincodeMessage.Type.TRANSACTION
                || message.getType() == ChaincodeMessage.Type.INIT;
    }

    private static String summary(ChaincodeMessage message) {
        return message.getType() == ChaincodeMessage.Type.ERROR
                ? "ERROR " + message.getPayload().toStringUtf8()
                : message.getType().name();
    }

    private static boolean isQuery(ChaincodeMessage.Type type) {
        return switch (type) {
            case GET_STATE_BY_RANGE, GET_QUERY_RESULT, GET_HISTORY_FOR_KEY, QUERY_STATE_NEXT, QUERY_STATE_CLOSE -> true;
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

    private void speak(String label, ChaincodeMessage recorded) {
        ChaincodeStream stream = streams.get(label);
        if (stream == null) {
            throw new Difference("chaincode " + label, "not called", summary(recorded));
        }
        ChaincodeMessage.Type type = recorded.getType();
        if (type != ChaincodeMessage.Type.COMPLETED && type != ChaincodeMessage.Type.ERROR) {
            requestsOf(label).add(type);
        }
        stream.receive(
                type == ChaincodeMessage.Type.QUERY_STATE_NEXT || type == ChaincodeMessage.Type.QUERY_STATE_CLOSE
                        ? recorded.toBuilder()
                                .setPayload(ourName(recorded.getPayload()))
                                .build()
                        : recorded);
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

    /** Requires that this peer has sent every recorded message, and no other. */
    void requireNothingLeft() {
        Difference.requireEqual("next message of the peer", first(sent), first(left));
    }

    private static String first(Deque<Said> messages) {
        Said next = messages.peek();
        return next == null ? "none" : summary(next.message()) + " to " + next.chaincode();
    }

    /** Ends the transactions that a difference has left unfinished, so that the next proposal starts afresh. */
    void abandon() {
        List.copyOf(streams.values()).forEach(stream -> stream.end("the conversation differs from the recording"));
    }
}
