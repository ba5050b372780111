package dev.grapevine.cluster;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.node.Await;
import io.grpc.InternalChannelz;
import java.io.File;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that has stopped, or has failed to start, leaves nothing behind in its JVM. */
@Tag("system")
class RedeploymentTest {
    @Test
    void aFailedStartShutsItsServerDown(@TempDir Path folder) throws IOException {
        try (TestCluster network = new TestCluster(folder, "web1");
                ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<?> before = servers();
            ClusterBuilder member = Cluster.of(network.identity("web1"), "127.0.0.1:" + taken.getLocalPort());

            assertThatThrownBy(() -> network.start(member)).hasMessageContainingAll("already listening", "listeningAt");

            assertThat(servers()).allMatch(before::contains);
        }
    }

    private static List<?> servers() {
        return InternalChannelz.instance().getServers(0, 1_000).servers;
    }

    @Test
    @Tag("full")
    void theClassLoaderOfAClosedApplicationIsCollected(@TempDir Path folder) throws Exception {
        new TestCluster(folder, "web1", "web2").close();

        ChildJvm.Result result = ChildJvm.of(Container.class)
                .options("-XX:SoftRefLRUPolicyMSPerMB=0")
                .run(folder.toString());

        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    /** Runs the application in a class loader of its own, on a thread that outlives it. */
    public static final class Container {
        private record Own(Thread.State component) {}

        private Container() {}

        public static void main(String[] arguments) throws Exception {
            // The JDK's timer thread holds the class loader of the code that first needs it.
            new CompletableFuture<Boolean>()
                    .completeOnTimeout(true, 1, TimeUnit.MILLISECONDS)
                    .join();
            WeakReference<ClassLoader> loader = deploy(Path.of(arguments[0]));
            // Java 17 caches a method handle for the last type that a record has compared, hashed or printed.
            assertThat(new Own(Thread.State.NEW))
                    .isEqualTo(new Own(Thread.State.NEW))
                    .hasSameHashCodeAs(new Own(Thread.State.NEW))
                    .asString()
                    .contains("NEW");
            eventually(Duration.ofSeconds(30), () -> {
                System.gc();
                assertThat(loader.refersTo(null))
                        .as("the class loader is collected")
                        .isTrue();
            });
        }

        private static WeakReference<ClassLoader> deploy(Path folder) throws Exception {
            List<URL> jars = new ArrayList<>();
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                jars.add(Path.of(entry).toUri().toURL());
            }
            try (URLClassLoader loader =
                    new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
                Thread.currentThread().setContextClassLoader(loader);
                loader.loadClass(Application.class.getName())
                        .getMethod("run", Path.class)
                        .invoke(null, folder);
                return new WeakReference<>(loader);
            } finally {
                Thread.currentThread().setContextClassLoader(ClassLoader.getSystemClassLoader());
            }
        }
    }

    /** Two members exchange enough signed entries for a key to get a signature table. */
    public static final class Application {
        private static final int WRITES = 700;

        private Application() {}

        public static void run(Path folder) {
            try (Cluster first = Cluster.of(folder.resolve("peers/web1"), "localhost:0")
                            .start()
                            .join();
                    Cluster second = Cluster.of(folder.resolve("peers/web2"), "localhost:0")
                            .seeds(first.self().join().address())
                            .start()
                            .join()) {
                IntStream.range(0, WRITES)
                        .forEach(key -> first.data()
                                .map("jobs")
                                .put("job" + key, ByteString.EMPTY)
                                .join());
                Await.until(
                        "all writes have arrived",
                        () -> second.data().map("jobs").all().size() == WRITES);
            }
        }
    }
}
