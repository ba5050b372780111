package dev.grapevine.services.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.proto.PkiId;
import dev.grapevine.services.ScriptedPeer;
import dev.grapevine.services.gateway.failover.ClientDeadline;
import dev.grapevine.services.gateway.failover.GatewayClock;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.failover.Refusal;
import dev.grapevine.services.gateway.failover.RemoteNode;
import dev.grapevine.services.plan.EndorsementPlan;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class OutageWaitTest {
    private static final RemoteNode PEER = new RemoteNode("peer:7051", "peer", TestGateway.ORG1, List.of());

    private final RuntimeException noEndorser = Refusal.PEERS_MISSING.mark(GatewayErrors.of(
            Code.UNAVAILABLE,
            EndorsementPlan.ofOrganisations(List.of("Org2MSP"), List.of())
                    .rejection()
                    .detail()));

    @AutoClose("shutdownNow")
    private final ScheduledExecutorService timers = Executors.newSingleThreadScheduledExecutor();

    private final AtomicLong now = new AtomicLong();
    private final List<Runnable> pauses = new ArrayList<>();
    private final ScriptedPeer gossip = new ScriptedPeer();
    private final OutageWait outages = new OutageWait(gossip, Runnable::run, new GatewayClock() {
        @Override
        public long nanoTime() {
            return now.get();
        }

        // Backoffs take no time, and longer pauses end when the test says so.
        @Override
        public Executor delayed(Duration delay, Executor executor) {
            return delay.toSeconds() < 2 ? executor : task -> pauses.add(() -> executor.execute(task));
        }
    });

    private static PkiId id(String name) {
        return new PkiId(ByteString.copyFromUtf8(name));
    }

    private static EndorserAnswer refusal(String text) {
        return EndorserAnswer.of(PEER, Answer.refusal(text).unsigned(), null, new Metadata());
    }

    private static RuntimeException failure(EndorserAnswer... answers) {
        return EndorserAnswer.error(Code.ABORTED, FirstEndorsement.FAILED, List.of(answers));
    }

    private boolean isRepeated(RuntimeException failure, long deadlineMillis) throws Exception {
        AtomicBoolean failed = new AtomicBoolean();
        return Context.current()
                .withDeadlineAfter(deadlineMillis, TimeUnit.MILLISECONDS, timers)
                .call(() -> outages.<Boolean>run(
                        TestGateway.CHANNEL,
                        () -> failed.getAndSet(true)
                                ? CompletableFuture.completedFuture(true)
                                : CompletableFuture.failedFuture(failure)))
                .exceptionally(error -> false)
                .join();
    }

    @Test
    void missingPeersAreAwaitedOnlySoonAfterALossAndWithinTheDeadline() throws Exception {
        assertThat(isRepeated(noEndorser, 60_000)).isFalse();
        outages.peerLost(id("lost"));
        assertThat(isRepeated(noEndorser, 60_000)).isTrue();
        assertThat(isRepeated(noEndorser, 400)).isFalse();
        now.set(Duration.ofSeconds(16).toNanos());
        assertThat(isRepeated(noEndorser, 60_000)).isFalse();
    }

    @Test
    void aPushIsRepeatedForASilentReceiverButNotForAnOverloadedConnection() throws Exception {
        String shortfall =
                "collection prices requires 1 other peers to store the data, but only 0 can (%sno acknowledgement)";
        outages.peerLost(id("lost"));

        assertThat(isRepeated(failure(refusal(shortfall.formatted(""))), 60_000))
                .isTrue();
        assertThat(isRepeated(failure(refusal(shortfall.formatted("the connection is overloaded: "))), 60_000))
                .isFalse();
    }

    @Test
    void aDrainedPeerIsAwaitedUntilItIsBackOrOverdue() throws Exception {
        outages.peerDrained(id("first"), "first:7051");
        outages.peerDrained(id("second"), "second:7051");
        outages.peerJoined("second:7051");
        now.set(Duration.ofSeconds(100).toNanos());
        assertThat(isRepeated(noEndorser, 60_000)).isTrue();
        assertThat(isRepeated(noEndorser, 400)).isFalse();

        outages.peerJoined("first:7051");
        assertThat(isRepeated(noEndorser, 60_000))
                .as("before it has announced its channels")
                .isTrue();
        now.set(Duration.ofSeconds(116).toNanos());
        assertThat(isRepeated(noEndorser, 60_000)).isFalse();

        outages.peerDrained(id("first"), "first:7051");
        now.addAndGet(Duration.ofSeconds(121).toNanos());
        outages.peerJoined("first:7051");
        assertThat(isRepeated(noEndorser, 60_000)).isFalse();
    }

    @Test
    void onlyPeersThatStillBelongToTheChannelAreAwaited() throws Exception {
        outages.peerLost(id("lost"));
        outages.peerDrained(id("drained"), "drained:7051");

        gossip.removed.add(id("drained"));
        assertThat(isRepeated(noEndorser, 60_000)).isTrue();
        gossip.removed.add(id("lost"));
        assertThat(isRepeated(noEndorser, 60_000)).isFalse();
        gossip.removed.remove(id("drained"));
        assertThat(isRepeated(noEndorser, 60_000)).isTrue();
    }

    /** Starts a call whose attempts take 10 s each, and whose fourth attempt succeeds. */
    private CompletableFuture<Boolean> slowCall() throws Exception {
        AtomicLong attempts = new AtomicLong();
        return Context.current()
                .withDeadlineAfter(1, TimeUnit.HOURS, timers)
                .call(() -> outages.<Boolean>run(TestGateway.CHANNEL, () -> {
                    now.addAndGet(Duration.ofSeconds(10).toNanos());
                    return attempts.incrementAndGet() == 4
                            ? CompletableFuture.completedFuture(ClientDeadline.isSet())
                            : CompletableFuture.failedFuture(noEndorser);
                }));
    }

    @Test
    void aCallWaitsLongerForADrainedPeerAndIsRarelyRepeatedUntilThatJoins() throws Exception {
        outages.peerLost(id("lost"));
        assertThat(slowCall()).isCompletedExceptionally();

        outages.peerDrained(id("sibling"), "sibling:7051");
        CompletableFuture<Boolean> call = slowCall();
        assertThat(pauses).hasSize(1);
        pauses.remove(0).run();
        assertThat(call).isNotDone();
        outages.peerJoined("sibling:7051");

        assertThat(call).isCompletedWithValue(true);
    }

    @Test
    void anErrorOfTheChaincodeIsNotRepeated() throws Exception {
        EndorserAnswer unreachable =
                EndorserAnswer.of(PEER, null, Status.UNAVAILABLE.asRuntimeException(), new Metadata());
        outages.peerLost(id("lost"));
        assertThat(isRepeated(failure(unreachable), 60_000)).isTrue();
        assertThat(isRepeated(failure(unreachable, refusal("no funds")), 60_000))
                .isFalse();
    }

    @Test
    void aCallKeepsItsPlaceWhileItIsRepeated() throws Exception {
        outages.peerLost(id("lost"));
        CountDownLatch repeated = new CountDownLatch(100);
        CompletableFuture<Boolean> slow = new CompletableFuture<>();
        List<CompletableFuture<Boolean>> calls = new ArrayList<>();
        Context client = Context.current().withDeadlineAfter(1, TimeUnit.MINUTES, timers);
        for (int count = 0; count < 100; count++) {
            AtomicBoolean failed = new AtomicBoolean();
            calls.add(client.call(() -> outages.<Boolean>run(TestGateway.CHANNEL, () -> {
                if (!failed.getAndSet(true)) {
                    return CompletableFuture.failedFuture(noEndorser);
                }
                repeated.countDown();
                return slow;
            })));
        }
        repeated.await();

        assertThat(isRepeated(noEndorser, 60_000)).isFalse();
        slow.complete(true);
        calls.forEach(CompletableFuture::join);
        assertThat(isRepeated(noEndorser, 60_000)).isTrue();
    }
}
