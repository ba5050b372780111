package dev.grapevine.fuzzing;

import dev.grapevine.chaincode.proposal.ProposalException;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A client that takes whatever it is told. That a service fails of itself is a finding. */
final class Client<A> extends ServerCallStreamObserver<A> {
    private @Nullable A last;

    /** The last answer it got. */
    A answer() {
        return Objects.requireNonNull(last);
    }

    @Override
    public void onNext(A answer) {
        last = answer;
    }

    @Override
    public void onError(Throwable refusal) {
        Status.Code code = Status.fromThrowable(refusal).getCode();
        // Fabric refuses malformed proposals with UNKNOWN.
        boolean meant = refusal.getCause() instanceof ProposalException;
        if ((code == Status.Code.UNKNOWN && !meant) || code == Status.Code.INTERNAL) {
            throw new AssertionError("a service failed", refusal);
        }
    }

    @Override
    public void onCompleted() {
        // It has heard all.
    }

    @Override
    public boolean isCancelled() {
        return false;
    }

    @Override
    public void setOnCancelHandler(Runnable handler) {
        // It never cancels.
    }

    @Override
    public void setCompression(String compression) {
        // There is nothing to compress.
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void setOnReadyHandler(Runnable handler) {
        // It always is.
    }

    @Override
    public void disableAutoInboundFlowControl() {
        // Requests come when they come.
    }

    @Override
    public void disableAutoRequest() {
        // Requests come when they come.
    }

    @Override
    public void request(int count) {
        // Requests come when they come.
    }

    @Override
    public void setMessageCompression(boolean enable) {
        // There is nothing to compress.
    }
}
