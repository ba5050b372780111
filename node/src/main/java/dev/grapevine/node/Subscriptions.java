package dev.grapevine.node;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.data.watch.StateChange;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.node.message.Messages;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Verdict;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The events of a node for programs: off its loop, on their own executors, each one's events in order.
 *
 * @param <P> the parts of the node
 */
public final class Subscriptions<P extends NodeParts> {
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
        ToLongFunction<ReceivedMessage> size = received -> received.message().size();
        Mailbox<ReceivedMessage> selected = mailbox(executor, receiver, size);
        Consumer<ReceivedMessage> select = received -> {
            if (fits.test(received)) {
                selected.offer(received);
            }
        };
        Mailbox<ReceivedMessage> all = new Mailbox<>(
                Runnable::run, select, new ListenerBacklog.Bounded<>(size), runtime.loop(), selected::lose);
        selected.onClose(all::close);
        Consumer<ReceivedMessage> tap = received -> all.offer(new AnswerableMessage(received, runtime.loop()::execute));
        return subscribe(
                selected,
                parts -> parts.member().tap(tap),
                parts -> parts.member().untap(tap));
    }

    Subscription membership(Executor executor, MembershipListener listener) {
        return this.<NetworkMember>members(executor, (parts, member) -> member, change -> {
            NetworkMember member = change.value().member();
            if (change.exists() && change.existed()) {
                listener.updated(member);
            } else if (change.exists()) {
                listener.joined(member);
            } else if (change.value().hasFailed()) {
                listener.failed(member);
            } else {
                listener.left(member);
            }
        });
    }

    /** Subscribes to the live members, which {@code view} describes on the loop. */
    public <M> Subscription members(
            Executor executor,
            BiFunction<P, NetworkMember, M> view,
            Consumer<StateChange<MembershipWatch.Seen<M>>> listener) {
        Mailbox<StateChange<MembershipWatch.Seen<M>>> mailbox = stateMailbox(executor, listener);
        MembershipWatch<M> watch = new MembershipWatch<>(mailbox::offer);
        return subscribe(
                mailbox,
                parts -> watch.attach(parts.member().membership(), member -> view.apply(parts, member)),
                parts -> watch.detach());
    }

    /** Subscribes to events that a part passes to a consumer on the loop. */
    public <T> Subscription events(
            Executor executor,
            Consumer<T> listener,
            ToLongFunction<T> size,
            BiConsumer<P, Consumer<T>> add,
            BiConsumer<P, Consumer<T>> remove) {
        Mailbox<T> mailbox = mailbox(executor, listener, size);
        Consumer<T> offer = mailbox::offer;
        return subscribe(mailbox, parts -> add.accept(parts, offer), parts -> remove.accept(parts, offer));
    }

    /**
     * Becomes the listener of a topic. A message for which there is no room is refused, and counts as lost.
     *
     * @param view describes a message on the loop; it is empty if the sender is unknown
     * @param listener must call the message's {@code answer}
     */
    public <T> Subscription topic(
            String topic,
            Executor executor,
            BiFunction<P, Messages.Heard, Optional<T>> view,
            Consumer<T> listener,
            ToLongFunction<T> size) {
        Mailbox<Queued<T>> mailbox = mailbox(
                executor, queued -> listener.accept(queued.message()), queued -> size.applyAsLong(queued.message()));
        mailbox.onDiscard(queued -> queued.answer().accept(Messages.noListener(topic)));
        return subscribe(
                mailbox,
                parts -> parts.member()
                        .messages()
                        .listen(topic, new Receiver<>(parts, view, mailbox), () -> mailbox.lose(1)),
                parts -> parts.member().messages().unlisten(topic, new Receiver<>(parts, view, mailbox)));
    }

    private record Queued<T>(T message, Consumer<Verdict<ByteString>> answer) {}

    private record Receiver<P, T>(P parts, BiFunction<P, Messages.Heard, Optional<T>> view, Mailbox<Queued<T>> mailbox)
            implements Consumer<Messages.Heard> {
        @Override
        public void accept(Messages.Heard heard) {
            Optional<T> message = view.apply(parts, heard);
            if (message.isEmpty()) {
                heard.answer().accept(Verdict.rejected("stranger", "does not know this node's identity"));
            } else if (!mailbox.offer(new Queued<>(message.get(), heard.answer()))) {
                heard.answer().accept(Messages.BUSY);
            }
        }
    }

    /** Creates a mailbox for events that cannot be merged, whose bytes {@code size} returns. */
    public <T> Mailbox<T> mailbox(Executor executor, Consumer<T> listener, ToLongFunction<T> size) {
        return new Mailbox<>(
                executor, listener, new ListenerBacklog.Bounded<>(size), runtime.loop(), runtime.losses()::add);
    }

    /** Creates a mailbox for the changes of a state. */
    public <V> Mailbox<StateChange<V>> stateMailbox(Executor executor, Consumer<StateChange<V>> listener) {
        return new Mailbox<>(
                executor, listener, new ListenerBacklog.Merging<>(), runtime.loop(), runtime.losses()::add);
    }

    /**
     * Connects a mailbox to its source until it is closed.
     *
     * @param add runs on the loop, now and whenever the node has new parts
     * @param remove runs on the loop
     * @throws IllegalStateException if the node does not run
     */
    public Subscription subscribe(Mailbox<?> mailbox, Consumer<P> add, Consumer<P> remove) {
        runtime.attach(add);
        mailbox.onClose(() -> runtime.detach(add, remove));
        return mailbox;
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
}
