package dev.grapevine.chaincode.hosting;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.connection.ChaincodeDialer;
import dev.grapevine.chaincode.connection.ServiceLauncher;
import dev.grapevine.chaincode.connection.TemplateValues;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.ChaincodeStreams;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.InstalledPackages;
import dev.grapevine.chaincode.install.Installer;
import dev.grapevine.chaincode.launch.LaunchContext;
import dev.grapevine.chaincode.launch.LaunchStatus;
import dev.grapevine.chaincode.launch.Launcher;
import dev.grapevine.chaincode.launch.Launches;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The launchers of a peer, and the packages that run on them. Safe from any thread. */
final class ChaincodeRuntime implements ChaincodeStreams, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ChaincodeRuntime.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    private final Launches launches;
    private final Installer installer;

    ChaincodeRuntime(ChaincodeHost host, InstalledPackages packages) throws IOException {
        ChaincodeHost.Threads threads = host.threads();
        ChaincodeDialer dialer = new ChaincodeDialer(threads.network(), StreamSettings.of(Protocol.V3, host.meters()));
        Launcher launcher = new ServiceLauncher(dialer, TemplateValues.of(System.getenv()));
        launches = new Launches(new LaunchContext(
                launcher,
                packages,
                threads.loop(),
                threads.services(),
                host.timeouts().start(),
                host.meters()));
        installer = new Installer(packages, launches, host.timeouts().install());
    }

    Installer installer() {
        return installer;
    }

    @Override
    public CompletableFuture<ChaincodeStream> open(PackageId id) {
        return launches.open(id);
    }

    void keep(Set<PackageId> used) {
        launches.keep(used);
    }

    LaunchStatus status(PackageId id) {
        return launches.status(id);
    }

    CompletableFuture<SortedMap<String, ByteString>> databaseFiles(PackageId id) {
        return launches.databaseFiles(id);
    }

    /** Waits until all chaincodes have stopped. */
    @Override
    public void close() {
        launches.stop()
                .orTimeout(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(late -> {
                    log.warn("some chaincodes have not stopped within {} s", STOP_TIMEOUT.toSeconds());
                    return null;
                })
                .join();
    }
}
