package dev.grapevine.cli.node;

import static dev.grapevine.proto.metrics.ProcessMetrics.FABRIC_VERSION;
import static dev.grapevine.proto.metrics.ProcessMetrics.LOGGING_ENTRIES_DROPPED;

import dev.grapevine.base.settings.OperationsKeys;
import dev.grapevine.base.time.Completions;
import dev.grapevine.cli.console.BuildVersion;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.warmup.WarmUp;
import dev.grapevine.ledger.rocks.RocksLibrary;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.metrics.JvmMeters;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.metrics.StatsdReporter;
import dev.grapevine.node.operations.BuildName;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.standalone.StandalonePeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a peer until the process is told to end, for both {@code grapevine node start} and {@code peer node start}. */
final class ForegroundPeer {
    private static final Logger LOG = LoggerFactory.getLogger(ForegroundPeer.class);
    /** The exit code of a virtual machine that ends for the same reason. */
    private static final int OUT_OF_MEMORY = 3;

    private ForegroundPeer() {}

    static void run(Path coreYaml, boolean devMode, StandalonePeer.Probes probes) {
        // This library takes long to load; another thread does that while this one reads the configuration.
        CompletableFuture<Void> library = CompletableFuture.runAsync(RocksLibrary::load);
        PrometheusMeters meters = new PrometheusMeters();
        LogSetup.useQueue(LOGGING_ENTRIES_DROPPED.in(meters)::increment);
        try {
            run(coreYaml, devMode, probes, meters, library);
        } finally {
            LogSetup.flush();
        }
    }

    private static void run(
            Path coreYaml,
            boolean devMode,
            StandalonePeer.Probes probes,
            PrometheusMeters meters,
            CompletableFuture<Void> library) {
        LogbackLevels logging = new LogbackLevels();
        NodeCommand.activate(logging);
        LOG.info("Starting Grapevine {}", BuildName.current());
        Signals.dumpThreadsOnUsr1();
        HeapTrimmer.start();
        Map<String, String> environment = new HashMap<>(System.getenv());
        if (devMode) {
            environment.put("CORE_CHAINCODE_MODE", "dev");
        }
        PeerConfiguration configuration = NodeCommand.read(
                coreYaml,
                environment,
                probes == StandalonePeer.Probes.FABRIC ? CoreYaml::readAsFabric : CoreYaml::read);
        report(configuration.node(), logging, meters);
        NodeResources resources = NodeResources.create();
        CompletableFuture<Void> unused = resources.outOfMemory().thenAccept(ForegroundPeer::end);
        try {
            StandalonePeer service = create(configuration, resources, meters, logging, probes);
            // A peer without channels would otherwise report that it is healthy, and fail at its first join.
            library.join();
            WarmUp warmUp = new WarmUp(service::work, service::warmUpHold, HeapTrimmer::shrink);
            Termination.Start start = () -> {
                start(service, configuration.node());
                if (configuration.settings().get(OperationsKeys.WARM_UP_ENABLED)) {
                    warmUp.start();
                }
            };
            Termination.run(start, service::renew, service.news(), () -> {
                warmUp.close();
                if (service.cancelStart()) {
                    service.close();
                    resources.close();
                }
            });
        } catch (CompletionException e) {
            throw new CommandFailure("the peer cannot start", Completions.cause(e));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            throw new CommandFailure("the peer cannot start", e);
        } catch (IOException e) {
            throw new CommandFailure("the operations endpoint cannot start", e);
        }
    }

    static StandalonePeer create(
            PeerConfiguration configuration,
            NodeResources resources,
            PrometheusMeters meters,
            LogbackLevels logging,
            StandalonePeer.Probes probes) {
        StandalonePeer.Host host = new StandalonePeer.Host(
                BuildVersion.current(), logging, new DoctorPage(configuration, resources), LogLine::show);
        return new StandalonePeer(configuration, resources, meters, host, probes);
    }

    private static void start(StandalonePeer service, NodeConfiguration node) throws IOException {
        service.start();
        // Scripts and test harnesses wait for these words.
        LOG.info(
                "Started peer with ID=[{}], network ID=[{}], address=[{}]",
                node.id(),
                node.networkId(),
                node.address());
    }

    /** Adds the metrics of this process. A StatsD reporter runs until the process exits. */
    private static void report(NodeConfiguration node, LogbackLevels logging, PrometheusMeters meters) {
        JvmMeters.register(meters);
        FABRIC_VERSION.in(meters, PeerProgram.FABRIC_VERSION).set(1);
        logging.reportTo(meters);
        node.operations().statsd().ifPresent(statsd -> StatsdReporter.start(statsd, meters));
    }

    /** At once, as if killed: nothing that was committed is lost, and an end in good order may need memory. */
    private static void end(OutOfMemoryError failure) {
        LOG.error(
                "Out of memory: {}. The process exits so that it can be restarted; if this recurs, raise -Xmx",
                failure.getMessage());
        try {
            LogSetup.flush();
        } finally {
            Runtime.getRuntime().halt(OUT_OF_MEMORY);
        }
    }
}
