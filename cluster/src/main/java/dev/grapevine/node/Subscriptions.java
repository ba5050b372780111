package dev.grapevine.node;

import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The events of a node for programs: off its loop, on their own executors, each one's events in order.
 *
 * @param <P> the parts of the node
 */
public final class Subscriptions<P extends NodeParts> {
    /** The bytes of the messages that may wait for one predicate. */
    private static final long MAX_UNFILTERED = 64L << 20;

    private static final Logger log = LoggerFactory.getLogger(Subscriptions.class);

    private final NodeRuntime<P> runtime;
    private final Set<Object> subjects = ConcurrentHashMap.newKeySet();

    public Subscriptions(NodeRuntime<P> runtime) {
        this.runtime = runtime;
    }

    /** Notes that a subject has a listener, and returns whether it is the first one. */
    public boolean addSubject(Object subject) {
        return subjects.add(subject);
    }

    /** Shows messages of authenticated peers, with the means to answer. */
    Subscription messages(Predicate<ReceivedMessage> fits, Executor executor, Consumer<ReceivedMessage> receiver) {
        SerialExecutor ordered = new SerialExecutor(executor);
        SerialExecutor filter = new SerialExecutor(Runnable::run);
        AtomicLong backlog = new AtomicLong();
        Consumer<ReceivedMessage> tap = received -> {
            int size = received.message().size();
            Runnable test = () -> {
                backlog.addAndGet(-size);
                ReceivedMessage copy = new AnswerableMessage(received, runtime.loop()::execute);
                if (fits.test(copy)) {
                    ordered.execute(() -> receiver.accept(copy));
                }
            };
            if (backlog.get() > MAX_UNFILTERED) {
                log.warn("Dropping a message for a slow predicate: bytes={}", backlog);
            } else if (filter.offer(test)) {
                backlog.addAndGet(size);
            }
        };
        Subscription tapped = subscribe(
                ordered,
                parts -> parts.member().tap(tap),
                parts -> parts.member().untap(tap));
        return () -> {
            filter.close();
            tapped.close();
        };
    }

    Subscription membership(Executor executor, MembershipListener listener) {
        SerialExecutor ordered = new SerialExecutor(executor);
        MembershipListener off = new OrderedMembership(ordered, listener);
        return subscribe(
                ordered,
                parts -> parts.member().discovery().addListener(off),
                parts -> parts.member().discovery().removeListener(off));
    }

    /**
     * Tells a listener of something that a part tells on the loop.
     *
     * @param add tells the part, on the loop, whom to tell
     * @param remove tells it, on the loop, to stop
     * @throws IllegalStateException if the node does not run
     */
    public <T> Subscription events(
            Executor executor,
            Consumer<T> listener,
            BiConsumer<P, Consumer<T>> add,
            BiConsumer<P, Consumer<T>> remove) {
        SerialExecutor ordered = new SerialExecutor(executor);
        Consumer<T> off = event -> ordered.execute(() -> listener.accept(event));
        return subscribe(ordered, parts -> add.accept(parts, off), parts -> remove.accept(parts, off));
    }

    private Subscription subscribe(SerialExecutor ordered, Consumer<P> add, Consumer<P> remove) {
        runtime.attach(add);
        return () -> {
            ordered.close();
            runtime.detach(add, remove);
        };
    }

    /** A received message that may be answered from any thread. */
    private record AnswerableMessage(ReceivedMessage received, Executor loop) implements ReceivedMessage {
        @Override
        public SignedGossipMessage message() {
            return received.message();
        }

        @Override
        public ConnectionInfo sender() {
            return received.sender();
        }

        @Override
        public void respond(SignedGossipMessage answer) {
            loop.execute(() -> received.respond(answer));
        }

        /** Nothing to hold: the node handles the message itself meanwhile. */
        @Override
        public Runnable hold() {
            return () -> {};
        }

        @Override
        public void acknowledge(String error) {
            loop.execute(() -> received.acknowledge(error));
        }
    }

    /** Passes changes of the membership on to a listener on its own executor. */
    private record OrderedMembership(Executor executor, MembershipListener listener) implements MembershipListener {
        @Override
        public void joined(NetworkMember member) {
            executor.execute(() -> listener.joined(member));
        }

        @Override
        public void left(NetworkMember member) {
            executor.execute(() -> listener.left(member));
        }

        @Override
        public void failed(NetworkMember member) {
            executor.execute(() -> listener.failed(member));
        }

        @Override
        public void updated(NetworkMember member) {
            executor.execute(() -> listener.updated(member));
        }
    }
}
