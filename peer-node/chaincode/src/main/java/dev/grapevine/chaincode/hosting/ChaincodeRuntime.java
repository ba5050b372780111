package dev.grapevine.chaincode.hosting;

import com.google.common.collect.Comparators;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.builder.BuilderLauncher;
import dev.grapevine.chaincode.connection.ChaincodeDialer;
import dev.grapevine.chaincode.connection.ServiceLauncher;
import dev.grapevine.chaincode.connection.TemplateValues;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.ChaincodeStreams;
import dev.grapevine.chaincode.conversation.Pings;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.InstalledPackages;
import dev.grapevine.chaincode.install.Installer;
import dev.grapevine.chaincode.launch.BuildThreads;
import dev.grapevine.chaincode.launch.Directories;
import dev.grapevine.chaincode.launch.LaunchContext;
import dev.grapevine.chaincode.launch.LaunchStatus;
import dev.grapevine.chaincode.launch.LaunchStatus.Phase;
import dev.grapevine.chaincode.launch.Launcher;
import dev.grapevine.chaincode.launch.Launches;
import dev.grapevine.chaincode.server.ChaincodeServer;
import dev.grapevine.chaincode.server.LauncherContext;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The launchers of a peer and the packages that run on them. In dev mode there are also chaincodes that a developer starts and stops, which need
 * no package. Safe from any thread.
 */
final class ChaincodeRuntime implements ChaincodeStreams, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ChaincodeRuntime.class);

    private static final Duration GRACE = Duration.ofSeconds(5);
    private static final Duration STOP_TIMEOUT = GRACE.multipliedBy(3);

    /** A build goes on when the administrator stops waiting for it, but not for ever. */
    private static final Duration LONGEST_BUILD = Duration.ofHours(1);

    private final InstalledPackages packages;
    private final ChaincodeServer server;
    private final BuildThreads builds;
    private final Path scratch;
    private final BuilderLauncher builders;
    private final Launches launches;
    private final Installer installer;

    /** The address that a developer's chaincode dials; empty unless the peer is in dev mode. */
    private final Optional<Endpoint> devAddress;

    ChaincodeRuntime(ChaincodeHost host, InstalledPackages packages) throws IOException {
        this.packages = packages;
        LaunchSettings settings = host.launch();
        ChaincodeHost.Threads threads = host.threads();
        StreamSettings streams = StreamSettings.of(Protocol.V3, host.meters())
                .withPings(Pings.outlasting(host.timeouts().execute()));
        server = new ChaincodeServer(
                settings.server(),
                host.self().mspId().name(),
                host.tls(),
                threads.network(),
                threads.control(),
                streams);
        builds = new BuildThreads(threads.control(), Comparators.max(LONGEST_BUILD, settings.installTimeout()));
        Path home = host.storage().toAbsolutePath().normalize().resolve("externalbuilder");
        scratch = home.resolve("scratch");
        LauncherContext context =
                new LauncherContext(server, builds, threads.control(), scratch, System.getenv(), GRACE, host.meters());
        ChaincodeDialer dialer = new ChaincodeDialer(threads.network(), streams);
        builders = new BuilderLauncher(settings.builders(), home.resolve("builds"), dialer, context);
        builders.stopDaemons();
        Directories.discard(scratch);
        launches = new Launches(new LaunchContext(
                launcher(settings, dialer, context),
                packages,
                threads.loop(),
                threads.control(),
                host.timeouts().start(),
                host.meters()));
        installer = new Installer(
                packages,
                launches,
                Comparators.max(settings.installTimeout(), host.timeouts().execute()));
        devAddress = settings.server().devMode() ? Optional.of(server.open()) : Optional.empty();
        devAddress.ifPresent(address ->
                log.warn("Chaincode dev mode is on: anyone who can reach {} can register as any chaincode", address));
    }

    private Launcher launcher(LaunchSettings settings, ChaincodeDialer dialer, LauncherContext context)
            throws IOException {
        List<Launcher> launchers = new ArrayList<>();
        launchers.add(builders);
        launchers.add(new ServiceLauncher(dialer, TemplateValues.of(context.environment())));
        settings.others().forEach(factory -> launchers.add(factory.create(context)));
        return Launcher.firstOf(launchers);
    }

    Installer installer() {
        return installer;
    }

    @Override
    public CompletableFuture<ChaincodeStream> open(PackageId id) {
        return startedByDeveloper(id)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> hasPackage(id)
                        ? launches.open(id)
                        : CompletableFuture.failedFuture(
                                new EndorsementException("could not launch chaincode " + id + ": " + absent(id))));
    }

    LaunchStatus status(PackageId id) {
        if (startedByDeveloper(id).isPresent()) {
            return new LaunchStatus(Phase.RUNNING, "", false);
        }
        return hasPackage(id) ? launches.status(id) : new LaunchStatus(Phase.STOPPED, absent(id), false);
    }

    private Optional<ChaincodeStream> startedByDeveloper(PackageId id) {
        return devAddress.flatMap(address -> server.stream(id));
    }

    private boolean hasPackage(PackageId id) {
        return devAddress.isEmpty() || packages.ids().contains(id);
    }

    private String absent(PackageId id) {
        return "the chaincode is not running, and in dev mode the peer does not start it; start it with"
                + " CORE_CHAINCODE_ID_NAME=" + id + ", CORE_PEER_TLS_ENABLED=false and the peer address "
                + devAddress.orElseThrow();
    }

    void keep(Set<PackageId> used) {
        launches.keep(used.stream().filter(this::hasPackage).collect(Collectors.toSet()));
    }

    CompletableFuture<SortedMap<String, ByteString>> databaseFiles(PackageId id) {
        return hasPackage(id)
                ? launches.databaseFiles(id)
                : CompletableFuture.completedFuture(Collections.emptySortedMap());
    }

    Optional<SortedMap<String, ByteString>> releasedFiles(PackageId id) throws IOException {
        return builders.released(id);
    }

    /** Waits until all builds and chaincodes have stopped. */
    @Override
    public void close() {
        CompletableFuture.allOf(launches.stop(), builds.stop())
                .orTimeout(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(late -> {
                    log.warn("Some chaincodes or builds did not stop within {} s", STOP_TIMEOUT.toSeconds());
                    return null;
                })
                .join();
        builders.stopDaemons();
        Directories.discard(scratch);
        server.close();
    }
}
