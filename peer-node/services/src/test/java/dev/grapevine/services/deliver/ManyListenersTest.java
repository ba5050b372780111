package dev.grapevine.services.deliver;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.services.deliver.BlockEventServiceTest.number;
import static dev.grapevine.services.deliver.BlockEventServiceTest.seek;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.comm.grpc.admission.Admission;
import dev.grapevine.comm.grpc.admission.AdmissionLimits;
import dev.grapevine.ledger.archive.FaultyStore;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Rejection;
import dev.grapevine.services.Loopback;
import dev.grapevine.services.MemoryChain;
import dev.grapevine.services.Received;
import dev.grapevine.services.RecordedLedger;
import dev.grapevine.services.ScriptedClient;
import dev.grapevine.services.TestBlocks;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ManyListenersTest {
    private final MemoryChain chain = new MemoryChain(TestBlocks.block(0));
    private final Queue<Runnable> pool = new ConcurrentLinkedQueue<>();
    private final BlockEventService service = service(pool::add);
    private final List<ScriptedClient<DeliverResponse>> clients = new ArrayList<>();

    private BlockEventService service(Executor executor) {
        Clock clock = Clock.fixed(BlockEventServiceTest.NOW, ZoneOffset.UTC);
        return new BlockEventService(
                name -> Optional.of(chain),
                name -> Optional.of(chain),
                Optional.of(new PrivateDataResponses(clock, Duration.ZERO, false)),
                new DeliverService.Limits(clock, Duration.ofMinutes(1), false),
                executor,
                () -> ByteString.EMPTY,
                Meters.NONE);
    }

    private ScriptedClient<DeliverResponse> listen(
            Function<StreamObserver<DeliverResponse>, StreamObserver<Envelope>> method, long first) {
        ScriptedClient<DeliverResponse> client = new ScriptedClient<>();
        client.context().run(() -> method.apply(client).onNext(seek(number(first), number(-1))));
        clients.add(client);
        return client;
    }

    private void runAll() {
        while (!pool.isEmpty()) {
            pool.remove().run();
        }
    }

    private void commit() {
        runAll();
        chain.commit(TestBlocks.validated(chain.height(), 100));
        runAll();
    }

    @AfterEach
    void cancel() {
        clients.forEach(ScriptedClient::cancel);
        runAll();
    }

    @Test
    void aBlockIsReadOnceForEachKindAndHasTheBytesThatASingleListenerGets() {
        Runnable oneOfEachKind = () -> {
            listen(service::deliver, 1);
            listen(service::deliverFiltered, 1);
            listen(service::deliverWithPrivateData, 1);
        };
        IntStream.range(0, 100).forEach(any -> oneOfEachKind.run());
        commit();
        assertThat(chain.reads).hasValue(3);

        oneOfEachKind.run();
        runAll();
        assertThat(chain.reads).hasValue(6);
        for (int index = 0; index < 300; index++) {
            assertThat(clients.get(index).sent)
                    .extracting(DeliverResponse::toByteString)
                    .containsExactly(clients.get(300 + index % 3).sent.get(0).toByteString());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FORBIDDEN", "NOT_FOUND"})
    void aSharedBlockIsWithheldAfterARevocationOrAPruning(Status refusal) {
        ScriptedClient<DeliverResponse> prompt = listen(service::deliver, 1);
        ScriptedClient<DeliverResponse> late = listen(service::deliver, 1);
        late.hasRoom = false;
        commit();
        if (refusal == Status.FORBIDDEN) {
            chain.refusal = Optional.of(new Rejection("revoked", "by this test"));
            chain.configSequence = 2;
        } else {
            chain.first = 2;
        }
        late.makeRoom();
        runAll();

        assertThat(prompt.sent).hasSize(1);
        assertThat(late.sent).extracting(DeliverResponse::getStatus).containsExactly(refusal);
        assertThat(late.isReserved).isFalse();
    }

    @Test
    void aStreamKeepsItsMemoryWhileItFetchesAnArchivedBlockAgain(@TempDir Path folder) throws IOException {
        FaultyStore store = new FaultyStore(folder.resolve("archive"));
        try (RecordedLedger ledger = RecordedLedger.archived(folder.resolve("peer"), store, 3)) {
            DeliverChain archived =
                    ledger.channels.find(RecordedLedger.NAME).orElseThrow().forReadersOf("event/Block");
            ScriptedClient<DeliverResponse> client = listen(service::deliver, 1);
            client.hasRoom = false;
            commit();
            Runnable resume = store.hang();
            chain.onRead = () -> archived.block(0);
            client.makeRoom();
            runAll();
            assertThat(client.sent).isEmpty();

            chain.onRead = () -> {};
            resume.run();
            eventually(() -> {
                runAll();
                assertThat(client.sent).hasSize(1);
            });
        }
    }

    /** The replays can never end, because each read adds a block. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void replaysTakeTurnsAndLeaveThePoolToCallsAndNewBlocks() {
        Block block = TestBlocks.block(1);
        IntStream.range(0, 100).forEach(any -> chain.commit(block));
        IntStream.range(0, 50).forEach(any -> listen(service::deliver, 0));
        chain.onRead = () -> chain.commit(block);
        while (clients.stream().anyMatch(client -> client.sent.isEmpty())) {
            pool.remove().run();
        }
        assertThat(pool).hasSizeBetween(1, 8);

        List<Runnable> replays = List.copyOf(pool);
        pool.clear();
        chain.onRead = () -> {};
        ScriptedClient<DeliverResponse> live = listen(service::deliver, chain.height());
        commit();
        assertThat(live.sent).hasSize(1);
        pool.addAll(replays);
    }

    @Test
    void listenersOfAGuardedServerWaitForRoomAndNoneIsEnded() throws IOException {
        Quota account = Account.LARGE_RESPONSES.quota();
        Duration hour = Duration.ofHours(1);
        Admission admission =
                new Admission(new AdmissionLimits(9, 8 << 20, 100_000, 1 << 10, hour, hour), (from, why) -> {});
        chain.commit(TestBlocks.validated(1, 200_000));
        try (NettyThreads threads = NettyThreads.create(1);
                Charge others = account.open();
                Loopback server = new Loopback(
                        service(ForkJoinPool.commonPool()),
                        builder -> admission.guard(
                                builder.bossEventLoopGroup(threads.group()).workerEventLoopGroup(threads.group()),
                                threads.server(),
                                ForkJoinPool.commonPool()),
                        Admission.limit(Admission.DEFAULT_LIMIT))) {
            others.add(account.limit());
            long refusals = account.refusals();
            List<Received<DeliverResponse>> listeners =
                    Stream.generate(Received<DeliverResponse>::new).limit(50).toList();
            listeners.forEach(
                    each -> DeliverGrpc.newStub(server.channel()).deliver(each).onNext(seek(number(1), number(-1))));
            eventually(() -> assertThat(account.refusals()).isEqualTo(refusals + listeners.size()));
            others.release(1 << 20);

            DeliverResponse expected =
                    DeliverResponse.newBuilder().setBlock(chain.block(1)).build();
            assertThat(listeners).allMatch(each -> each.next().equals(expected));
            eventually(() -> assertThat(account.used()).isEqualTo(others.bytes()));
        }
    }
}
