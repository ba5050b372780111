package dev.grapevine.laboratory.bench.processes;

import dev.grapevine.cli.client.Connection;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.orderer.SeekPosition;
import org.hyperledger.fabric.protos.orderer.SeekSpecified;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;

/** A DeliverFiltered stream that feeds a peer's {@link Commits}. Events are timed on the network thread, without a handover. */
public final class CommitStream implements StreamObserver<DeliverResponse>, AutoCloseable {
    private final Connection connection;
    private final Commits commits;
    private volatile boolean closed;

    private CommitStream(Connection connection, Commits commits) {
        this.connection = connection;
        this.commits = commits;
    }

    /** Subscribes to the blocks that have not been reported yet. The stream owns the connection. */
    public static CommitStream open(Connection connection, String channel, Commits commits) {
        CommitStream stream = new CommitStream(connection, commits);
        SeekInfo seek = SeekInfo.newBuilder()
                .setStart(position(commits.height()))
                .setStop(position(Long.MAX_VALUE))
                .build();
        ClientCalls.asyncBidiStreamingCall(
                        connection
                                .channel()
                                .newCall(
                                        DeliverGrpc.getDeliverFilteredMethod(),
                                        CallOptions.DEFAULT.withExecutor(Runnable::run)),
                        stream)
                .onNext(connection.envelope(HeaderType.DELIVER_SEEK_INFO, channel, seek.toByteString()));
        return stream;
    }

    private static SeekPosition position(long block) {
        return SeekPosition.newBuilder()
                .setSpecified(SeekSpecified.newBuilder().setNumber(block))
                .build();
    }

    @Override
    public void onNext(DeliverResponse response) {
        if (response.hasFilteredBlock()) {
            commits.add(response.getFilteredBlock(), System.nanoTime());
        } else {
            ended(response.getStatus().toString());
        }
    }

    @Override
    public void onError(Throwable failure) {
        ended(Status.fromThrowable(failure).getCode().toString());
    }

    @Override
    public void onCompleted() {
        ended("OK");
    }

    private void ended(String status) {
        if (!closed) {
            commits.fail("ended its stream of commit events with status " + status);
        }
    }

    @Override
    public void close() {
        closed = true;
        connection.close();
    }
}
