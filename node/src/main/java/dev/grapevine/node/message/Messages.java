package dev.grapevine.node.message;

import com.google.protobuf.ByteString;
import dev.grapevine.base.GoDuration;
import dev.grapevine.base.Shares;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.comm.Transfer;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.api.OperationRefusedException;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.ProgramAnswer;
import dev.grapevine.proto.extension.ProgramMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Messages between the programs of members: some without a promise, and questions. Each goes straight to its receiver, who takes it from
 * living members only. A member may address itself. On the loop only.
 */
public final class Messages implements MembershipListener {
    /** Largest value of a message or an answer, in bytes; more belongs into a call of the program's own. */
    public static final int MAX_BYTES = 64 * 1024;

    public static final Verdict<ByteString> BUSY =
            Verdict.rejected("busy", "is busy: its queue for this topic is full");

    private static final int MAX_TOPIC = 256;
    private static final int MAX_QUESTIONS = 1_000;
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(10);

    /** Bytes of the messages that wait for one listener, overhead included; one sender may have half as many. */
    private static final long MAX_WAITING = 32L << 20;

    private static final int OVERHEAD = 2048;

    /** Asking a thousand members dials most of them: so many at a time. */
    private static final int AT_ONCE = 64;

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** A message may come before its sender is known, or before the program listens. It is tried so often, a pause apart. */
    private static final int LOOKS = 10;

    private static final int MAX_EARLY = 100;

    private final NodePorts ports;
    private final Map<String, Listener> listeners = new HashMap<>();
    private final Map<Long, Question> questions = new HashMap<>();
    private int early;

    /**
     * A message or question of a member.
     *
     * @param answer to be called once, from any thread, when this is dealt with
     */
    public record Heard(String topic, ByteString value, NetworkMember from, Consumer<Verdict<ByteString>> answer) {}

    private static final class Listener {
        private final Consumer<Heard> told;
        private final Runnable overflowed;
        private final Shares<PkiId> waiting = new Shares<>(MAX_WAITING);

        Listener(Consumer<Heard> told, Runnable overflowed) {
            this.overflowed = overflowed;
            this.told = told;
        }
    }

    /** @param answers of each member asked, why there is none until there is one */
    private record Question(
            Map<PkiId, Verdict<ByteString>> answers,
            Set<PkiId> silent,
            Map<PkiId, Transfer> sent,
            Alarm end,
            Consumer<Map<PkiId, Verdict<ByteString>>> done) {}

    public Messages(NodePorts ports) {
        this.ports = ports;
    }

