package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Checkout;
import dev.grapevine.cluster.Cluster;
import dev.grapevine.cluster.ClusterMember;
import dev.grapevine.cluster.TestCluster;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.data.SetRule;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.gossipservice.GossipService;
import dev.grapevine.ledger.access.ChaincodeEvent;
import dev.grapevine.ledger.access.CommittedBlock;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.node.Await;
import dev.grapevine.node.GossipMember;
import dev.grapevine.node.Subscription;
import dev.grapevine.node.data.SharedData;
import dev.grapevine.node.data.SharedSet;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.RemoteStateRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs every promised method that takes an executor through the contract of {@link Subscription}. Each listener throws in
 * every call. Each executor rejects its first task, and runs the others on the calling thread. Two events that wait for a stalled
 * executor must arrive in order, and a slow listener must get each in a task of its own.
 */
@Tag("system")
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ListenerContractTest {
    private static final ChannelId CHANNEL = TestNetwork.CHANNEL;
    private static final String NAME = "name";
    private static final Duration LONG = Duration.ofHours(1);

    private TestCluster clusters;
    private TestNetwork network;
    private Cluster cluster;
    private Cluster other;
    private GossipPeer peer;
    private HandmadeChaincode chaincode;
    private GossipService service;

    /** Causes an event, and returns what the listener must hear of it. */
    private interface Change {
        Object make(int step) throws Exception;
    }

    /** @param replays whether a listener hears of the change before its registration */
    private record Row(
            String method,
            boolean replays,
            BiFunction<Executor, Consumer<Object>, Subscription> subscribe,
            Change change) {
        @Override
        public String toString() {
            return method;
        }
    }

    @BeforeAll
    void start(@TempDir Path first, @TempDir Path second) throws Exception {
        clusters = new TestCluster(first, "web1", "web2", "guest1", "guest2", "guest3", "guest4", "guest5");
        cluster = clusters.start(clusters.member("web1"));
        other = clusters.start(clusters.member("web2"));
        network = new TestNetwork(second);
        peer = network.startMembers(1).get(0);
        chaincode = new HandmadeChaincode(network, peer);
        service = network.service(
                        1, TestNetwork.freeAddress(), peer.self().join().preferredEndpoint())
                .with("peer.gossip.useLeaderElection", false)
                .with("peer.gossip.orgLeader", false)
                .start()
                .join();
        eventually(() -> assertThat(peer.peers().join()).hasSize(1));
        eventually(() -> assertThat(service.peers().join()).hasSize(1));
        eventually(() -> assertThat(other.members().join()).hasSize(1));
    }

    @AfterAll
    void stop() throws Exception {
        service.close();
        clusters.close();
        network.close();
    }

    private static ByteString bytes(int step) {
        return ByteString.copyFromUtf8("step " + step);
    }

    private static Object after(CompletableFuture<?> change, Object heard) {
        change.join();
        return heard;
    }

    private Stream<Row> dataRows() {
        SharedData data = cluster.data();
        SharedSet set = data.set(NAME, SetRule.ADDITION_WINS);
        return Stream.of(
                new Row(
                        "SharedMap.onChange",
                        true,
                        (executor, heard) -> data.map(NAME).onChange(executor, change -> heard.accept(change.value())),
                        step -> after(data.map(NAME).put(NAME, bytes(step)), Optional.of(bytes(step)))),
                new Row(
                        "SharedSet.onChange",
                        true,
                        (executor, heard) -> set.onChange(executor, change -> heard.accept(change.element())),
                        step -> after(set.add(NAME + step), NAME + step)),
                new Row(
                        "SharedCounter.onChange",
                        true,
                        (executor, heard) -> data.counter(NAME).onChange(executor, heard::accept),
                        step -> after(data.counter(NAME).add(1), (long) step)),
                new Row(
                        "OwnValues.onChange",
                        true,
                        (executor, heard) -> data.own(NAME).onChange(executor, event -> heard.accept(event.value())),
                        step -> after(data.own(NAME).put(bytes(step)), bytes(step))),
                new Row(
                        "SharedEvents.onEvent",
                        true,
                        (executor, heard) -> data.events(NAME).onEvent(executor, event -> heard.accept(event.value())),
                        step -> after(data.events(NAME).publish(bytes(step), LONG), bytes(step))));
    }

    private Stream<Row> memberRows() {
        GossipMember member = cluster.member();
        return Stream.of(
                new Row(
                        "Cluster.onMembers",
                        true,
                        (executor, heard) -> cluster.onMembers(executor, change -> heard.accept(change.member())),
                        this::changeProperties),
                new Row(
                        "GossipMember.onMembership",
                        true,
                        (executor, heard) -> member.onMembership(executor, new Metadata(heard)),
                        step -> {
                            changeProperties(step);
                            return other.member().self().join().metadata();
                        }),
                new Row(
                        "Cluster.onDepartures",
                        false,
                        (executor, heard) -> cluster.onDepartures(
                                executor, gone -> heard.accept(gone.member().name())),
                        this::visit),
                new Row(
                        "Cluster.onMessage",
                        false,
                        (executor, heard) ->
                                cluster.onMessage(NAME, executor, message -> heard.accept(message.value())),
                        this::tell),
                new Row(
                        "Cluster.onQuestion",
                        false,
                        (executor, heard) -> cluster.onQuestion(NAME, executor, message -> {
                            heard.accept(message.value());
                            return ByteString.EMPTY;
                        }),
                        this::tell),
                new Row(
                        "GossipMember.accept",
                        false,
                        (executor, heard) -> member.accept(
                                GossipMessage::hasStateRequest, executor, signed -> heard.accept(signed.message())),
                        this::send),
                new Row(
                        "GossipMember.acceptRaw",
                        false,
                        (executor, heard) -> member.acceptRaw(
                                raw -> raw.message().message().hasStateRequest(),
                                executor,
                                raw -> heard.accept(raw.message().message())),
                        this::send));
    }

    private Stream<Row> channelRows() {
        return Stream.of(
                new Row(
                        "ChannelMember.onLeadership",
                        true,
                        (executor, heard) -> peer.onLeadership(CHANNEL, executor, heard::accept),
                        this::leaveOrLead),
                new Row(
                        "ChannelMember.onConfiguration",
                        true,
                        (executor, heard) -> peer.onConfiguration(CHANNEL, executor, heard::accept),
                        this::reconfigure),
                new Row(
                        "ChannelMember.onMessage",
                        false,
                        (executor, heard) ->
                                service.onMessage(NAME, executor, message -> heard.accept(message.value())),
                        this::tellService),
                new Row(
                        "ChannelMember.onQuestion",
                        false,
                        (executor, heard) -> service.onQuestion(NAME, executor, message -> {
                            heard.accept(message.value());
                            return ByteString.EMPTY;
                        }),
                        this::tellService),
                new Row(
                        "GossipPeer.onCommit",
                        false,
                        (executor, heard) -> peer.onCommit(CHANNEL, executor, heard::accept),
                        step -> commit(() -> network.submit("invalid " + step))));
    }

    private Stream<Row> ledgerRows() {
        return Stream.of(
                streamRow(
                        "blocks",
                        (from, executor) -> peer.ledger(CHANNEL).blocks(from, executor),
                        block -> Height.ofBlock(block.number())),
                streamRow(
                        "transactions",
                        (from, executor) -> peer.ledger(CHANNEL).transactions(from, executor),
                        CommittedTransaction::place),
                streamRow(
                        "events",
                        (from, executor) -> peer.ledger(CHANNEL).events(HandmadeChaincode.NAME, from, executor),
                        ChaincodeEvent::place),
                new Row(
                        "ChannelLedger.onLatePrivateData",
                        false,
                        (executor, heard) -> peer.ledger(CHANNEL)
                                .onLatePrivateData(executor, late -> heard.accept(late.place()))::run,
                        step -> chaincode.writePrivateLate()));
    }

    private <T> Row streamRow(
            String method, BiFunction<Height, Executor, Flow.Publisher<T>> stream, Function<T, Height> place) {
        return new Row(
                "ChannelLedger." + method,
                true,
                (executor, heard) -> {
                    Resuming<T> subscriber = new Resuming<>(from -> stream.apply(from, executor), place, heard);
                    stream.apply(Height.ofBlock(0), executor).subscribe(subscriber);
                    return () -> subscriber.isClosed = true;
                },
                step -> chaincode.invoke());
    }

    /** A stream ends with its subscriber's exception, so this one subscribes again at the next block. */
    private static final class Resuming<T> implements Flow.Subscriber<T> {
        private final Function<Height, Flow.Publisher<T>> stream;
        private final Function<T, Height> place;
        private final Consumer<Object> heard;
        private volatile Height last = Height.ofBlock(0);
        private volatile boolean isClosed;
        private long demand = 1;
        private final CompletableFuture<Throwable> failed = new CompletableFuture<>();

        Resuming(Function<Height, Flow.Publisher<T>> stream, Function<T, Height> place, Consumer<Object> heard) {
            this.stream = stream;
            this.place = place;
            this.heard = heard;
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(demand);
        }

        @Override
        public void onNext(T element) {
            last = place.apply(element);
            heard.accept(last);
        }

        @Override
        public void onError(Throwable failure) {
            failed.complete(failure);
            if (!isClosed && failure instanceof AssertionError) {
                stream.apply(Height.ofBlock(last.block() + 1)).subscribe(this);
            }
        }

        @Override
        public void onComplete() {
            isClosed = true;
        }
    }

    Stream<Row> rows() {
        return Stream.of(dataRows(), memberRows(), channelRows(), ledgerRows()).flatMap(rows -> rows);
    }

    private record Metadata(Consumer<Object> heard) implements MembershipListener {
        @Override
        public void joined(NetworkMember member) {
            heard.accept(member.metadata());
        }

        @Override
        public void updated(NetworkMember member) {
            joined(member);
        }
    }

    private Object changeProperties(int step) {
        other.setProperties(Map.of(NAME, NAME + step)).join();
        ClusterMember changed = other.self().join();
        eventually(() -> assertThat(cluster.members().join()).contains(changed));
        return changed;
    }

    /** A guest that stops before it knows a member sends no leave message, so its departure can be noticed after that of the next one. */
    private Object visit(int step) throws IOException {
        String name = "guest" + step;
        try (Cluster guest = Cluster.of(clusters.identity(name), TestNetwork.freeAddress())
                .seeds(cluster.self().join().address())
                .start()
                .join()) {
            eventually(() ->
                    assertThat(cluster.members().join()).contains(guest.self().join()));
        }
        eventually(() -> assertThat(cluster.members().join())
                .extracting(ClusterMember::name)
                .doesNotContain(name));
        return name;
    }

    private Object tell(int step) {
        other.tell(cluster.self().join(), NAME, bytes(step));
        return bytes(step);
    }

    private Object tellService(int step) {
        peer.tell(service.pkiId(), NAME, bytes(step));
        return bytes(step);
    }

    private Object send(int step) {
        GossipMessage message = GossipMessage.newBuilder()
                .setChannel(CHANNEL.bytes())
                .setTag(GossipMessage.Tag.CHAN_OR_ORG)
                .setStateRequest(RemoteStateRequest.newBuilder().setEndSeqNum(step))
                .build();
        other.member().send(message, List.of(cluster.member().self().join().remotePeer()));
        return message;
    }

    private Object leaveOrLead(int step) {
        if (step % 2 == 0) {
            return after(peer.leave(CHANNEL), false);
        }
        peer.join(network.genesis).join();
        Await.until("the peer leads", () -> peer.leader(CHANNEL).join().isPresent());
        return true;
    }

    private Object reconfigure(int step) {
        ChannelConfig current = peer.configurations().get(0);
        ConfigGroup channel = current.message().getChannelGroup();
        ConfigGroup changed = channel.toBuilder()
                .putPolicies(NAME + step, channel.getPoliciesOrThrow("Readers"))
                .build();
        network.submit(current, changed);
        Await.until(
                "it is applied", () -> peer.configurations().get(0).message().getSequence() == step);
        return (long) step;
    }

    private Block commit(Runnable submission) {
        long number = peer.ledger(CHANNEL).height();
        submission.run();
        Await.until("it is committed", () -> peer.height(CHANNEL).join().orElseThrow() > number);
        return peer.block(CHANNEL, number).join().orElseThrow();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void keepsTheContract(Row row) throws Exception {
        Deque<Object> heard = new ConcurrentLinkedDeque<>();
        AtomicBoolean isBusy = new AtomicBoolean(true);
        AtomicReference<CompletableFuture<Void>> resumed =
                new AtomicReference<>(CompletableFuture.completedFuture(null));
        Turns turns = new Turns();
        Executor executor = task -> {
            if (isBusy.getAndSet(false)) {
                throw new RejectedExecutionException("busy");
            }
            resumed.get().join();
            turns.execute(task);
        };
        Object earlier = row.change().make(1);
        Subscription subscription = row.subscribe().apply(executor, event -> {
            // These calls would never return on an event loop.
            cluster.self().join();
            peer.self().join();
            turns.work();
            heard.add(event);
            throw new AssertionError("a bug");
        });
        try (subscription) {
            if (row.replays()) {
                eventually(() -> assertThat(heard).contains(earlier));
            }
            for (int step = 2; step <= 3; step++) {
                heard.clear();
                Object expected = row.change().make(step);
                eventually(() -> assertThat(heard).contains(expected));
            }

            resumed.set(new CompletableFuture<>());
            heard.clear();
            List<Object> waiting = List.of(row.change().make(4), row.change().make(5));
            resumed.get().complete(null);
            eventually(() -> assertThat(heard).containsSubsequence(waiting));
            assertThat(turns.longest).hasValue(1);
        }
    }

    /** Runs tasks on the calling thread, and counts the slow calls of a listener in each. */
    private static final class Turns implements Executor {
        private static final ThreadLocal<AtomicInteger> CALLS = new ThreadLocal<>();

        private final AtomicInteger longest = new AtomicInteger();

        @Override
        public void execute(Runnable task) {
            CALLS.set(new AtomicInteger());
            task.run();
        }

        void work() {
            longest.accumulateAndGet(CALLS.get().incrementAndGet(), Math::max);
            Await.pause(Duration.ofMillis(20));
        }
    }

    @Test
    void aStreamThatCatchesUpTakesTurns() {
        List.of("first", "second").forEach(content -> commit(() -> network.submit(content)));
        Turns turns = new Turns();
        Resuming<CommittedBlock> subscriber = new Resuming<>(
                from -> peer.ledger(CHANNEL).blocks(from, turns),
                block -> Height.ofBlock(block.number()),
                any -> turns.work());
        subscriber.demand = 3;

        subscriber.stream.apply(Height.ofBlock(0)).subscribe(subscriber);

        eventually(() -> assertThat(subscriber.last.block()).isEqualTo(2));
        assertThat(turns.longest).hasValue(1);
    }

    @Test
    void aLateListenerGetsOnlyTheNewestEventOfAName() {
        cluster.data()
                .events("replaced")
                .publish(NAME, bytes(7), LONG)
                .heldBy(2)
                .join();
        other.data().events("replaced").publish(NAME, bytes(8), LONG).heldBy(2).join();
        Deque<ByteString> heard = new ConcurrentLinkedDeque<>();

        cluster.data().events("replaced").onEvent(Runnable::run, event -> heard.add(event.value()));

        eventually(() -> assertThat(heard).containsExactly(bytes(8)));
    }

    @Test
    void everyPromisedListenerHasARow() throws IOException {
        Stream<String> promised = Pattern.compile("(\\w+): .* (\\w+)\\(.*\\bExecutor\\b")
                .matcher(Files.readString(Checkout.path("config/api.txt")))
                .results()
                .map(found -> found.group(1) + "." + found.group(2));
        assertThat(promised.map(
                        name -> name.replaceAll("GossipPeer(?=.onLeadership|.onConfiguration)", "ChannelMember")))
                .hasSameElementsAs(rows().map(Row::method).toList());
    }

    @Test
    @Provokes("events_lost")
    void aStalledCommitListenerIsToldOfTheBlocksThatItMissesWhenTheChannelIsLeft() {
        CompletableFuture<Void> released = new CompletableFuture<>();
        CompletableFuture<Block> first = new CompletableFuture<>();
        CompletableFuture<Long> lost = new CompletableFuture<>();
        peer.onCommit(CHANNEL, Runnable::run, block -> {
                    first.complete(block);
                    released.join();
                })
                .onLoss(lost::complete);
        List.of("a", "b", "c").forEach(content -> commit(() -> network.submit(content)));
        first.join();
        peer.leave(CHANNEL).join();
        peer.join(network.genesis).join();
        released.complete(null);
        assertThat(lost.join()).isEqualTo(2);
        assertRaised("events_lost", peer.findings().join());
    }

    @Test
    void aStreamReportsThatItsExecutorIsShutDown() {
        ExecutorService executor = Executors.newSingleThreadExecutor();
        executor.shutdown();
        Resuming<CommittedTransaction> subscriber = new Resuming<>(
                from -> peer.ledger(CHANNEL).transactions(from, executor), CommittedTransaction::place, any -> {});

        subscriber.stream.apply(Height.ofBlock(0)).subscribe(subscriber);

        assertThat(subscriber.failed)
                .succeedsWithin(Duration.ofMinutes(1))
                .isInstanceOf(RejectedExecutionException.class);
    }
}
