package dev.grapevine.services.deliver;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.grapevine.crypto.policy.SignedData;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;

/**
 * Answers Deliver calls over some chains, with responses of type {@code R}.
 *
 * @param <R> the response message of the gRPC service it serves
 * @param executor where blocks are read and sent
 */
public record DeliverService<R extends Message>(
        Function<String, Optional<DeliverChain>> chains,
        Responses<R> responses,
        Limits limits,
        Executor executor,
        DeliverMetrics metrics) {
    /** A service without metrics. */
    public DeliverService(
            Function<String, Optional<DeliverChain>> chains, Responses<R> responses, Limits limits, Executor executor) {
        this(chains, responses, limits, executor, DeliverMetrics.NONE);
    }

    /** The wait of one block for a part of its response. */
    public interface Hold extends AutoCloseable {
        boolean isOver();

        @Override
        void close();
    }

    /** Makes the response messages of one gRPC service. */
    public interface Responses<R extends Message> {
        R status(Status status);

        /** Returns the part of a response that is the same for all clients. */
        R block(Block block);

        /** Prepares a result of {@link #block} for being sent many times. */
        default R encode(R common) {
            return SharedResponses.encoded(common);
        }

        /** Adds what only this client may have. */
        default R forClient(R common, long number, DeliverChain chain, SignedData client) {
            return common;
        }

        /** Holds a block back while a part of its response is still to come; {@code wake} is run when the hold is over. */
        default Optional<Hold> hold(long number, DeliverChain chain, SignedData client, Runnable wake) {
            return Optional.empty();
        }
    }

    /**
     * The limits that a request must keep.
     *
     * @param timeWindow how far a request's timestamp may be from our clock, either way
     * @param boundToTls whether a request must carry the hash of the client's TLS certificate
     */
    public record Limits(Clock clock, Duration timeWindow, boolean boundToTls) {}

    /**
     * Serves one stream.
     *
     * @param clientCertificateHash SHA-256 of the TLS certificate the client presented; empty if it presented none
     */
    public StreamObserver<Envelope> serve(StreamObserver<R> client, Supplier<ByteString> clientCertificateHash) {
        DeliverSession<R> session = new DeliverSession<>(
                (ServerCallStreamObserver<R>) client,
                responses,
                new SeekParser(chains, limits, clientCertificateHash.get()),
                limits.clock(),
                executor,
                metrics);
        session.begin();
        return session;
    }
}
