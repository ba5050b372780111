package dev.grapevine.comm.grpc.request;

import static dev.grapevine.proto.memory.Account.ARRIVING_FRAMES;

import dev.grapevine.proto.large.LargeArrays;
import dev.grapevine.proto.memory.Charge;
import dev.grapevine.proto.memory.Quota;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * The budget for large messages that are arriving from peers and orderers. gRPC collects each message outside the heap and cannot pause it halfway.
 * So the message that has been arriving longest always goes on, and any other stream is ended when the rest exceed the limit. It is safe to use from
 * any thread.
 */
public final class ArrivingFrames {
    /** The reason with which a stream is ended. */
    public static final String NO_ROOM = "too many large messages are arriving at once for this peer's memory";

    private static final ArrivingFrames OF_PROCESS = new ArrivingFrames(ARRIVING_FRAMES.quota());

    private final Quota quota;
    private final Charge held;
    private final Set<Account> large = new LinkedHashSet<>();

    ArrivingFrames(Quota quota) {
        this.quota = quota;
        this.held = quota.open();
    }

    public static ArrivingFrames ofProcess() {
        return OF_PROCESS;
    }

    /** Opens the account of a stream, which {@code exceeded} must end. */
    public Account open(Runnable exceeded) {
        return new Account(exceeded);
    }

    private synchronized boolean admits(Account account) {
        if (account.closed) {
            return true;
        }
        large.add(account);
        recount();
        boolean admitted = large.iterator().next().equals(account)
                || large.stream().skip(1).mapToLong(other -> other.bytes.get()).sum() <= quota.limit();
        if (!admitted) {
            held.countRefusal();
        }
        return admitted;
    }

    private void recount() {
        held.add(large.stream().mapToLong(account -> account.bytes.get()).sum() - held.bytes());
    }

    private synchronized void release(Account account) {
        if (large.remove(account)) {
            recount();
        }
    }

    /** The bytes of one stream's current message. */
    public final class Account {
        private final Runnable exceeded;
        private final AtomicLong bytes = new AtomicLong();
        private volatile boolean closed;
        private volatile LongConsumer observer = more -> {};

        private Account(Runnable exceeded) {
            this.exceeded = exceeded;
        }

        /** Sets the observer that is told of all bytes as they arrive, on the connection's thread. */
        public void observe(LongConsumer newObserver) {
            observer = newObserver;
        }

        /** Counts bytes that have arrived, and ends the stream if there is no room for them. */
        public void received(long more) {
            observer.accept(more);
            if (bytes.addAndGet(more) >= LargeArrays.LARGE && !admits(this)) {
                close();
                exceeded.run();
            }
        }

        /** Notes that the message has left the transport's buffers. */
        public void taken() {
            if (bytes.getAndSet(0) >= LargeArrays.LARGE) {
                release(this);
            }
        }

        /** Notes that the stream has ended. */
        public void close() {
            closed = true;
            release(this);
        }

        /** Counts the bytes of a call that this node makes. */
        public ClientStreamTracer.Factory tracer() {
            return new ClientStreamTracer.Factory() {
                @Override
                public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
                    return new ClientStreamTracer() {
                        @Override
                        public void inboundWireSize(long more) {
                            received(more);
                        }

                        @Override
                        public void streamClosed(Status status) {
                            close();
                        }
                    };
                }
            };
        }
    }
}
