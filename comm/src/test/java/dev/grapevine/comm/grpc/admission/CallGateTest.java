package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.comm.grpc.RawHttp2;
import io.grpc.Context;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test runs the service's tasks itself, so every status before that has come from the network thread. */
@Timeout(60)
class CallGateTest {
    private final BlockingQueue<Runnable> backlog = new LinkedBlockingQueue<>();

    @AutoClose
    private final GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess(), backlog::add);

    @AutoClose
    private final RawHttp2 client = new RawHttp2(server.port());

    CallGateTest() throws IOException {}

    private Runnable admit(String path, String request) throws Exception {
        client.open(path);
        client.send(request, true);
        return backlog.take();
    }

    /** The refusal of an unknown method needs no service thread, and shows that all frames before it have been read. */
    private void awaitNetworkThread() throws IOException {
        client.open("/test.Echo/Unknown");
        client.awaitEnd();
    }

    @Test
    void aCallAboveTheLimitIsRefusedWithoutWaitingForAThread() throws Exception {
        Runnable admitted = admit(GuardedServer.UNARY, "first");

        assertThat(server.ask("second")).contains("RESOURCE_EXHAUSTED", "exceeding concurrency limit (1)");

        assertThat(backlog).isEmpty();
        admitted.run();
        assertThat(server.answered).containsExactly("first");
    }

    @Test
    void aCallThatIsCancelledInTheQueueIsChargedUntilItIsDroppedAndNeverReachesItsService() throws Exception {
        Runnable cancelled = admit(GuardedServer.UNARY, "x".repeat(10_000));
        client.reset();
        awaitNetworkThread();
        assertThat(server.served().used()).isGreaterThan(10_000);

        cancelled.run();

        assertThat(server.begun).isEmpty();
        assertThat(server.served().used()).isZero();
        admit(GuardedServer.UNARY, "wanted").run();
        assertThat(server.answered).containsExactly("wanted");
    }

    @Test
    void workThatOutlivesItsCallKeepsTheChargeForRequestAndResult() throws Exception {
        admit(GuardedServer.UNARY, GuardedServer.WAIT + "x".repeat(10_000)).run();
        Context call = server.begun.take();
        assertThat(call.call(CallCharge::forResult).test(GuardedServer.SERVED)).isFalse();
        assertThat(call.call(CallCharge::forResult).test(1_000_000)).isTrue();
        assertThat(call.call(CallCharge::forResult).test(1_000_000)).isTrue();
        Runnable release = call.call(CallCharge::holdCurrent);

        client.reset();
        backlog.take().run();

        assertThat(server.served().used()).isBetween(1_010_000L, 1_020_000L);
        release.run();
        assertThat(server.served().used()).isZero();
    }

    @ParameterizedTest
    @CsvSource({GuardedServer.UNARY + ", 7000", GuardedServer.BROADCAST + ", 15000"})
    void neitherASmallRequestNorAnOrderersStreamIsCharged(String path, int bytes) throws Exception {
        admit(path, GuardedServer.WAIT + "x".repeat(bytes)).run();

        assertThat(server.begun).hasSize(1);
        assertThat(server.served().used()).isZero();
    }

    @Test
    void aSecondRequestOfAUnaryCallEndsItUnserved() throws Exception {
        client.open(GuardedServer.UNARY);
        client.send("one", false);
        client.send("two", true);

        client.awaitEnd();

        assertThat(backlog).isEmpty();
    }

    @Test
    void aServiceThatFailsEndsItsCallAndFreesItsPlace() throws Exception {
        admit(GuardedServer.UNARY, GuardedServer.FAIL).run();
        client.awaitEnd();

        admit(GuardedServer.UNARY, "next").run();
        while (server.answered.isEmpty()) {
            // The first task may have been the end of the failed call.
            backlog.take().run();
        }

        assertThat(server.answered).containsExactly("next");
    }
}
