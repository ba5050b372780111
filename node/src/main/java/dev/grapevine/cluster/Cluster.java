package dev.grapevine.cluster;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.data.Scope;
import dev.grapevine.node.GossipMember;
import dev.grapevine.node.MemberFilter;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.Subscription;
import dev.grapevine.node.Subscriptions;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.node.data.SharedData;
import dev.grapevine.node.message.Messages;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.extension.ProgramMessage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A member of a cluster, which discovers the other members, exchanges messages with them and replicates data. Members
 * use mutual TLS with certificates of one CA, which {@code grapevine cluster init} creates.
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
 * <p>{@link #members} and {@link #onMembers} show the membership. {@link #tell} sends a message and {@link #ask} sends
 * a request; the receiver handles them with {@link #onMessage} or {@link #onQuestion}. A message has at most 64 KiB.
 * {@link #data} holds leases and the shared data, which also reaches members that join later.
 *
 * <p>Any thread may call these methods, including a listener. Slow operations return a future, and only {@link #close}
 * blocks. Each listener receives its events in order on its executor, until its {@link Subscription} is closed.
 * Listeners, predicates and the dependent actions of futures never run on the event loop, so they may wait for other calls.
 *
 * <p>A member's announcements always carry its certificate, whatever {@code peer.gossip.publishCertPeriod} says. A
 * newcomer therefore knows all members from its seed's first response.
 */
@PublicApi
public final class Cluster implements AutoCloseable {
    /** The default label of a cluster. */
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
     * Returns a builder for a member.
     *
     * @param identity the member's directory with {@code msp} and {@code tls}, as {@code grapevine cluster init}
     *     creates it
     * @param address the advertised address, as {@code host:port}. Port 0 selects a free port. With the host {@code
     *     0.0.0.0}, the member binds all interfaces and advertises an address of this machine. It also binds all interfaces
     *     for a name that resolves to 127.0.1.1, as a Debian host's own does
     * @throws IllegalArgumentException if the address is malformed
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

    /** Returns the members that have failed or left, until they return or are forgotten. After a restart, the known members begin as dead. */
    public CompletableFuture<List<ClusterMember>> deadMembers() {
        return runtime.ask(parts -> parts.member().membership().dead().stream()
                .map(parts.roster()::describe)
                .toList());
    }

    /**
     * Adds seeds, each as {@code host:port}, and dials them at once. A seed in another cluster with the same CA and label merges the two.
     *
     * @return a future that completes when the seeds are added, even if none has responded yet
     * @throws IllegalArgumentException if an address is malformed
     */
    public CompletableFuture<Void> addSeeds(String... addresses) {
        List<Endpoint> added = Seeds.parse(addresses);
        return runtime.begin((parts, done) -> {
            options.seeds = parts.seeds().add(added);
            done.complete(null);
        });
    }

    /** Registers a listener for members that join, leave or change. It first receives the current members. */
    public Subscription onMembers(Executor executor, Consumer<MemberChange> listener) {
        return subscriptions.<ClusterMember>members(
                executor, (parts, known) -> parts.roster().describe(known), change -> {
                    MemberChange.Kind alive = change.existed() ? MemberChange.Kind.UPDATED : MemberChange.Kind.JOINED;
                    listener.accept(new MemberChange(
                            change.exists() ? alive : MemberChange.Kind.LEFT,
                            change.value().member()));
                });
    }

    /** Registers a listener that learns whether a member has left or has failed. {@link #onMembers} reports both as {@code LEFT}. */
    public Subscription onDepartures(Executor executor, Consumer<Departure> listener) {
        return subscriptions.events(
                executor,
                listener,
                departure -> sizeOf(departure.member()),
                (parts, told) -> parts.member().membership().addListener(new Roster.Departures(parts.roster(), told)),
                (parts, told) ->
                        parts.member().membership().removeListener(new Roster.Departures(parts.roster(), told)));
    }

    /**
     * Replaces the properties that other members see, and announces them at once. Together they have at most 32 KiB.
     *
     * @return a future that completes when this member has applied the conditions of its groups to the new properties
     */
    public CompletableFuture<Void> setProperties(Map<String, String> properties) {
        Map<String, String> changed = Map.copyOf(properties);
        return runtime.begin((parts, done) -> {
            parts.member().updateMetadata(ClusterMember.metadata(changed), () -> done.complete(null));
            options.properties = changed;
        });
    }

    /** Returns the shared data of all members: maps, sets, counters, events and per-member values. */
    public SharedData data() {
        return member.data(Scope.EVERYBODY);
    }

    /**
     * Returns the shared data of a group, such as a data centre. A group that depends on properties is not access
     * control, because members choose their own properties.
     *
     * @param members selects the group's members, and must be the same on all of them. While this member does not
     *     match, its writes to the group fail and it is responsible for nothing
     */
    public CompletableFuture<SharedData> data(String group, Predicate<ClusterMember> members) {
        Scope scope = Scope.group(group);
        return runtime.establish((parts, done) -> parts.member()
                        .data()
                        .joinGroup(
                                scope,
                                new MemberFilter<>(runtime.loop(), parts.roster()::describe, members)::select,
                                done))
                .thenApply(joined -> member.data(scope));
    }

    /** Sends a message with best effort. Use {@code ask} to confirm the delivery. */
    public void tell(ClusterMember to, String topic, ByteString value) {
        ProgramMessage message = Messages.message(topic, value);
        runtime.run(parts -> parts.member().messages().tell(to.id(), message));
    }

    /**
     * Sends a request to a member, which may be this one.
     *
     * @return the response. The future fails with the reason at the timeout, or as soon as no response can come
     */
    public CompletableFuture<ByteString> ask(ClusterMember whom, String topic, ByteString value, Duration timeout) {
        ProgramMessage message = Messages.message(topic, value);
        return runtime.sends()
                .add(() -> runtime.begin((parts, answer) -> parts.member()
                        .messages()
                        .ask(
                                List.of(whom.id()),
                                message,
                                timeout,
                                said -> Messages.settle(
                                        answer, whom.name(), Objects.requireNonNull(said.get(whom.id()))))));
    }

    /**
     * Sends a request to the other members that match a condition.
     *
     * @param whom selects the receivers
     * @return a future that completes when all receivers have responded or departed, or at the timeout
     */
    public CompletableFuture<Answers> ask(
            Predicate<ClusterMember> whom, String topic, ByteString value, Duration timeout) {
        ProgramMessage message = Messages.message(topic, value);
        return runtime.sends()
                .add(
                        members().thenApply(all -> all.stream().filter(whom).toList()),
                        asked -> runtime.begin((parts, answers) -> {
                            List<PkiId> ids =
                                    asked.stream().map(ClusterMember::id).toList();
                            parts.member()
                                    .messages()
                                    .ask(ids, message, timeout, said -> answers.complete(Answers.of(asked, said)));
                        }));
    }

    /**
     * Sets the listener of a topic, and replaces any earlier one. A request gets an empty response when the listener
     * returns.
     */
    public Subscription onMessage(String topic, Executor executor, Consumer<Message> listener) {
        return onQuestion(topic, executor, message -> {
            listener.accept(message);
            return ByteString.EMPTY;
        });
    }

    /**
     * Sets the request handler of a topic, and replaces any earlier one. If the handler throws an exception, the
     * sender's request fails.
     */
    public Subscription onQuestion(String topic, Executor executor, Function<Message, ByteString> answerer) {
        return subscriptions.<Heard>topic(
                topic,
                executor,
                (parts, heard) -> Optional.of(
                        new Heard(new Message(heard.value(), parts.roster().describe(heard.from())), heard.answer())),
                heard -> heard.answer(answerer),
                heard -> heard.message().value().size() + sizeOf(heard.message().from()));
    }

    private static long sizeOf(ClusterMember member) {
        return member.properties().entrySet().stream()
                .mapToLong(property ->
                        (long) property.getKey().length() + property.getValue().length())
                .sum();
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

    /** Measures the round-trip time to a member. The first measurement may include the time to connect. */
    public CompletableFuture<Duration> roundTrip(ClusterMember to) {
        long start = runtime.loop().nanoTime();
        return ask(to, "", ByteString.EMPTY, ROUND_TRIP)
                .thenApply(answer -> Duration.ofNanos(runtime.loop().nanoTime() - start));
    }

    /**
     * Reloads the certificates from the member's directory. Other members see this member leave and rejoin with a new
     * ID. Listeners and shared data are kept. The data can be read during the renewal, and other calls fail.
     *
     * @return a future that fails, with nothing changed, if the files cannot be used
     */
    public CompletableFuture<Void> renew() {
        return runtime.onServices(options::options).thenCompose(renewed -> {
            trust = new NetworkTrust(renewed.msp());
            return runtime.restart(renewed, trust);
        });
    }

    /** Returns the underlying gossip member, which {@code NodeOperations} needs to serve health checks and metrics. */
    public GossipMember member() {
        return member;
    }

    /**
     * Hands the shared data over, sends a leave message, and waits until this member has stopped. The handover lasts for
     * as long as the other members go on confirming entries, and five seconds longer if they stop.
     *
     * @throws IllegalStateException if no other member has confirmed some data, unless this one has seen all others
     *     of that scope leave. The member has stopped all the same, and its storage directory may have the only copy
     */
    @Override
    public void close() {
        member.close();
        afterwards.run();
        List<Scope> kept = runtime.takeNotHandedOver();
        if (!kept.isEmpty()) {
            throw new IllegalStateException(
                    "Shared data was not handed over, because no other member has confirmed it: scopes=" + kept
                            + ". This member has stopped; keep its storage directory, and start it again when the others can be reached");
        }
    }
}
