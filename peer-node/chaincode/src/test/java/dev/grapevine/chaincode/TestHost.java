package dev.grapevine.chaincode;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.MoreExecutors;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.chaincode.connection.ChaincodeDialer;
import dev.grapevine.chaincode.conversation.Pings;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.Installer;
import dev.grapevine.chaincode.install.PackageFolder;
import dev.grapevine.chaincode.launch.BuildThreads;
import dev.grapevine.chaincode.launch.LaunchContext;
import dev.grapevine.chaincode.launch.Launcher;
import dev.grapevine.chaincode.launch.Launches;
import dev.grapevine.chaincode.server.ChaincodeServer;
import dev.grapevine.chaincode.server.LauncherContext;
import dev.grapevine.chaincode.server.ServerSettings;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The threads and the package directory of a peer, for launchers that use real sockets and processes. */
public final class TestHost implements AutoCloseable {
    public static final ServerSettings ANY_PORT = new ServerSettings("localhost", "127.0.0.1:0", "", false);

    private static final NettyThreads NETWORK = NettyThreads.create(1);

    public final Quota memory = Quota.separate(Account.CHAINCODE, 1 << 20);
    public final ExecutorService threads = Executors.newCachedThreadPool();
    public final PackageFolder packages;
    public Duration startTimeout = Duration.ofMinutes(1);
    public Duration installTimeout = Duration.ofMinutes(1);
    public Pings pings = Pings.outlasting(Duration.ofSeconds(30));
    public Duration grace = Duration.ofSeconds(5);
    public final Map<String, String> environment = new HashMap<>(Map.of("PATH", System.getenv("PATH")));
    public final Path scratch;
    public final EventLoop loop;

    private final List<Throwable> bugs = new CopyOnWriteArrayList<>();
    private final List<Launches> all = new ArrayList<>();
    private final List<ChaincodeServer> servers = new ArrayList<>();
    public final BuildThreads builds = new BuildThreads(threads, Duration.ofHours(1));

    public TestHost(Path storage) throws IOException {
        packages = new PackageFolder(storage.resolve("lifecycle/chaincodes"), () -> {});
        scratch = storage.resolve("externalbuilder/scratch");
        loop = new EventLoop("test-loop", threads, bugs::add);
    }

    public ChaincodeServer server(boolean tls) {
        return server(ANY_PORT, tls);
    }

    public ChaincodeServer server(ServerSettings settings, boolean tls) {
        ChaincodeServer server = new ChaincodeServer(settings, "Org1MSP", tls, NETWORK, threads, streams());
        servers.add(server);
        return server;
    }

    public LauncherContext context(boolean tls) {
        return new LauncherContext(server(tls), builds, threads, scratch, environment, grace, Meters.NONE);
    }

    public NettyThreads network() {
        return NETWORK;
    }

    public StreamSettings streams() {
        return new StreamSettings(Protocol.V3, memory, Meters.NONE).withPings(pings);
    }

    public ChaincodeDialer dialer() {
        return new ChaincodeDialer(NETWORK, streams());
    }

    /** The launches of a peer that has just started. They are stopped when this host is closed. */
    public Launches launches(Launcher... launchers) {
        Launches launches = new Launches(new LaunchContext(
                Launcher.firstOf(List.of(launchers)), packages, loop, threads, startTimeout, Meters.NONE));
        all.add(launches);
        return launches;
    }

    public PackageId install(Launches launches, ChaincodePackage source) {
        new Installer(packages, launches, installTimeout).install(source).join();
        return source.id();
    }

    @Override
    public void close() {
        all.forEach(launches -> launches.stop().orTimeout(1, TimeUnit.MINUTES).join());
        builds.stop().orTimeout(1, TimeUnit.MINUTES).join();
        servers.forEach(ChaincodeServer::close);
        loop.close();
        // The directories of launches are removed in the background, and must be gone before the test's directory is.
        assertThat(MoreExecutors.shutdownAndAwaitTermination(threads, 1, TimeUnit.MINUTES))
                .isTrue();
        assertThat(bugs).isEmpty();
    }
}
