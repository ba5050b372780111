package dev.grapevine.comm.grpc.response;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ResponseQueueTest {
    private static final long MIB = 1 << 20;

    private final Quota quota = Quota.separate(Account.LARGE_RESPONSES, 16 * MIB);
    private final Queue<Runnable> timer = new ArrayDeque<>();
    private final ResponseQueue queue = new ResponseQueue(quota, timer::add);
    private final List<Client> served = new ArrayList<>();
    private final List<Client> ended = new ArrayList<>();
    private int hosts;

    /** Sends one response as soon as it may. */
    private final class Client {
        final ResponseQueue.Call call;
        boolean reads = true;

        Client(long bytes) {
            this("host" + hosts++, new Object(), bytes);
        }

        Client(String host, Object connection, long bytes) {
            call = queue.open(new Recipient(host, connection, () -> reads, why -> end()));
            send(bytes);
        }

        void send(long bytes) {
            if (call.tryReserve(bytes, () -> send(bytes))) {
                assertThat(call.sent(bytes)).isTrue();
                call.releaseUnused();
                served.add(this);
            }
        }

        void end() {
            ended.add(this);
            call.close();
        }

        Client stalled() {
            reads = false;
            return this;
        }
    }

    private void check(int times) {
        for (int done = 0; done < times; done++) {
            timer.remove().run();
        }
    }

    @Test
    @Tag("full")
    void thousandsOfSlowReadersAreServedWithinTheAccount() {
        for (int index = 0; index < 2_000; index++) {
            new Client("host" + index % 3, index % 60, 2 * MIB);
        }
        check(10 * ResponseQueue.STALLED_CHECKS);
        for (int index = 0; index < 2_000; index++) {
            assertThat(quota.used()).isBetween(1L, quota.limit());
            served.get(index).call.read();
        }
        check(1);

        assertThat(ended).isEmpty();
        assertThat(quota.used()).isZero();
        assertThat(timer).isEmpty();
    }

    @Test
    void neitherAConnectionNorAHostTakesAllRoom() {
        IntStream.range(0, 100).forEach(index -> new Client("slow", -1, MIB));
        assertThat(new Client("slow", -2, MIB)).isIn(served);

        IntStream.range(0, 100).forEach(index -> new Client("slow", index, MIB));
        assertThat(new Client(MIB)).isIn(served);
    }

    @Test
    void onlySmallResponsesOfPromptClientsOvertakeOneThatNeedsAllRoom() {
        Client first = new Client(MIB);
        Client huge = new Client(20 * MIB);
        Client later = new Client(MIB);
        Client small = new Client(ResponseQueue.SMALL);
        small.call.read();
        small.send(ResponseQueue.SMALL);
        first.call.read();
        assertThat(served).containsExactly(first, small, huge);

        huge.call.close();
        assertThat(served).endsWith(later, small);
    }

    @Test
    void aLargeResponseBehindASlowReaderNeitherBlocksOthersNorStarves() {
        Client slow = new Client(8 * MIB);
        Client large = new Client(12 * MIB);
        IntStream.range(0, 20).forEach(index -> new Client(MIB));
        assertThat(served).hasSize(5);
        served.get(1).call.read();
        assertThat(served).hasSize(6);

        slow.call.read();
        assertThat(served).endsWith(large);
    }

    @Test
    void aStalledClientStaysUntilItsMemoryIsNeeded() {
        Client stalled = new Client(6 * MIB).stalled();
        Client slow = new Client(10 * MIB);
        new Client(MIB);
        check(10_000);
        assertThat(ended).isEmpty();

        slow.call.read();
        Client large = new Client(11 * MIB);
        check(1);
        assertThat(ended).containsExactly(stalled);
        assertThat(large).isIn(served);
    }

    @Test
    void aStalledStreamDoesNotLockOutItsConnection() {
        new Client("host", 1, 6 * MIB).stalled();
        Client sibling = new Client("host", 1, 6 * MIB);
        check(ResponseQueue.STALLED_CHECKS);

        assertThat(sibling).isIn(served);
        assertThat(ended).isEmpty();
    }

    @Test
    void manyStalledClientsAreEndedFasterThanTheFirstOnes() {
        IntStream.range(0, 39).forEach(index -> new Client(MIB).stalled());
        Client healthy = new Client(MIB);
        check(ResponseQueue.STALLED_CHECKS - 1);
        assertThat(ended).isEmpty();

        check(1 + 2 * ResponseQueue.HURRIED_CHECKS);
        assertThat(healthy).isIn(served).isNotIn(ended);
    }

    @Test
    void memoryThatIsReservedAndNotUsedGoesToOthers() {
        ResponseQueue.Call waitsForArchive = queue.open(new Recipient("host", 1, () -> false, why -> {
            throw new AssertionError(why);
        }));
        assertThat(waitsForArchive.tryReserve(16 * MIB, () -> {})).isTrue();
        Client cancelled = new Client(MIB);
        Client other = new Client(MIB);
        cancelled.call.close();
        check(ResponseQueue.STALLED_CHECKS);

        assertThat(served).containsExactly(other);
        assertThat(quota.used()).isEqualTo(MIB);
    }
}
