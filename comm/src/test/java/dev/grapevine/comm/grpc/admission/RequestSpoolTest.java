package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.comm.grpc.RawHttp2;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Requests of 6 MiB at most, with 4 MiB of heap for all of them and 24 MiB of disk. */
@Timeout(60)
@Tag("system")
@Tag("full")
class RequestSpoolTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final int MIB = 1 << 20;
    private static final String LARGE =
            IntStream.range(1_000_000, 1_800_000).mapToObj(Integer::toString).collect(Collectors.joining());

    private final Path spool;

    @AutoClose
    private final GuardedServer server;

    RequestSpoolTest(@TempDir Path directory) throws IOException {
        spool = Files.createDirectory(directory.resolve("spool"));
        Files.createFile(spool.resolve(UUID.randomUUID().toString()));
        server = new GuardedServer(new AdmissionLimits(100, 4 * MIB, 64 * MIB, 1024, LONG, LONG), spool);
    }

    @AfterEach
    void awaitEmptySpool() {
        while (Files.isDirectory(spool)
                && spool.toFile().list().length > 0
                && !Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }
    }

    @Test
    void largeRequestsArriveIntactAndTheirSpaceIsUsedAgain() {
        for (int i = 0; i < 6; i++) {
            assertThat(server.ask(LARGE).equals(LARGE))
                    .as("the response is the request")
                    .isTrue();
        }
        awaitEmptySpool();
        assertThat(server.refusals).isEmpty();
    }

    @Test
    void stalledRequestsFillOnlyTheQuotaAndAreEvictedForANewOne() throws Exception {
        List<RawHttp2> stalled = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            RawHttp2 client = new RawHttp2(server.port());
            stalled.add(client);
            client.open(GuardedServer.UNARY);
            client.flood(9 * MIB / 2);
        }
        while (Stream.of(spool.toFile().listFiles()).mapToLong(File::length).sum() < 22 * MIB
                && !Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }

        assertThat(server.meters.value("grpc_server_spool_bytes")).isBetween(22.0 * MIB, 22.5 * MIB);

        // The new request is the one to go until the others have been silent for long enough.
        for (String response = server.ask(LARGE); !response.equals(LARGE); response = server.ask(LARGE)) {
            assertThat(response).contains("RESOURCE_EXHAUSTED", "disk quota", "try again");
        }

        assertThat(stalled.get(0).awaitEnd()).isTrue();
        assertThat(server.refusals.take()).isEqualTo("too-much-unfinished");
        for (RawHttp2 client : stalled) {
            client.close();
        }
        awaitEmptySpool();
    }

    @Test
    void aClientThatDoesNotReadItsResponseKeepsNoFile() throws Exception {
        try (RawHttp2 client = new RawHttp2(server.port(), 0)) {
            client.open(GuardedServer.UNARY);
            client.flood(5 * MIB + 1);
            client.sendRaw(new byte[1], true);
            server.answered.take();

            awaitEmptySpool();
            assertThat(server.refusals).isEmpty();
        }
    }

    @Test
    void aRequestAboveTheMessageLimitIsToldThatLimit() {
        assertThat(server.ask("x".repeat(GuardedServer.LARGEST + 1)))
                .contains("RESOURCE_EXHAUSTED", "6291456 bytes (peer.maxRecvMsgSize)");
        assertThat(spool).isEmptyDirectory();
    }

    @Test
    void aDiskThatFailsFailsOnlyLargeRequests() throws IOException {
        Files.delete(spool);
        Files.createFile(spool);

        assertThat(server.ask(LARGE)).contains("RESOURCE_EXHAUSTED", "cannot be stored on the peer's disk");
        assertThat(server.ask("hello")).isEqualTo("hello");
        try (RawHttp2 older = new RawHttp2(server.port())) {
            older.open(GuardedServer.UNARY);
            older.flood(2 * MIB);
            older.awaitRoundTrip();

            assertThat(server.ask("x".repeat(MIB)).length())
                    .as("a request that would have gone to a working disk")
                    .isEqualTo(MIB);
        }
    }

    @Test
    void aRequestOnADiskThatNeverRespondsIsToldToTryAgain() throws IOException {
        try (GuardedServer stalled = new GuardedServer(
                AdmissionLimits.ofProcess(4 * MIB), Runnable::run, spool, task -> {}, System::nanoTime)) {
            assertThat(stalled.ask(LARGE)).contains("RESOURCE_EXHAUSTED", "failed or stalled; try again");
        }
    }

    @Test
    void aPrefixMayBeSplitAndARequestThatEndsEarlyIsRefused() throws Exception {
        try (RawHttp2 client = new RawHttp2(server.port())) {
            client.open(GuardedServer.UNARY);
            client.sendRaw(new byte[] {0, 0}, false);
            client.sendRaw(new byte[] {0, 0, 2, 'o', 'k'}, true);
            assertThat(server.answered.take()).isEqualTo("ok");

            client.open(GuardedServer.UNARY);
            client.sendRaw(new byte[] {0, 0}, false);
            client.sendRaw(new byte[] {0x50, 0, 0, 'x'}, true);
            assertThat(server.refusals.take()).isEqualTo("too-much-unfinished");
        }
        assertThat(server.answered).isEmpty();
    }
}
