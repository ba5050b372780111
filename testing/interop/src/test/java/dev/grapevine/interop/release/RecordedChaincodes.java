package dev.grapevine.interop.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.chaincode.script.ScriptedShim;
import dev.grapevine.laboratory.recording.Recording;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.peer.ChaincodeGrpc;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.QueryStateNext;

/** Serves all recorded chaincodes on one port. They say what they said in the recording, whatever the peer answers. */
final class RecordedChaincodes extends ChaincodeGrpc.ChaincodeImplBase implements AutoCloseable {
    static final int PORT = 17190;

    /** @param chaincode the label of the package that speaks or is spoken to */
    record Said(boolean byPeer, String chaincode, ChaincodeMessage message) {

        static List<Said> in(JsonNode line) {
            return line.path("messages")
                    .valueStream()
                    .map(each -> new Said(
                            each.path(0).asText().equals("peer"),
                            each.path(1).asText(),
                            Recording.parse(Recording.bytes(each.path(2)), ChaincodeMessage.getDefaultInstance())))
                    .toList();
        }

        /** Returns the message as an answer to a query, or an empty answer. */
        QueryResponse page() {
            try {
                QueryResponse page = QueryResponse.parseFrom(message.getPayload());
                return page.getId().matches("[0-9a-f-]{36}") ? page : QueryResponse.getDefaultInstance();
            } catch (InvalidProtocolBufferException e) {
                return QueryResponse.getDefaultInstance();
            }
        }
    }

    private final Map<String, String> registered;
    private final Map<String, StreamObserver<ChaincodeMessage>> streams = new HashMap<>();
    private final Deque<Said> script = new ArrayDeque<>();
    private final List<Said> heard = new ArrayList<>();
    /** The peer's IDs of queries, by the recorded ones. */
    private final Map<String, String> queries = new HashMap<>();

    private final Server server;

    /** @param registered the package IDs by their labels */
    RecordedChaincodes(Map<String, String> registered) throws IOException {
        this.registered = registered;
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT))
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addService(this)
                .build()
                .start();
    }

    synchronized void begin(List<Said> recorded) {
        script.clear();
        script.addAll(recorded);
        heard.clear();
    }

    /** Returns the peer's messages since {@link #begin}. */
    synchronized List<Said> heard() {
        return List.copyOf(heard);
    }

    /** The peer connects when it needs a chaincode, so the stream is for the one that the script calls next. */
    @Override
    public synchronized StreamObserver<ChaincodeMessage> connect(StreamObserver<ChaincodeMessage> peer) {
        String label = script.isEmpty() ? "" : script.element().chaincode();
        if (registered.containsKey(label)) {
            streams.put(label, peer);
            peer.onNext(ScriptedShim.registration(registered.get(label)));
        } else {
            peer.onCompleted();
        }
        return new StreamObserver<>() {
            @Override
            public void onNext(ChaincodeMessage message) {
                if (message.getType() != ChaincodeMessage.Type.REGISTERED
                        && message.getType() != ChaincodeMessage.Type.READY) {
                    hear(new Said(true, label, message));
                }
            }

            @Override
            public void onError(Throwable cause) {
                // The response to the proposal shows it.
            }

            @Override
            public void onCompleted() {}
        };
    }

    private synchronized void hear(Said said) {
        heard.add(said);
        Said recorded = script.poll();
        if (recorded == null) {
            streams.get(said.chaincode())
                    .onNext(said.message().toBuilder()
                            .setType(ChaincodeMessage.Type.ERROR)
                            .clearPayload()
                            .build());
            return;
        }
        queries.put(recorded.page().getId(), said.page().getId());
        while (!script.isEmpty() && !script.element().byPeer()) {
            Said next = script.remove();
            if (streams.containsKey(next.chaincode())) {
                streams.get(next.chaincode()).onNext(withPeersId(next.message()));
            }
        }
    }

    private ChaincodeMessage withPeersId(ChaincodeMessage message) {
        if (message.getType() != ChaincodeMessage.Type.QUERY_STATE_NEXT
                && message.getType() != ChaincodeMessage.Type.QUERY_STATE_CLOSE) {
            return message;
        }
        try {
            String id = QueryStateNext.parseFrom(message.getPayload()).getId();
            return message.toBuilder()
                    .setPayload(QueryStateNext.newBuilder()
                            .setId(queries.getOrDefault(id, id))
                            .build()
                            .toByteString())
                    .build();
        } catch (InvalidProtocolBufferException e) {
            return message;
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
