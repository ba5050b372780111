package dev.grapevine.structure;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.Uninterruptibles;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.grapevine.node.LoopCalls;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.stub.AbstractBlockingStub;
import io.grpc.stub.ClientCalls;
import java.net.InetAddress;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No thread of a bounded pool waits for a task, a timer or a peer: once all its threads do, what they wait for may never run. So every method
 * of a node that calls a waiting method is listed here, with the reason why the caller is not such a thread. Code that is not listed has to
 * return a future, or run on {@code NodeResources.control()}.
 */
@Tag("slow")
@Tag("full")
class ThreadRulesTest {
    /** The methods that wait, by the type that declares them. */
    private static final Map<Class<?>, Pattern> WAITING = Map.ofEntries(
            methods(Object.class, "wait"),
            methods(Thread.class, "sleep|join"),
            methods(TimeUnit.class, "sleep|timedJoin|timedWait"),
            methods(LockSupport.class, "park.*"),
            methods(Condition.class, "await.*"),
            methods(CountDownLatch.class, "await"),
            methods(CyclicBarrier.class, "await"),
            methods(Semaphore.class, "acquire.*"),
            methods(BlockingQueue.class, "take|put"),
            methods(Future.class, "get|join|sync.*|await.*"),
            methods(ForkJoinTask.class, "invoke.*"),
            methods(ExecutorService.class, "awaitTermination|invokeAll|invokeAny"),
            methods(Process.class, "waitFor"),
            methods(InetAddress.class, "getAllByName"),
            methods(HttpClient.class, "send"),
            methods(Uninterruptibles.class, ".*"),
            methods(Futures.class, "getChecked|getUnchecked"),
            methods(Server.class, "awaitTermination"),
            methods(ManagedChannel.class, "awaitTermination"),
            methods(ClientCalls.class, "blocking.*"),
            methods(AbstractBlockingStub.class, "(?!with).*"),
            methods(LoopCalls.class, "await"));

    /** The methods that may wait, after the reason why that is harmless. */
    private static final String MAY_WAIT = """
            They run on a control thread or the application's, while a node or a channel starts or stops:
                Cluster.<init> DevelopmentOrderer.close FolderLock.take GossipMember.close GossipMember.create GossipServer.stop
                NettyThreads.close Replication.runtime Replication.join Replication.leave NodeChannels.openInLanes NodeRuntime.build
                OperationsEndpoint.<init> OperationsEndpoint.close OrdererServer.close SnapshotExport.close
                ChaincodeSetup.installCopy ChannelSetup.require ServiceChannels.open ServiceChannels.leave ServiceChannels.close BlockLedgerContract.call
                SnapshotJoining.stop Committer.close ChaincodeRuntime.close ChaincodeServer.close LedgerOperations.close
                NettyThreads.endChannels NodeAssembly.build NodeAssembly.startChecks NodeAssembly.open NodeAssembly.leave TokenKey.open
            Only commands and the doctor call it; the parts of a node call signAsync:
                TokenKey.sign
            They run on a command's thread:
                CouchDbCheck.get Shadow.run ShadowQuestions.await StandalonePeer.cancelStart StandalonePeer.drain StandalonePeer.isLastReady StandalonePeer.start
            They run on the application's thread or one of their own, in a development network:
                ContractProcess.terminate Exposure.isThisMachine Outcomes.awaitUnlimited Outcomes.pause
            They run on a control thread or a command's:
                Doctor.askAnchors Doctor.bootstrapPeers Doctor.examine ExternalEndpointWatch.resolve HandshakeProbe.exchange PrivateDataTakeover.await Seeds.addresses ValidationRun.decide
            They run on a control thread or a command's, while a ledger is checked, pruned, erased or repaired:
                ArchiveAccess.await DeliveredBlocks.ask Erasures.erase LoopReports.addressesOfPeers Pace.read PeerRepair.awaitTheRest
            The import from an old copy waits for the thread of pushes, which waits only for the disk and always responds:
                ChannelPrivateData.importPush
            They run on a control thread, for one build or launch of a chaincode:
                BuildThreads.compile BuildThreads.conclude BuilderProcess.await
                BuilderProcess.start BuilderProcess.supervise BuilderProcess.terminate ProcessFamily.signalAndWait
            Its pool has no bound, and it has a timeout:
                Callbacks.awaitPermitOrStall
            They run on a thread of their own:
                BlockMemory.await Committer.nextGroup ManualCompaction.awaitReaders EventLoop.park Validation.examined
            Only the threads that may wait for an archive call it, and it has a timeout:
                StallTimer.await
            Its callers have a thread for a blocking socket:
                Sockets.first
            gRPC resolves names on a thread for each lookup:
                ClientChannels.<clinit>
            They run on the operations endpoint's threads, for which nothing waits, and have a timeout:
                HealthPage.result NetworkPage.answer NetworkPage.newest
            An application waits, with a timeout, for a worker that reads a file when a scope opens:
                DataAccess.loaded
            They take a lock, whose holders are running:
                ChannelDatabase.write EventLoop.submit
            It waits for a thread that it has started for a computation:
                DeepStack.call
            It reads futures that are complete:
                ChannelRules.examine
            Their callers count instead, or are tests:
                LoopCalls.await PrivateUpkeep.await ServiceThreads.awaitTermination
            """;

