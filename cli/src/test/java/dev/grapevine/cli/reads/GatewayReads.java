package dev.grapevine.cli.reads;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.client.GatewayClient;
import io.grpc.Context;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsRequest;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;
import org.hyperledger.fabric.protos.gateway.CommitStatusResponse;
import org.hyperledger.fabric.protos.gateway.EndorseRequest;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SignedChaincodeEventsRequest;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.Transaction;

/** The calls of Fabric's gateway. */
final class GatewayReads {
    private static final String CHANNEL = Testbed.CHANNEL.name();

    private GatewayReads() {}

    static List<Read> all(Scene scene) {
        List<Read> reads = new ArrayList<>();
        String evaluate = Ways.grpc(GatewayGrpc.getEvaluateMethod());
        String endorse = Ways.grpc(GatewayGrpc.getEndorseMethod());
        Set<Need> ofState = Set.of(Need.STATE, Need.APPROVAL, Need.ANY_PEER);
        Set<Need> ofPrivateData = Sets.union(ofState, Set.of(Need.PRIVATE_DATA));
        ByteString range =
                RelayChaincode.request(ChaincodeMessage.Type.GET_STATE_BY_RANGE, ShimReads.range(Workload.SECRET));
        reads.add(Read.of(evaluate, "", ofState, node -> evaluate(node, Texts.bytes(Workload.KEY))));
        reads.add(Read.of(evaluate, Workload.SECRET, ofPrivateData, node -> evaluate(node, range)));
        reads.add(Read.of(endorse, "", ofState, node -> endorse(node, Texts.bytes(Workload.KEY))));
        for (Scene.Span span : scene.spans()) {
            for (Scene.Transaction transaction : List.of(span.invalid(), Iterables.getLast(span.transactions()))) {
                reads.add(Read.of(
                                Ways.grpc(GatewayGrpc.getCommitStatusMethod()),
                                span.name(transaction),
                                span.needsAnd(Need.ANY_PEER),
                                node -> status(node, transaction))
                        .expecting(List.of(transaction.code() + " in "
                                + transaction.place().block())));
            }
            reads.add(Read.stream(
                            Ways.grpc(GatewayGrpc.getChaincodeEventsMethod()),
                            span.name(),
                            span.needsAnd(Need.ANY_PEER),
                            (node, answer) -> events(node, span, answer))
                    .expecting(span.validIds()));
        }
        return reads;
    }

    private static GatewayGrpc.GatewayBlockingStub gateway(Node node) {
        return Node.withDeadline(GatewayGrpc.newBlockingStub(node.connection.channel()));
    }

    private static ByteString evaluate(Node node, ByteString request) {
        return gateway(node)
                .evaluate(EvaluateRequest.newBuilder()
                        .setChannelId(CHANNEL)
                        .setProposedTransaction(node.proposal(RelayChaincode.NAME, List.of(request)))
                        .build())
                .getResult()
                .getPayload();
    }

    private static List<ByteString> endorse(Node node, ByteString request) throws InvalidProtocolBufferException {
        Envelope prepared = gateway(node)
                .endorse(EndorseRequest.newBuilder()
                        .setChannelId(CHANNEL)
                        .setProposedTransaction(node.proposal(RelayChaincode.NAME, List.of(request)))
                        .build())
                .getPreparedTransaction();
        Transaction transaction =
                Transaction.parseFrom(Payload.parseFrom(prepared.getPayload()).getData());
        return ShimReads.results(
                ChaincodeActionPayload.parseFrom(transaction.getActions(0).getPayload())
                        .getAction()
                        .getProposalResponsePayload());
    }

    private static String status(Node node, Scene.Transaction transaction) {
        CommitStatusResponse status =
                gateway(node).commitStatus(new GatewayClient(node.connection, CHANNEL).statusRequest(transaction.id()));
        return status.getResult() + " in " + status.getBlockNumber();
    }

    /** The last block of a span always has an event. */
    private static void events(Node node, Scene.Span span, Consumer<String> answer) {
        ByteString request = ChaincodeEventsRequest.newBuilder()
                .setChannelId(CHANNEL)
                .setChaincodeId(RelayChaincode.NAME)
                .setIdentity(node.testbed.admin.serialized())
                .setStartPosition(DeliverReads.at(span.first()))
                .build()
                .toByteString();
        SignedChaincodeEventsRequest signed = SignedChaincodeEventsRequest.newBuilder()
                .setRequest(request)
                .setSignature(node.testbed.admin.sign(request))
                .build();
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            call.run(() -> {
                Iterator<ChaincodeEventsResponse> stream = gateway(node).chaincodeEvents(signed);
                ChaincodeEventsResponse block;
                do {
                    block = stream.next();
                    block.getEventsList().forEach(event -> answer.accept(event.getTxId()));
                } while (block.getBlockNumber() < span.last());
            });
        }
    }
}
