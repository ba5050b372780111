package dev.grapevine.laboratory.bench.rig;

import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.console.CommandFailure;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.gateway.CommitStatusResponse;
import org.hyperledger.fabric.protos.gateway.EndorseRequest;
import org.hyperledger.fabric.protos.gateway.EndorseResponse;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SignedCommitStatusRequest;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls of Fabric's gateway clients without a thread for each. Every continuation runs on the connection's network thread.
 *
 * @param otherOrganisation the MSP ID to which evaluations can be forwarded
 */
public record AsyncGateway(Connection connection, String otherOrganisation) {
    // These are the deadlines of the applications in fabric-samples.
    private static final Duration EVALUATE = Duration.ofSeconds(5);
    public static final Duration ENDORSE = Duration.ofSeconds(15);
    private static final Duration SUBMIT = Duration.ofSeconds(5);
    private static final Duration COMMIT_STATUS = Duration.ofSeconds(60);

    /** Connects a client to each peer. It forwards evaluations to the next peer's organisation. */
    public static List<AsyncGateway> atEach(List<Peer> peers) {
        return IntStream.range(0, peers.size())
                .mapToObj(index -> new AsyncGateway(
                        peers.get(index).client(),
                        peers.get((index + 1) % peers.size()).mspId()))
                .toList();
    }

    /** Evaluates a function. The result is the call's duration in nanoseconds. */
    public CompletableFuture<Long> evaluate(boolean forwarded, String... words) {
        long start = System.nanoTime();
        GatewayClient.Proposed proposed = propose(connection, words);
        EvaluateRequest request = EvaluateRequest.newBuilder()
                .setTransactionId(proposed.id())
                .setChannelId(Testbed.CHANNEL)
                .setProposedTransaction(proposed.signed())
                .addAllTargetOrganizations(forwarded ? List.of(otherOrganisation) : List.of())
                .build();
        return call(connection, GatewayGrpc.getEvaluateMethod(), request, EVALUATE)
                .thenApply(response -> System.nanoTime() - start);
    }

    /** Endorses and submits a transaction, and fails unless it is committed as valid. The result is the whole duration in nanoseconds. */
    public CompletableFuture<Long> transact(String... words) {
        return transact(nanos -> {}, words);
    }

    /** Also reports the duration of the endorsement in nanoseconds. */
    public CompletableFuture<Long> transact(LongConsumer endorsementTime, String... words) {
        long start = System.nanoTime();
        return transact(method -> connection, ENDORSE, () -> endorsementTime.accept(System.nanoTime() - start), words)
                .thenApply(id -> System.nanoTime() - start);
    }

    /**
     * Makes the three requests of a transaction, and returns its ID.
     *
     * @param route chooses the connection for each request by its name, among those of one client
     * @param onEndorsed runs when the endorsement has arrived
     */
    public static CompletableFuture<String> transact(
            Function<String, Connection> route, Duration endorseDeadline, Runnable onEndorsed, String... words) {
        return CompletableFuture.completedFuture("Endorse").thenApply(route).thenCompose(first -> {
            GatewayClient.Proposed proposed = propose(first, words);
            return endorsement(first, proposed, endorseDeadline)
                    .thenCompose(endorsed -> {
                        onEndorsed.run();
                        return submit(route.apply("Submit"), proposed.id(), endorsed.getPreparedTransaction());
                    })
                    .thenCompose(submitted -> status(route.apply("CommitStatus"), proposed.id()))
                    .thenApply(status -> {
                        if (status.getResult() != TxValidationCode.VALID) {
                            throw new CommandFailure("CommitStatus: " + status.getResult());
                        }
                        return proposed.id();
                    });
        });
    }

    /** Has a transaction endorsed, and does not submit it. The result is the call's duration in nanoseconds. */
    public CompletableFuture<Long> endorse(String... words) {
        long start = System.nanoTime();
        return endorsement(connection, propose(connection, words), ENDORSE)
                .thenApply(response -> System.nanoTime() - start);
    }

    private static CompletableFuture<EndorseResponse> endorsement(
            Connection connection, GatewayClient.Proposed proposed, Duration deadline) {
        EndorseRequest request = EndorseRequest.newBuilder()
                .setTransactionId(proposed.id())
                .setChannelId(Testbed.CHANNEL)
                .setProposedTransaction(proposed.signed())
                .build();
        return call(connection, GatewayGrpc.getEndorseMethod(), request, deadline);
    }

    private static GatewayClient.Proposed propose(Connection connection, String... words) {
        return new GatewayClient(connection, Testbed.CHANNEL)
                .propose(GatewayClient.Call.of(LoadChaincode.NAME, List.of(words)));
    }

    private static CompletableFuture<SubmitResponse> submit(Connection connection, String id, Envelope prepared) {
        SubmitRequest request = SubmitRequest.newBuilder()
                .setTransactionId(id)
                .setChannelId(Testbed.CHANNEL)
                .setPreparedTransaction(
                        prepared.toBuilder().setSignature(connection.identity().sign(prepared.getPayload())))
                .build();
        return call(connection, GatewayGrpc.getSubmitMethod(), request, SUBMIT);
    }

    private static CompletableFuture<CommitStatusResponse> status(Connection connection, String id) {
        SignedCommitStatusRequest signed = new GatewayClient(connection, Testbed.CHANNEL).statusRequest(id);
        return call(connection, GatewayGrpc.getCommitStatusMethod(), signed, COMMIT_STATUS);
    }

    /** Makes any unary call. A failure names the method and the status. */
    public static <Q, R> CompletableFuture<R> call(
            Connection connection, MethodDescriptor<Q, R> method, Q request, Duration deadline) {
        CallOptions options = CallOptions.DEFAULT
                .withExecutor(Runnable::run)
                .withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS);
        CompletableFuture<R> result = new CompletableFuture<>();
        ClientCalls.asyncUnaryCall(connection.channel().newCall(method, options), request, new StreamObserver<>() {
            private @Nullable R response;

            @Override
            public void onNext(R only) {
                response = only;
            }

            @Override
            public void onCompleted() {
                result.complete(response);
            }

            @Override
            public void onError(Throwable failure) {
                result.completeExceptionally(new CommandFailure(
                        Tally.cause(method.getBareMethodName(), Status.fromThrowable(failure)) + details(failure)));
            }
        });
        return result;
    }

    /** A gateway attaches the errors of the endorsers and orderers to its status. */
    private static String details(Throwable failure) {
        return Stream.ofNullable(StatusProto.fromThrowable(failure))
                .flatMap(status -> status.getDetailsList().stream())
                .map(detail -> "; "
                        + Invocation.parse(detail.getValue(), ErrorDetail.parser())
                                .getMessage())
                .collect(Collectors.joining());
    }
}