    /** Commands and tools run on threads of their own. */
    private static final List<String> NOT_IN_A_NODE =
            List.of("/cli/", "/simulation/", "/laboratory/", "/examples/", "-tests.jar");

    @Test
    void onlyTheListedMethodsWait() {
        Set<String> waiting = waitingMethods(new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(location -> NOT_IN_A_NODE.stream()
                        .noneMatch(part -> location.contains(part.startsWith("/") ? "dev/grapevine" + part : part)))
                .importPackages("dev.grapevine"));

        List<String> listed = MAY_WAIT.lines()
                .filter(line -> !line.endsWith(":"))
                .flatMap(line -> Pattern.compile(" ").splitAsStream(line.strip()))
                .toList();

        assertThat(waiting).as("the methods that wait").containsExactlyInAnyOrderElementsOf(listed);
    }

    @Test
    void theRuleFindsEachWayOfWaiting() {
        assertThat(waitingMethods(new ClassFileImporter().importClasses(Offender.class)))
                .map(method -> method.substring(method.indexOf('.') + 1))
                .containsExactlyInAnyOrder("byLambda", "byReference", "byGet", "forAThread", "byTimeout", "forTheLoop");
    }

    /** The callers of waiting methods, each with the name of its top-level class. */
    private static Set<String> waitingMethods(JavaClasses classes) {
        return classes.stream()
                .filter(type -> !type.getName().matches(".*Grpc(\\$.*)?")) // generated stubs count where they are used
                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .filter(ThreadRulesTest::isWaiting)
                .map(call -> call.getOriginOwner().getName().replaceAll(".*\\.|\\$.*", "") + "."
                        + call.getOrigin().getName())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isWaiting(JavaAccess<?> call) {
        boolean hasTimeout = call.getTarget().getFullName().endsWith("(long, " + TimeUnit.class.getName() + ")");
        return (hasTimeout && Set.of("poll", "tryAcquire").contains(call.getName()))
                || WAITING.entrySet().stream()
                        .anyMatch(methods ->
                                methods.getValue().matcher(call.getName()).matches()
                                        && methods.getKey()
                                                .isAssignableFrom(
                                                        call.getTargetOwner().reflect()));
    }

    private static Map.Entry<Class<?>, Pattern> methods(Class<?> type, String names) {
        return entry(type, Pattern.compile(names));
    }

    /** Waits in several ways, and does some harmless things that look alike. */
    static final class Offender {
        Runnable byLambda(CompletableFuture<String> task) {
            return () -> task.join();
        }

        Stream<String> byReference(Stream<CompletableFuture<String>> tasks) {
            return tasks.map(CompletableFuture::join);
        }

        String byGet(CompletableFuture<String> task) throws InterruptedException, ExecutionException {
            return task.get();
        }

        void forAThread(Thread thread) throws InterruptedException {
            thread.join();
        }

        boolean byTimeout(BlockingQueue<String> queue) throws InterruptedException {
            return queue.poll(1, TimeUnit.SECONDS) == null;
        }

        void forTheLoop(LoopCalls loop, Runnable task) {
            loop.await(task);
        }

        String harmless(CompletableFuture<String> task, BlockingQueue<String> queue, List<String> words) {
            return String.join(task.getNow(""), words.get(0), String.valueOf(queue.poll()));
        }
    }
}
