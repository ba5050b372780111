package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Rejection;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InboundConnectionsTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final int KIB = 1 << 10;

    private final long begun = System.nanoTime() + LONG.toNanos();
    private long seconds;
    private final List<String> reported = new ArrayList<>();
    private final InboundConnections connections = new InboundConnections(
            new AdmissionLimits(2, 1024 * KIB, 1024 * KIB, KIB, LONG, LONG),
            (address, why) -> reported.add(address),
            this::now);
    private final InboundConnection connection = connection("127.0.0.1:1");
    private final List<InboundCall> calls = new ArrayList<>();

    private long now() {
        return begun + Duration.ofSeconds(seconds).toNanos();
    }

    private void endOverdueAt(long second) {
        seconds = second;
        connections.endOverdue(Duration.ofSeconds(30).toNanos());
    }

    private static InboundConnection connection(String address) {
        return new InboundConnection(address, new EmbeddedChannel());
    }

    private InboundCall call(InboundConnection of, int bytes) {
        Quota served = Quota.separate(Account.SERVED_REQUESTS, 1);
        RequestSizes sizes = new RequestSizes(
                0, 0, null, served, new RequestQueue(served, LONG, System::nanoTime, Meters.NONE), Runnable::run);
        InboundCall call = new InboundCall(connections, of, sizes, (status, left) -> {}, () -> true);
        calls.add(call);
        call.bring(bytes);
        return call;
    }

    private Stream<InboundCall> ended() {
        return calls.stream().filter(InboundCall::isOver);
    }

    @AfterEach
    void nothingStaysCharged() {
        calls.forEach(InboundCall::end);

        assertThat(connections.incomplete.used()).isZero();
        assertThat(connections.unread.used()).isZero();
    }

    @Test
    void aFloodOfSilentConnectionsDoesNotPushOutOneThatShakesHands() {
        connections.enter(connection);
        for (int port = 2; port <= 9; port++) {
            connections.enter(connection("127.0.0.1:" + port));
            connection.hear();
        }

        assertThat(reported).hasSize(7).doesNotContain("127.0.0.1:1");
    }

    @Test
    void endsCallsWhoseClientsReadNothingForTooLong() {
        InboundCall reading = call(connection, 0);
        InboundCall stalled = call(connection, 0);
        InboundCall over = call(connection, 0);
        calls.forEach(InboundCall::admit);
        calls.forEach(call -> call.unread(1));
        reading.read();
        over.end();
        over.unread(1);

        connections.endOverdue(0);

        assertThat(ended()).containsExactly(stalled, over);
        assertThat(reported).hasSize(1);
    }

    @Test
    void anOverdueCallEndsAloneAndNoClientIsLateWhileItsCallIsServedOrQueued() {
        connections.enter(connection);
        InboundCall listener = call(connection, 0);
        listener.admit();
        listener.bring(256);
        call(connection, 0).queue();
        InboundCall silent = call(connection, 0);

        connections.endOverdue(0);

        assertThat(ended()).containsExactly(silent);
        assertThat(connection.channel().isOpen()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"16384, true", "16383, false"})
    void aRequestMayWaitForTheOthersOfItsConnectionWhileThoseMakeProgress(int bytes, boolean isProgress) {
        InboundCall next = call(connection, 0);
        InboundCall unread = call(connection, 0);
        unread.admit();
        unread.answered();
        InboundCall ofAnother = call(connection("127.0.0.1:2"), 0);
        seconds = 10;
        connection.receive(bytes, this::now);

        endOverdueAt(39);

        assertThat(ended()).contains(unread, ofAnother);
        assertThat(next.isOver()).isEqualTo(!isProgress);
        endOverdueAt(40);
        assertThat(next.isOver()).as("after the connection has fallen silent").isTrue();
    }

    @Test
    void silentCallsOfABusyConnectionAreEvictedForItsNewOnes() {
        for (int silent = 0; silent < 1024 * KIB / InboundCall.COST; silent++) {
            call(connection, 0);
        }
        seconds = 3;
        connection.receive(16 * KIB, this::now);

        InboundCall fresh = call(connection, 0);

        assertThat(ended()).hasSize(1).doesNotContain(fresh);
    }

    @Test
    void theTimeToTakeAResponseBeginsWithIt() {
        InboundCall listener = call(connection, 0);
        listener.admit();
        listener.bring(256);
        seconds = 100;
        listener.answered();

        endOverdueAt(129);
        assertThat(ended()).isEmpty();
        endOverdueAt(130);
        assertThat(ended()).containsExactly(listener);
    }

    @Test
    void aClientMayWorkOnAStreamsMessageForFiveMinutes() {
        InboundCall listener = call(connection, 0);
        listener.admit();
        listener.unread(1);

        endOverdueAt(299);
        assertThat(ended()).isEmpty();
        endOverdueAt(300);
        assertThat(ended()).containsExactly(listener);
    }

    @Test
    void aConnectionStaysWhileOneOfItsCallsIsServed() {
        connections.enter(connection);
        InboundCall listener = call(connection, 0);
        listener.admit();
        for (int port = 2; port <= 5; port++) {
            connections.enter(connection("127.0.0.1:" + port));
        }
        assertThat(reported).hasSize(2).doesNotContain("127.0.0.1:1");

        listener.refuse(new Rejection("evicted", ""));

        assertThat(connection.idleness()).isPositive();
    }

    @Test
    void eachFullFrameKeepsAnUploadFromCountingAsStalled() {
        InboundCall slow = call(connection, 0);
        InboundCall busy = call(connection, 0);
        calls.forEach(InboundCall::beginUpload);
        seconds = 3;

        slow.bring(KIB);
        for (int half = 0; half < 2; half++) {
            busy.bring(8 * KIB);
            busy.bring(-8 * KIB);
        }

        assertThat(calls).filteredOn(InboundCall::isStalled).containsExactly(slow);
    }

    @Test
    void aCallThatHasBeenServedIsNotEvictedForThoseThatHaveNot() {
        InboundCall served = call(connection, 0);
        served.admit();
        for (int silent = 0; silent < 1024 * KIB / InboundCall.COST; silent++) {
            call(connection, 0);
        }

        served.answered();

        assertThat(ended()).hasSize(1).doesNotContain(served);
    }

    @Test
    void theUploadThatIsNearestToItsEndIsNotEvictedForNewerOnesOnOtherConnections() {
        InboundCall oldest = call(connection, 600 * KIB);
        call(connection("127.0.0.1:2"), 200 * KIB);
        InboundCall newest = call(connection("127.0.0.1:3"), 100 * KIB);
        calls.forEach(InboundCall::beginUpload);

        oldest.bring(150 * KIB);

        assertThat(ended()).containsExactly(newest);
    }

    @Test
    void aFloodOfSilentCallsEvictsNoUpload() {
        InboundCall upload = call(connection, 400 * KIB);
        upload.beginUpload();

        for (int port = 2; port < 200; port++) {
            call(connection("127.0.0.1:" + port), 0);
        }

        assertThat(ended()).isNotEmpty().doesNotContain(upload);
    }

    @Test
    void theHostThatHoldsMostLosesOnlyItsNewestLargeCall() {
        call(connection("10.0.0.2:1"), 400 * KIB);
        call(connection("127.0.0.1:2"), 200 * KIB);
        call(connection, 150 * KIB);
        InboundCall newest = call(connection, 150 * KIB);
        call(connection, KIB);

        call(connection("10.0.0.3:1"), 100 * KIB);

        assertThat(ended()).containsExactly(newest);
    }
}
