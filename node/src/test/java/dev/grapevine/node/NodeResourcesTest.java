package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.base.large.HeapNeed;
import dev.grapevine.base.memory.Account;
import dev.grapevine.comm.grpc.NettyThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
@Tag("system")
class NodeResourcesTest {
    @Test
    void runsWorkOnDaemonThreadsOfItsOwn() {
        try (NodeResources resources = NodeResources.create(1, 1)) {
            Thread worker = CompletableFuture.supplyAsync(Thread::currentThread, resources.workers())
                    .join();
            Thread service = CompletableFuture.supplyAsync(Thread::currentThread, resources.services())
                    .join();

            assertThat(worker.getName()).isEqualTo("grapevine-worker");
            assertThat(service.getName()).isEqualTo("grapevine-service");
            assertThat(worker.isDaemon() && service.isDaemon()).isTrue();
        }
    }

    @Test
    void takesNoMoreWorkOnceItIsClosed() {
        NodeResources resources = NodeResources.create();
        resources.close();

        assertThat(resources.netty().group().isTerminated()).isTrue();
        assertThatThrownBy(() -> resources.workers().execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
        assertThatThrownBy(() -> resources.services().execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
        resources.close();
    }

    @Test
    void theThreadsOfChaincodesEndWithTheOthersAndAreNotCreatedLater() {
        NodeResources used = NodeResources.create(1, 1);
        NodeResources unused = NodeResources.create(1, 1);
        NettyThreads threads = used.chaincodeNetty();
        assertThat(used.chaincodeNetty()).isSameAs(threads).isNotSameAs(used.netty());

        used.close();
        unused.close();

        assertThat(threads.group().isTerminated()).isTrue();
        assertThat(unused.chaincodeNetty().group().isTerminated()).isTrue();
    }

    @Test
    void anApplicationCanLimitTheMemoryOfAllAccountsWhileNoResourcesAreOpen() throws Exception {
        ChildJvm.Result run = ChildJvm.of(LimitingApplication.class).logging().run();

        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    /** The budget belongs to the process, so this needs a JVM in which no other test has resources. */
    static final class LimitingApplication {
        private LimitingApplication() {}

        public static void main(String[] arguments) {
            long limit = 64L << 20;
            assertThatThrownBy(() -> NodeResources.limitMemory(limit - 1)).hasMessageContaining("between 64 MiB and");
            assertThatThrownBy(() -> NodeResources.limitMemory(Long.MAX_VALUE)).hasMessageContaining("heap limit");
            NodeResources.limitMemory(limit);

            try (NodeResources resources = NodeResources.create(1, 1)) {
                NodeResources closedTwice = NodeResources.create(1, 1);
                closedTwice.close();
                closedTwice.close();
                NodeResources.limitMemory(limit);
                assertThatThrownBy(() -> NodeResources.limitMemory(2 * limit))
                        .isInstanceOf(IllegalStateException.class);
                assertThat(Account.CHAINCODE.quota().limit()).isEqualTo(limit / 4);
                assertThat(HeapNeed.largestBlock()).isEqualTo(limit / 4);
            }

            NodeResources.limitMemory(2 * limit);
            assertThat(HeapNeed.largestBlock()).isEqualTo(limit / 2);
        }
    }

    @Test
    void needsOneThreadOfEachKind() {
        assertThatThrownBy(() -> NodeResources.create(0, 1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("not 0 and 1");
        assertThatThrownBy(() -> NodeResources.create(1, 0)).isInstanceOf(IllegalArgumentException.class);
    }
}
