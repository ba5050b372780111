package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class InboundConnectionsTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final InboundConnections connections = new InboundConnections(
            new AdmissionLimits(100, 1 << 20, 1 << 20, 1 << 10, LONG, LONG), (address, why) -> {});

    @Test
    void aFloodOfSilentConnectionsDoesNotPushOutOneThatShakesHands() {
        List<String> cut = new ArrayList<>();
        InboundConnections few = new InboundConnections(
                new AdmissionLimits(2, 1 << 20, 1 << 20, 1 << 10, LONG, LONG), (address, why) -> cut.add(address));
        InboundConnection newcomer = new InboundConnection("127.0.0.1:1", () -> {});
        few.enter(newcomer);

        for (int port = 2; port <= 9; port++) {
            few.enter(new InboundConnection("127.0.0.1:" + port, () -> {}));
            newcomer.hear();
        }

        assertThat(cut).hasSize(7).doesNotContain("127.0.0.1:1");
    }

    @Test
    void endsCallsWhoseClientsReadNothingForTooLong() {
        InboundConnection connection = new InboundConnection("127.0.0.1:1", () -> {});
        List<String> ended = new ArrayList<>();
        InboundCall reading =
                new InboundCall(connections, connection, false, status -> ended.add("reading"), () -> true);
        InboundCall stalled =
                new InboundCall(connections, connection, false, status -> ended.add("stalled"), () -> true);
        InboundCall over = new InboundCall(connections, connection, false, status -> ended.add("over"), () -> true);
        List.of(reading, stalled, over).forEach(request -> request.unread(1));
        reading.read();
        over.end();
        over.unread(1);

        connections.endOverdue(0);

        assertThat(ended).containsExactly("stalled");
    }

    @Test
    void aSearchForOverdueCallsDoesNotStopThoseThatBringTheirRequest() throws InterruptedException {
        InboundConnection connection = new InboundConnection("127.0.0.1:1", () -> {});
        connections.enter(connection);
        InboundCall request = new InboundCall(connections, connection, false, status -> {}, () -> true);
        connection.requests.put(1, request);
        Thread search = new Thread(() -> connections.endOverdue(LONG.toNanos()));

        synchronized (request) { // as while a frame of it is being noted
            search.start();
            while (search.getState() != Thread.State.BLOCKED) {
                Thread.onSpinWait();
            }
            assertThat(CompletableFuture.runAsync(() -> connections.note(connection, 1, 0)))
                    .succeedsWithin(Duration.ofSeconds(5));
        }
        search.join();
    }

    @Test
    void anOverdueCallEndsAloneWhileItsConnectionServesOthers() {
        List<String> ended = new ArrayList<>();
        InboundConnection connection = new InboundConnection("127.0.0.1:1", () -> ended.add("connection"));
        connections.enter(connection);
        InboundCall listener =
                new InboundCall(connections, connection, false, status -> ended.add("listener"), () -> true);
        connection.requests.put(1, listener);
        connection.requests.put(
                3, new InboundCall(connections, connection, false, status -> ended.add("silent"), () -> true));
        listener.serve();

        connections.endOverdue(0);
        assertThat(ended).containsExactly("silent");

        // The call is still there, as when a blocked socket holds up its reset.
        connections.endOverdue(0);
        assertThat(ended).containsExactly("silent", "connection");
    }

    @Test
    void eachMebibyteOfARequestRenewsItsTime() {
        InboundCall call = new InboundCall(
                connections, new InboundConnection("127.0.0.1:1", () -> {}), false, status -> {}, () -> true);
        long opened = System.nanoTime();
        while (call.waited() < Duration.ofMillis(20).toNanos()) {
            Thread.onSpinWait();
        }

        call.bring(1 << 19, 0);
        assertThat(System.nanoTime() - opened).isLessThanOrEqualTo(call.waited());

        long before = System.nanoTime();
        call.bring(1 << 19, 0);
        assertThat(call.waited()).isLessThanOrEqualTo(System.nanoTime() - before);
    }
}
