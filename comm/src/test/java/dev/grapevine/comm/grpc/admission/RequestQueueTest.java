package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.Quota;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The account has 96 MiB, of which the proposals of one chaincode share 32 MiB. */
class RequestQueueTest {
    private static final int MIB = 1 << 20;
    private static final String PROPOSAL = "protos.Endorser/ProcessProposal";

    private final Quota served = Quota.separate(Account.SERVED_REQUESTS, 96 * MIB);
    private final LiveMeters meters = new LiveMeters();
    private final RequestQueue queue = new RequestQueue(served, Duration.ofSeconds(30), this::now, meters);
    private final EmbeddedChannel thread = new EmbeddedChannel();
    private final InboundConnections connections =
            new InboundConnections(AdmissionLimits.ofProcess(), (address, why) -> {});
    private final List<InboundCall> calls = new ArrayList<>();
    private final List<InboundCall> read = new ArrayList<>();
    private final List<Status> refusals = new ArrayList<>();
    private String chaincode = "first";
    private String method = PROPOSAL;
    private long seconds;

    /** The client has no deadline if this is 0. */
    private int deadline = 20;

    private long now() {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    private InboundConnection connection() {
        return new InboundConnection("127.0.0.1:1", thread);
    }

    private InboundCall propose(InboundConnection connection, int size) {
        return enter(connection, size, false);
    }

    private InboundCall enter(InboundConnection connection, int size, boolean isSubmission) {
        RequestSizes sizes = new RequestSizes(0, 0, null, served, queue, Runnable::run);
        InboundCall call =
                new InboundCall(connections, connection, sizes, (status, left) -> refusals.add(status), () -> true);
        call.expectOneRequest(
                deadline == 0
                        ? null
                        : Deadline.after(deadline, TimeUnit.SECONDS, new Deadline.Ticker() {
                            @Override
                            public long nanoTime() {
                                return now();
                            }
                        }));
        calls.add(call);
        RequestQueue.Ticket ticket = queue.enter(
                call,
                size,
                isSubmission ? "gateway.Gateway/Submit" : method,
                isSubmission ? "Submit" : chaincode,
                () -> read.add(call));
        call.charge.whenEnded(() -> queue.leave(ticket));
        thread.runPendingTasks();
        return call;
    }

    private void end(InboundCall call) {
        read.remove(call);
        call.end();
        thread.runPendingTasks();
    }

    private void retry() {
        thread.advanceTimeBy(1, TimeUnit.SECONDS);
        thread.runScheduledPendingTasks();
        thread.runPendingTasks();
    }

    private void fill(Supplier<InboundConnection> connection, int requests, int size) {
        for (int count = 0; count < requests; count++) {
            propose(connection.get(), size);
        }
    }

    @AfterEach
    void nothingStaysCharged() {
        calls.forEach(this::end);

        assertThat(served.used()).isZero();
    }

    @Test
    void requestsWithAConnectionEachWaitInsteadOfFailingAndAreReadInOrder() {
        fill(this::connection, 100, 2 * MIB);

        assertThat(read).hasSize(16);
        for (InboundCall call : calls) {
            assertThat(read).startsWith(call);
            end(call);
        }
        assertThat(refusals).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {100_000, MIB, 20 * MIB})
    void callsThatHangHoldUpNeitherASmallRequestNorASubmissionNorAnotherConnection(int size) {
        InboundConnection busy = connection();
        fill(() -> busy, 300, size);

        List<InboundCall> passing =
                List.of(propose(busy, 40_000), propose(connection(), 5 * MIB), enter(busy, 5 * MIB, true));

        assertThat(read).containsAll(passing).doesNotContain(calls.get(299));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLargeRequestIsNotPassedForEver(boolean sharesItsConnection) {
        InboundConnection own = connection();
        Supplier<InboundConnection> others = sharesItsConnection ? () -> own : this::connection;
        fill(others, 150, MIB / 4);
        InboundCall large = propose(own, 30 * MIB);

        for (int ended = 0; ended < 160 && !read.contains(large); ended++) {
            propose(others.get(), MIB / 4);
            end(read.get(0));
        }

        assertThat(read).contains(large);
    }

    @ParameterizedTest
    @CsvSource({"40000, true", "1000000, true", "1000000, false"})
    void aChaincodeThatHangsHoldsUpNoRequestOfTheSameSizeForAnother(int size, boolean sharesItsConnection) {
        InboundConnection own = connection();
        fill(sharesItsConnection ? () -> own : this::connection, 700, size);
        InboundCall ofFirst = propose(own, size);

        chaincode = "second";
        InboundCall ofSecond = propose(own, size);

        assertThat(read).contains(ofSecond).doesNotContain(ofFirst);
    }

    /** The other peer's gateway waits for this proposal, while the calls of this gateway wait for that peer. */
    @ParameterizedTest
    @ValueSource(ints = {1, 6})
    void callsOfTheGatewayHoldUpNoProposalOfAnotherPeer(int chaincodes) {
        method = "gateway.Gateway/Endorse";
        for (int number = 0; number < chaincodes; number++) {
            chaincode = "chaincode" + number;
            fill(this::connection, 20, 4 * MIB);
        }
        method = PROPOSAL;

        InboundCall forwarded = propose(connection(), 4 * MIB);

        assertThat(read).contains(forwarded);
    }

    @ParameterizedTest
    @CsvSource({"100, false", "1500, true"})
    void lateRequestsMakeRoomForUnwrittenBytesOnlyIfTheirNumberIsTheCause(int requests, boolean evicts) {
        InboundConnection busy = connection();
        fill(() -> busy, requests, 16 * MIB);
        calls.forEach(InboundCall::beginUpload);
        seconds = 6;
        end(read.get(0));
        long free = connections.limits.bytes() - connections.incomplete.used();

        assertThat(connections.incomplete.makeRoomFor(free + 1)).isEqualTo(evicts);

        assertThat(calls.subList(1, requests)).filteredOn(InboundCall::isOver).hasSize(evicts ? 1 : 0);
    }

    @Test
    void passingRequestsThatHangLeaveRoomForSmallerOnes() {
        InboundConnection busy = connection();
        fill(() -> busy, 300, 100_000);
        int hanging = read.size();

        fill(() -> busy, 5, 40_000);

        assertThat(read).hasSize(hanging + 5);
    }

    @Test
    void chaincodesThatHangLeaveRoomForASubmission() {
        for (int number = 0; number < 6; number++) {
            chaincode = "chaincode" + number;
            fill(this::connection, 20, 2 * MIB);
        }

        assertThat(read).contains(enter(connection(), 10 * MIB, true));
    }

    @Test
    void aConnectionWhoseSubmissionsHangHoldsUpNoOtherConnection() {
        InboundConnection busy = connection();
        for (int count = 0; count < 6; count++) {
            enter(busy, 10 * MIB, true);
        }

        assertThat(read).contains(propose(connection(), 2 * MIB)).doesNotContain(calls.get(5));
    }

    @Test
    void aLargeRequestIsNotPassedForEverByThoseOfOtherChaincodes() {
        List<String> busy = List.of("a", "b", "c");
        for (String name : busy) {
            chaincode = name;
            fill(this::connection, 20, 2 * MIB);
        }
        chaincode = "rare";
        InboundCall large = propose(connection(), 16 * MIB);
        assertThat(read).doesNotContain(large);

        for (int ended = 0; ended < 200 && !read.contains(large); ended++) {
            chaincode = busy.get(ended % busy.size());
            propose(connection(), 2 * MIB);
            end(read.get(0));
        }

        assertThat(read).contains(large);
    }

    @Test
    void aRequestWhoseMemoryStreamsHoldFailsAtOnceAndHoldsUpNoSmallerOne() {
        try (Charge stream = served.open()) {
            stream.add(90 * MIB);

            InboundCall large = propose(connection(), 10 * MIB);
            InboundCall smaller = propose(connection(), MIB);

            assertThat(large.isOver()).isTrue();
            assertThat(refusals).containsExactly(CallGate.NO_MEMORY);
            assertThat(read).containsExactly(smaller);
        }
    }

    @Test
    void aWaitingSubmissionGoesBeforeOlderProposals() {
        InboundConnection busy = connection();
        InboundCall first = enter(busy, 40 * MIB, true);
        propose(busy, 20 * MIB);
        InboundCall second = enter(busy, 40 * MIB, true);

        end(first);

        assertThat(read).containsExactly(second);
    }

    @Test
    void requestsThatHaveWaitedForLongGoLastUnlessRoomIsBeingMadeForThem() {
        InboundConnection busy = connection();
        fill(() -> busy, 4, 16 * MIB);
        seconds = 6;
        fill(() -> busy, 2, 16 * MIB);
        retry();

        assertThat(calls)
                .filteredOn(InboundCall::isStalled)
                .as("the first to be evicted")
                .isEqualTo(calls.subList(2, 4));
        List<Integer> order = new ArrayList<>();
        while (!read.isEmpty()) {
            order.add(calls.indexOf(read.get(0)));
            end(read.get(0));
        }

        assertThat(order).containsExactly(0, 1, 4, 5, 3, 2);
    }

    @ParameterizedTest
    @CsvSource({"0, 30, false", "3600, 30, false", "0, 30, true", "20, 18, false"})
    void aWaitEndsAfterThirtySecondsOrShortlyBeforeTheClientsDeadline(
            int clientsDeadline, int end, boolean isSubmission) {
        deadline = clientsDeadline;
        InboundConnection busy = connection();
        for (int count = 0; count < 3; count++) {
            enter(busy, 40 * MIB, isSubmission);
        }
        seconds = 8;
        retry();
        assertThat(calls.get(2).isStalled())
                .as("may be evicted for a newer one")
                .isEqualTo(!isSubmission);
        seconds = end - 1L;
        retry();
        assertThat(refusals).isEmpty();

        seconds = end;
        retry();

        assertThat(calls).filteredOn(InboundCall::isOver).isEqualTo(calls.subList(1, 3));
        assertThat(refusals)
                .hasSize(2)
                .allSatisfy(status ->
                        assertThat(status.toString()).contains("RESOURCE_EXHAUSTED", "timed out", "; try again"));
    }

    @Test
    void reportsHowManyRequestsWaitAndForHowLong() {
        InboundConnection busy = connection();
        fill(() -> busy, 3, 16 * MIB);
        assertThat(meters.value("grpc_server_waiting_requests")).isEqualTo(2);
        assertThat(served.refusals()).isEqualTo(2);

        seconds = 2;
        end(calls.get(0));
        seconds = 3;
        end(calls.get(2));

        assertThat(meters.value("grpc_server_waiting_requests")).isZero();
        assertThat(meters.observed).containsExactly(0.0, 2.0, 3.0);
    }

    @Test
    void aRequestIsReadWhenAnotherHolderHasReleasedItsMemory() {
        propose(connection(), MIB);
        Charge stream = served.open();
        stream.add(94 * MIB);
        InboundCall waiting = propose(connection(), 2 * MIB);
        assertThat(read).doesNotContain(waiting);

        stream.close();
        retry();

        assertThat(read).contains(waiting);
    }
}
