package dev.grapevine.services.admin;

import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.OperationReport;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/** Streams the progress and the result of a long operation to a client, and cancels it if the client disconnects. */
record OperationStream(StreamObserver<OperationReport> client) implements Progress {
    void run(PeerAdmin admin, LedgerOperation operation) {
        // Without a handler, gRPC would throw at a report to a cancelled call. So it is set before the operation
        // starts.
        CompletableFuture<Boolean> disconnected = new CompletableFuture<>();
        if (client instanceof ServerCallStreamObserver<?> stream) {
            stream.setOnCancelHandler(() -> disconnected.complete(true));
        }
        CompletableFuture<OperationReport> result = admin.run(operation, this);
        CompletableFuture<Void> unused = disconnected.thenRun(() -> result.cancel(false));
        unused = result.thenAccept(this::finish).exceptionally(failure -> {
            if (!disconnected.isDone()) {
                client.onError(AdminFailures.ofOperation(failure));
            }
            return null;
        });
    }

    private void finish(OperationReport result) {
        client.onNext(result);
        client.onCompleted();
    }

    @Override
    public void announce(String text) {
        client.onNext(OperationReport.newBuilder().setAnnouncement(text).build());
    }

    /** A client that does not read misses reports, so that they never pile up in memory. */
    @Override
    public void report(String status) {
        if (!(client instanceof ServerCallStreamObserver<?> stream) || stream.isReady()) {
            client.onNext(OperationReport.newBuilder().setProgress(status).build());
        }
    }
}
