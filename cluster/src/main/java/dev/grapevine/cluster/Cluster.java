package dev.grapevine.cluster;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.data.Scope;
import dev.grapevine.node.GossipMember;
import dev.grapevine.node.MemberSettings;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.Subscription;
import dev.grapevine.node.Subscriptions;
import dev.grapevine.node.data.SharedData;
import dev.grapevine.node.message.Messages;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.ProgramMessage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A member of a cluster: it knows who else is there, shares data with them, and lets programs talk to each other. All of it goes over mutual
 * TLS between holders of certificates of one authority, which {@code grapevine cluster init} makes.
 *
 * <pre>{@code
 * try (Cluster cluster = Cluster.of(Path.of("web1"), "10.0.0.7:7946").seeds("cluster.internal:7946").start().join()) {
 *     cluster.onMembers(executor, change -> print(change.member().name() + " has " + change.kind()));
 *     cluster.onQuestion("version", executor, question -> ByteString.copyFromUtf8("7"));
 *     cluster.data().map("routes").put("billing", address, Duration.ofHours(1)).join();
 *     serve();
 * }
 * }</pre>
 *
 * <ul>
 *   <li>Who is there: {@link #members} now, {@link #onMembers} from now on. Each has a name, an address and {@linkplain #setProperties properties}.
 *   <li>To say something to one member: {@link #tell} without a promise, {@link #ask} with an answer. The other side listens with {@link #onMessage}
 *       or {@link #onQuestion}.
 *   <li>What all should know, also those who come later: {@link #data}. Leases are there, too, for what only one may do at a time.
 * </ul>
 *
 * <p>Methods may be called from any thread, listeners included, and never wait: what takes time returns a future. Listeners run on the executor they
 * are registered with, each one's events in order, until their {@link Subscription} is closed. Values have at most {@link Messages#MAX_BYTES} bytes.
 */
public final class Cluster implements AutoCloseable {
    /** The label of clusters without one of their own. */
    public static final String LABEL = "cluster";

    private static final Duration ROUND_TRIP = Duration.ofSeconds(10);

    private final ClusterBuilder options;
    private final NodeRuntime<ClusterParts> runtime;
    private final Subscriptions<ClusterParts> subscriptions;
    private final GossipMember member;
    private final Runnable afterwards;
    private volatile NetworkTrust trust;

    private static final class Node extends GossipMember {
        Node(NodeRuntime<ClusterParts> runtime) {
            super(runtime);
        }
    }

    Cluster(
            ClusterBuilder options,
            NodeOptions node,
            MemberSettings settings,
            NodeResources resources,
            Meters meters,
            boolean ownsResources) {
        this.options = options;
        this.trust = new NetworkTrust(node.msp());
        this.runtime = new NodeRuntime<>(
                node,
                settings,
                trust,
                resources,
                meters,
                (runtime, transport) ->
                        runtime.calls().await(() -> ClusterParts.build(options, settings, trust, runtime, transport)));
        this.subscriptions = new Subscriptions<>(runtime);
        this.member = new Node(runtime);
        this.afterwards = ownsResources ? resources::close : () -> {};
    }

    /**
     * Begins to describe a member.
     *
     * @param identity its folder, as {@code grapevine cluster init} has made it: {@code msp} and {@code tls} are in it
     * @param address where others reach it, {@code host:port}
     */
    public static ClusterBuilder of(Path identity, String address) {
        return new ClusterBuilder(identity, address);
    }

    public CompletableFuture<ClusterMember> self() {
        return runtime.ask(parts -> parts.roster().self());
    }

    /** The other members that are alive. */
    public CompletableFuture<List<ClusterMember>> members() {
        return runtime.ask(parts -> parts.roster().others());
    }

    /** Tells of the members that are there, and then of those who come, go and change. */
    public Subscription onMembers(Executor executor, Consumer<MemberChange> listener) {
        return subscriptions.events(
                executor,
                listener,
                (parts, told) -> {
                    Roster.Changes changes = new Roster.Changes(parts.roster(), told);
                    parts.member().discovery().alive().forEach(changes::joined);
                    parts.member().discovery().addListener(changes);
                },
                (parts, told) -> parts.member().discovery().removeListener(new Roster.Changes(parts.roster(), told)));
    }

    /** Replaces the properties that other members see; together they have at most 32 KiB. */
    public CompletableFuture<Void> setProperties(Map<String, String> properties) {
        Map<String, String> changed = Map.copyOf(properties);
        return runtime.begin((parts, done) -> {
            parts.member().discovery().updateMetadata(ClusterMember.metadata(changed));
            options.properties = changed;
            done.complete(null);
        });
    }

    /** Data that all members share: maps, sets, counters, events, a value of each member. */
    public SharedData data() {
        return member.data(Scope.EVERYBODY);
    }

    /**
     * Data that only some members share, such as those of a data centre. It is a convenience, not a fence, as far as it depends on properties: these
     * are the members' own words.
     *
     * @param members who belongs to the group; runs on this member's own thread and must not wait. All have to choose the same
     */
    public CompletableFuture<SharedData> data(String group, Predicate<ClusterMember> members) {
        Scope scope = Scope.group(group);
        return runtime.establish(parts -> parts.member()
                        .data()
                        .join(scope, known -> members.test(parts.roster().describe(known))))
                .thenApply(joined -> member.data(scope));
    }

    /** Sends a message, without a promise that it arrives. An answer to a question tells. */
    public void tell(ClusterMember to, String topic, ByteString value) {
        ProgramMessage message = Messages.message(topic, value);
        runtime.run(parts -> parts.member().messages().tell(to.id(), message));
    }

    /**
     * Asks a member.
     *
     * @return its answer; fails with the reason if there is none within the time
     */
    public CompletableFuture<ByteString> ask(ClusterMember whom, String topic, ByteString value, Duration timeout) {
        ProgramMessage message = Messages.message(topic, value);
        return runtime.begin((parts, answer) -> parts.member()
                .messages()
                .ask(
                        List.of(whom.id()),
                        message,
                        timeout,
                        said -> settle(answer, whom, Objects.requireNonNull(said.get(whom.id())))));
    }

    private static void settle(CompletableFuture<ByteString> answer, ClusterMember of, Verdict<ByteString> said) {
        if (said.isAccepted()) {
            answer.complete(said.value());
        } else {
            answer.completeExceptionally(
                    new IllegalStateException(of.name() + " " + said.rejection().detail()));
        }
    }

    /**
     * Asks all other members, or some.
     *
     * @param whom runs on this member's own thread and must not wait
     * @return done when all have answered, or the time is over
     */
    public CompletableFuture<Answers> ask(
            Predicate<ClusterMember> whom, String topic, ByteString value, Duration timeout) {
        ProgramMessage message = Messages.message(topic, value);
        return runtime.begin((parts, answers) -> {
            List<ClusterMember> asked =
                    parts.roster().others().stream().filter(whom).toList();
            List<PkiId> ids = asked.stream().map(ClusterMember::id).toList();
            parts.member().messages().ask(ids, message, timeout, said -> answers.complete(Answers.of(asked, said)));
        });
    }

    /** Tells of messages on a topic from now on, in place of who was told before. A question is answered with nothing once the listener returns. */
    public Subscription onMessage(String topic, Executor executor, Consumer<Message> listener) {
        return onQuestion(topic, executor, message -> {
            listener.accept(message);
            return ByteString.EMPTY;
        });
    }

    /** Answers questions on a topic from now on, in place of who answered before. If the answerer throws, the asker is told that there is no answer. */
    public Subscription onQuestion(String topic, Executor executor, Function<Message, ByteString> answerer) {
        return subscriptions.events(
                executor,
                (Heard heard) -> heard.answer(answerer),
                (parts, told) -> parts.member().messages().listen(topic, new Ear(parts.roster(), told)),
                (parts, told) -> parts.member().messages().unlisten(topic, new Ear(parts.roster(), told)));
    }

    /** Names the sender while its certificate is at hand. */
    private record Ear(Roster roster, Consumer<Heard> told) implements Consumer<Messages.Heard> {
        @Override
        public void accept(Messages.Heard heard) {
            told.accept(new Heard(new Message(heard.value(), roster.describe(heard.from())), heard.answer()));
        }
    }

    private record Heard(Message message, Consumer<Verdict<ByteString>> done) {
        void answer(Function<Message, ByteString> answerer) {
            Verdict<ByteString> answer = Verdict.rejected("failed", "failed to respond; see its log");
            try {
                answer = Verdict.accepted(answerer.apply(message));
            } finally {
                done.accept(answer);
            }
        }
    }

    /** The time that a message to a member and back takes. The first one may have to connect them. */
    public CompletableFuture<Duration> roundTrip(ClusterMember to) {
        long start = runtime.loop().nanoTime();
        return ask(to, "", ByteString.EMPTY, ROUND_TRIP)
                .thenApply(answer -> Duration.ofNanos(runtime.loop().nanoTime() - start));
    }

    /**
     * Takes the certificates that are in its folder now. Others see this member leave and come back with a new id; listeners and shared data stay,
     * other calls fail for that moment.
     *
     * @return fails, and all stays as it was, if the files cannot be used
     */
    public CompletableFuture<Void> renew() {
        return runtime.onServices(options::options).thenCompose(renewed -> {
            trust = new NetworkTrust(renewed.msp());
            return runtime.restart(renewed, trust);
        });
    }

    /** This member as programs see it that know more of gossip; for {@code NodeOperations}, which serves health and metrics, too. */
    public GossipMember member() {
        return member;
    }

    /** Leaves, and waits for that. The others are told, and need not find out. */
    @Override
    public void close() {
        member.close();
        afterwards.run();
    }
}
