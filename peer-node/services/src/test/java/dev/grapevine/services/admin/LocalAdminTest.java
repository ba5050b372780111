package dev.grapevine.services.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.lifecycle.Phase;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.admin.OperationReport;
import dev.grapevine.services.NotJoinedException;
import dev.grapevine.services.RecordedLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The peer stops, or leaves the channel, while calls wait for a thread. */
class LocalAdminTest {
    private static final ChannelId CHANNEL = new ChannelId(RecordedLedger.NAME);

    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final LedgerOperations operations =
            new LedgerOperations((wanted, progress) -> OperationReport.getDefaultInstance(), waiting::add);

    @AutoClose
    private final RecordedLedger ledger;

    LocalAdminTest(@TempDir Path directory) throws IOException {
        ledger = new RecordedLedger(directory);
    }

    @Test
    void aStopCancelsTheWaitingCalls() {
        List<CompletableFuture<?>> calls = callsOn(waiting::add);

        operations.close();
        ledger.channels.require(CHANNEL.name()).ledger().close();

        assertAllFail(calls, CancellationException.class);
    }

    @Test
    void leavingTheChannelFailsTheWaitingCalls() {
        List<CompletableFuture<?>> calls = callsOn(waiting::add);

        ledger.channels.lifecycles().of(CHANNEL).enter(Phase.LEFT);
        ledger.channels.remove(CHANNEL).orElseThrow().ledger().close();

        assertAllFail(calls, NotJoinedException.class);
    }

    @Test
    void callsAreCancelledEvenAfterTheThreadsAreClosed() {
        operations.close();

        List<CompletableFuture<?>> calls = callsOn(task -> {
            throw new RejectedExecutionException("the node's resources are closed");
        });

        assertAllFail(calls, CancellationException.class);
    }

    private List<CompletableFuture<?>> callsOn(Executor services) {
        PeerAdmin admin =
                new LocalAdmin(ledger.channels, ledger.peer, ledger.peer, channel -> List.of(), operations, services);
        return List.of(
                admin.requestSnapshot(CHANNEL, 1000),
                admin.pendingSnapshots(CHANNEL),
                admin.cancelSnapshot(CHANNEL, 1000),
                admin.snapshot(CHANNEL));
    }

    private void assertAllFail(List<CompletableFuture<?>> calls, Class<? extends Throwable> cause) {
        while (!waiting.isEmpty()) {
            waiting.remove().run();
        }
        assertThat(calls)
                .allSatisfy(call -> assertThat(call)
                        .failsWithin(Duration.ZERO)
                        .withThrowableThat()
                        .withCauseInstanceOf(cause));
    }
}
