package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Primitives;
import com.google.protobuf.ByteString;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.cluster.Cluster;
import dev.grapevine.cluster.TestCluster;
import dev.grapevine.data.SetRule;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.node.GossipMember;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.data.Leases;
import dev.grapevine.node.data.SharedData;
import dev.grapevine.proto.api.Internal;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Calls every public method that returns a future or takes an application's code, and checks that this code never runs
 * on an event loop. Reflection finds the methods, so a new one is covered, or fails here for lack of an argument.
 */
@Tag("system")
@Tag("full")
class ApplicationThreadsTest {
    private static final Set<Class<?>> CODE =
            Set.of(Executor.class, Predicate.class, Consumer.class, Function.class, MembershipListener.class);
    private static final String NAME = "name";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** These end what the other methods need, so they are called last and in this order. */
    private static final List<String> LAST = List.of("leave", "renew", "drain", "stop", "ended");

    private final Set<String> called = ConcurrentHashMap.newKeySet();
    private final Set<String> onLoop = ConcurrentHashMap.newKeySet();
    private final List<Object> arguments =
            new ArrayList<>(List.of(NAME, ByteString.EMPTY, Duration.ofSeconds(5), Map.of(), List.of(), 1, 1L));

    @Test
    void aClusterRunsNoApplicationCodeOnItsLoop(@TempDir Path folder) throws Exception {
        try (TestCluster network = new TestCluster(folder, "web1", "web2")) {
            Cluster cluster = network.start(network.member("web1").admitting(member -> note("admitting")));
            Cluster other = network.start(network.member("web2"));
            eventually(() -> assertThat(cluster.members().join()).hasSize(1));
            eventually(() -> assertThat(other.members().join()).hasSize(1));
            arguments.add(cluster.members().join().get(0));
            arguments.add(new String[] {other.self().join().address()});
            SharedData data = cluster.data();
            Leases leases = data.leases(List.of("web1"));

            for (Object api : List.of(
                    data,
                    leases,
                    leases.take("held", LIMIT).join(),
                    data.map(NAME),
                    data.own(NAME),
                    data.set(NAME, SetRule.ADDITION_WINS),
                    data.counter(NAME),
                    data.events(NAME),
                    data.counter("other").add(1),
                    cluster)) {
                callAll(api, cluster.member());
            }

            eventually(() -> assertThat(called)
                    .contains(
                            "admitting",
                            "Lease.onLost Consumer",
                            "Cluster.data Predicate",
                            "SharedMap.onChange Executor"));
            assertThat(onLoop).isEmpty();
        }
    }

    @Test
    void aPeerRunsNoApplicationCodeOnItsLoop(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            List<GossipPeer> peers = network.startMembers(2);
            GossipPeer peer = peers.get(0);
            eventually(() -> assertThat(peer.peers(TestNetwork.CHANNEL).join()).hasSize(1));
            arguments.addAll(List.of(
                    TestNetwork.CHANNEL,
                    peers.get(1).pkiId(),
                    Block.getDefaultInstance(),
                    folder.resolve("absent"),
                    GossipMessage.getDefaultInstance(),
                    new SendCriteria(TestNetwork.CHANNEL, 0, 1, LIMIT, any -> note("eligible"))));
            peer.accept(any -> note("filter"), Runnable::run, any -> note("receiver"));
            peer.onCommit(TestNetwork.CHANNEL, Runnable::run, any -> note("commit"));
            network.submit("transaction");
            eventually(() -> assertThat(called).contains("filter", "receiver", "commit"));

            callAll(peer, peer);

            assertThat(called).contains("eligible", "GossipPeer.joinGroup Predicate", "GossipPeer.drain");
            assertThat(onLoop).isEmpty();
        }
    }

    private boolean note(String what) {
        boolean isLoop = StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(EventLoop.class.getName())));
        if (isLoop) {
            onLoop.add(what);
        }
        called.add(what);
        return true;
    }

    private static boolean returnsFuture(Method method) {
        return CompletableFuture.class.isAssignableFrom(method.getReturnType());
    }

    private static boolean isCode(Class<?> type) {
        return CODE.contains(type) || type.isAnnotationPresent(FunctionalInterface.class);
    }

    private void callAll(Object api, GossipMember member) throws ReflectiveOperationException {
        Field runtime = GossipMember.class.getDeclaredField("runtime");
        runtime.setAccessible(true);
        EventLoop loop = ((NodeRuntime<?>) runtime.get(member)).loop();
        List<Method> methods = Stream.of(api.getClass().getMethods())
                .filter(method -> method.getDeclaringClass().getName().startsWith("dev.grapevine"))
                .filter(method ->
                        !Modifier.isStatic(method.getModifiers()) && !method.isAnnotationPresent(Internal.class))
                .filter(method -> returnsFuture(method)
                        || Stream.of(method.getParameterTypes()).anyMatch(ApplicationThreadsTest::isCode))
                .sorted(Comparator.<Method>comparingInt(method -> LAST.indexOf(method.getName()))
                        .thenComparing(ApplicationThreadsTest::returnsFuture)
                        .thenComparing(Method::getName))
                .toList();
        for (Method method : methods) {
            String name = api.getClass().getSimpleName() + "." + method.getName();
            Object[] values = Stream.of(method.getParameterTypes())
                    .map(type -> argument(type, name))
                    .toArray();
            // The loop waits, so that it cannot complete the future before the action is attached.
            CompletableFuture<Boolean> attached = new CompletableFuture<>();
            loop.execute(attached::join);
            CompletableFuture<Boolean> done;
            try {
                done = method.invoke(api, values) instanceof CompletableFuture<?> future
                        ? future.handle((value, failure) -> note(name))
                        : attached;
            } finally {
                attached.complete(true);
            }
            assertThat(done).as(name).succeedsWithin(LIMIT);
        }
    }

    private Object argument(Class<?> type, String method) {
        if (!isCode(type)) {
            return arguments.stream()
                    .filter(Primitives.wrap(type)::isInstance)
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(method + " needs an argument of " + type));
        }
        return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, (proxy, invoked, values) -> {
            note(method + " " + type.getSimpleName());
            if (type == Executor.class) {
                ((Runnable) values[0]).run();
            }
            return type == Function.class ? ByteString.EMPTY : true;
        });
    }
}