    /**
     * A message to be sent.
     *
     * @throws IllegalArgumentException if it is too large
     */
    public static ProgramMessage message(String topic, ByteString value) {
        if (topic.length() > MAX_TOPIC || value.size() > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "a topic may have at most " + MAX_TOPIC + " characters and a value at most " + MAX_BYTES
                            + " bytes, but they have " + topic.length() + " and " + value.size());
        }
        return ProgramMessage.newBuilder().setTopic(topic).setValue(value).build();
    }

    /** Returns the reason why a request gets no response from a member that does not listen. */
    public static Verdict<ByteString> noListener(String topic) {
        return Verdict.rejected("no-listener", "has no listener for '" + topic + "'");
    }

    /** Completes a future with a member's response, or fails it with the member's refusal. */
    public static void settle(CompletableFuture<ByteString> response, String member, Verdict<ByteString> said) {
        if (said.isAccepted()) {
            response.complete(said.value());
        } else {
            response.completeExceptionally(new OperationRefusedException(
                    member + " " + said.rejection().detail()));
        }
    }

    /** Replaces the listener of a topic. {@code overflowed} runs for each message that is refused because too many wait. */
    public void listen(String topic, Consumer<Heard> told, Runnable overflowed) {
        listeners.put(topic, new Listener(told, overflowed));
    }

    /** Ends what {@link #listen} began, unless the topic has another listener by now. */
    public void unlisten(String topic, Consumer<Heard> told) {
        listeners.computeIfPresent(topic, (any, listener) -> listener.told.equals(told) ? null : listener);
    }

    /** Sends a message, without a confirmation. */
    public void tell(PkiId member, ProgramMessage message) {
        send(message, List.of(member));
    }

    /**
     * Asks members.
     *
     * @param done told once, within the time: of each member its answer, or why there is none
     * @throws IllegalArgumentException if the time is too long
     * @throws IllegalStateException if too many questions are open
     */
    public void ask(
            List<PkiId> members,
            ProgramMessage message,
            Duration timeout,
            Consumer<Map<PkiId, Verdict<ByteString>>> done) {
        if (timeout.isNegative() || timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw new IllegalArgumentException("the timeout of a request must be between zero and "
                    + GoDuration.text(MAX_TIMEOUT) + ", not " + GoDuration.text(timeout));
        }
        if (questions.size() >= MAX_QUESTIONS) {
            throw new OperationRefusedException(MAX_QUESTIONS + " requests are in flight; wait for one to complete");
        }
        long number = ports.scheduler().random().nextLong() | 1;
        Question question = new Question(
                new TreeMap<>(), new LinkedHashSet<>(), new HashMap<>(), new Alarm(ports.scheduler()), done);
        questions.put(number, question);
        for (PkiId member : members) {
            boolean reachable = peer(member).isPresent();
            question.answers.put(
                    member,
                    reachable
                            ? Verdict.rejected("no-answer", "did not respond within " + GoDuration.text(timeout))
                            : Verdict.rejected("no-member", "is no longer a member"));
            if (reachable) {
                question.silent.add(member);
            }
        }
        ProgramMessage numbered = message.toBuilder().setQuestion(number).build();
        List<PkiId> asked = List.copyOf(question.silent);
        for (int first = 0; first < asked.size(); first += AT_ONCE) {
            List<PkiId> some = asked.subList(first, Math.min(asked.size(), first + AT_ONCE));
            ports.scheduler()
                    .schedule(PAUSE.multipliedBy(first / AT_ONCE), () -> question.sent.putAll(send(numbered, some)));
        }
        question.end.set(asked.isEmpty() ? Duration.ZERO : timeout, () -> end(number));
    }

    private void end(long number) {
        Question question = questions.remove(number);
        if (question != null) {
            question.end.cancel();
            question.done.accept(question.answers);
        }
    }

    /** Fails the open questions, since no answer can come any more. */
    public void stop() {
        Verdict<ByteString> stopped = Verdict.rejected("no-answer", "had not responded when this member stopped");
        questions.values().forEach(open -> open.silent.forEach(member -> open.answers.put(member, stopped)));
        List.copyOf(questions.keySet()).forEach(this::end);
    }

    @Override
    public void left(NetworkMember member) {
        giveUp(member.pkiId(), "left before it responded");
    }

    @Override
    public void failed(NetworkMember member) {
        giveUp(member.pkiId(), "was declared dead before it responded");
    }

    @Override
    public void restarted(NetworkMember member) {
        giveUpLost(member.pkiId(), "restarted before it responded");
    }

    @Override
    public void linkBroke(NetworkMember member) {
        giveUpLost(member.pkiId(), "lost its connection before it responded");
    }

    /** A response takes the link of its request. A request that waits for a new link, or has taken it, reaches the member's present run. */
    private void giveUpLost(PkiId member, String why) {
        new TreeMap<>(questions).forEach((number, question) -> {
            Transfer request = question.sent.get(member);
            if (request != null && request.mayBeLost()) {
                settle(number, member, Verdict.rejected("no-answer", why));
            }
        });
    }

    private void giveUp(PkiId member, String why) {
        List.copyOf(questions.keySet()).forEach(number -> settle(number, member, Verdict.rejected("no-answer", why)));
    }

    /** Returns false if the question does not wait for this member. */
    private boolean settle(long number, PkiId member, Verdict<ByteString> verdict) {
        Question question = questions.get(number);
        if (question == null || !question.silent.remove(member)) {
            return false;
        }
        question.answers.put(member, verdict);
        if (question.silent.isEmpty()) {
            end(number);
        }
        return true;
    }

    /** The member, if it is alive and speaks the extensions. */
    private Optional<NetworkMember> peer(PkiId member) {
        return ports.membership()
                .lookup(member)
                .filter(known ->
                        ports.membership().isAlive(member) && ports.membership().sharesExtensions(known));
    }

    private Map<PkiId, Transfer> send(ProgramMessage message, List<PkiId> members) {
        PkiId self = ports.self().pkiId();
        if (members.contains(self)) {
            hear(message, self, answer -> take(answer, self), LOOKS);
        }
        SignedGossipMessage wrapped = Extensions.message(
                Extension.newBuilder().setProgramMessage(message).build());
        Map<PkiId, Transfer> sent = new HashMap<>();
        members.stream()
                .filter(member -> !member.equals(self))
                .flatMap(member -> peer(member).stream())
                .forEach(member -> sent.put(member.pkiId(), ports.comm().transfer(wrapped, member.remotePeer())));
        return sent;
    }

    /** Takes what another member says or answers. */
    public void receive(ReceivedMessage received) {
        Extension extension = received.message().extension().orElseGet(Extension::getDefaultInstance);
        if (extension.hasProgramMessage()) {
            receive(extension.getProgramMessage(), received);
        } else if (extension.hasProgramAnswer()) {
            take(extension.getProgramAnswer(), received.sender().pkiId());
        } else {
            ports.drop("unknown-extension");
        }
    }

    private void receive(ProgramMessage message, ReceivedMessage received) {
        if (message.getTopic().length() > MAX_TOPIC || message.getValue().size() > MAX_BYTES) {
            ports.reject(received.sender(), "oversized-message", "the application message exceeds the size limit");
            return;
        }
        Consumer<ProgramAnswer> reply = answer -> received.respond(Extensions.message(
                Extension.newBuilder().setProgramAnswer(answer).build()));
        hear(message, received.sender().pkiId(), reply, LOOKS);
    }

    private void hear(ProgramMessage message, PkiId sender, Consumer<ProgramAnswer> reply, int looks) {
        Optional<NetworkMember> from = peer(sender);
        Listener listener = listeners.get(message.getTopic());
        if (looks > 0 && early < MAX_EARLY && isEarly(message, from.isPresent())) {
            early++;
            ports.scheduler().schedule(PAUSE, () -> {
                early--;
                hear(message, sender, reply, looks - 1);
            });
        } else if (from.isEmpty()) {
            answer(reply, message, Verdict.rejected("stranger", "does not know this node as a member yet"));
        } else if (message.getTopic().isEmpty()) {
            answer(reply, message, Verdict.accepted(ByteString.EMPTY));
        } else if (listener == null) {
            answer(reply, message, noListener(message.getTopic()));
        } else if (!listener.waiting.hasRoomFor(from.get().pkiId())) {
            listener.overflowed.run();
            answer(reply, message, BUSY);
        } else {
            int cost = message.getValue().size() + OVERHEAD;
            listener.waiting.enter(from.get().pkiId(), cost);
            Consumer<Verdict<ByteString>> done = verdict -> ports.scheduler().execute(() -> {
                listener.waiting.leave(from.get().pkiId(), cost);
                answer(reply, message, verdict);
            });
            listener.told.accept(new Heard(message.getTopic(), message.getValue(), from.get(), done));
        }
    }

    /** A question does not wait for a listener: the asker learns at once that there is none. */
    private boolean isEarly(ProgramMessage message, boolean isMember) {
        return !isMember || (message.getQuestion() == 0 && !listeners.containsKey(message.getTopic()));
    }

    private void answer(Consumer<ProgramAnswer> reply, ProgramMessage message, Verdict<ByteString> said) {
        Verdict<ByteString> verdict = said.then(value -> value.size() <= MAX_BYTES
                ? said
                : Verdict.rejected(
                        "oversized-answer",
                        "produced a response of " + value.size() + " bytes, which exceeds the limit"));
        if (!verdict.isAccepted()) {
            ports.drop("message-" + verdict.rejection().reason());
        }
        if (message.getQuestion() != 0) {
            ProgramAnswer answer = ProgramAnswer.newBuilder()
                    .setQuestion(message.getQuestion())
                    .setValue(verdict.accepted().orElse(ByteString.EMPTY))
                    .setFault(verdict.isAccepted() ? "" : verdict.rejection().detail())
                    .build();
            reply.accept(answer);
        }
    }

    private void take(ProgramAnswer answer, PkiId from) {
        boolean tooLarge = answer.getSerializedSize() > MAX_BYTES + OVERHEAD;
        Verdict<ByteString> verdict = answer.getFault().isEmpty() && !tooLarge
                ? Verdict.accepted(answer.getValue())
                : Verdict.rejected(
                        "refused", tooLarge ? "sent a response that exceeds the size limit" : answer.getFault());
        if (!settle(answer.getQuestion(), from, verdict)) {
            ports.drop("late-answer");
        }
    }
}
