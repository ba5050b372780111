package dev.grapevine.cli.client;

import dev.grapevine.cli.console.CommandFailure;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;

/**
 * Submits envelopes to an ordering service over one Broadcast stream, without waiting for answers: the service may answer only when a block is
 * full. For one thread; the count may be read from any.
 */
public final class OrdererClient implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Connection connection;
    private final Lock lock = new ReentrantLock();
    /** An answer, the end of the stream, or room for an envelope. */
    private final Condition news = lock.newCondition();

    private final AtomicLong acknowledged = new AtomicLong();
    private final ClientCallStreamObserver<Envelope> stream;
    private long sent;
    private String fault = "";

    /** Opens the stream; the connection stays the caller's. */
    public OrdererClient(Connection connection) {
        this.connection = connection;
        this.stream = (ClientCallStreamObserver<Envelope>)
                AtomicBroadcastGrpc.newStub(connection.channel()).broadcast(new Answers());
    }

    /** The other side of the stream; on its threads. */
    private final class Answers implements ClientResponseObserver<Envelope, BroadcastResponse> {
        @Override
        public void beforeStart(ClientCallStreamObserver<Envelope> toService) {
            toService.setOnReadyHandler(() -> tell(""));
        }

        @Override
        public void onNext(BroadcastResponse answer) {
            if (answer.getStatus() == Status.SUCCESS) {
                acknowledged.incrementAndGet();
                tell("");
            } else {
                tell("refused with " + answer.getStatus() + ": " + answer.getInfo());
            }
        }

        @Override
        public void onError(Throwable failure) {
            tell(connection.explain(io.grpc.Status.fromThrowable(failure), "--orderer"));
        }

        @Override
        public void onCompleted() {
            tell("it ended the stream");
        }
    }

    private void tell(String ofFault) {
        lock.lock();
        try {
            fault = fault.isEmpty() ? ofFault : fault;
            news.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Sends one envelope that somebody has signed, waiting for room first.
     *
     * @throws CommandFailure if the ordering service refused an envelope, or went away
     */
    public void submit(Envelope envelope) {
        await(stream::isReady);
        sent++;
        stream.onNext(envelope);
    }

    /**
     * Waits until everything sent is acknowledged.
     *
     * @throws CommandFailure if the ordering service refused an envelope, or went away
     */
    public void finish() {
        await(() -> acknowledged.get() == sent);
    }

    private void await(BooleanSupplier wanted) {
        lock.lock();
        try {
            while (fault.isEmpty() && !wanted.getAsBoolean()) {
                if (!news.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                    throw failure("it has not responded for " + PATIENCE.toSeconds() + " s");
                }
            }
            if (!fault.isEmpty()) {
                throw failure(fault);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("interrupted");
        } finally {
            lock.unlock();
        }
    }

    private CommandFailure failure(String why) {
        return new CommandFailure("the ordering service accepted " + acknowledged + " envelopes, then: " + why);
    }

    /** Envelopes that the ordering service has accepted. */
    public long acknowledged() {
        return acknowledged.get();
    }

    @Override
    public void close() {
        stream.cancel("done", null);
    }
}
