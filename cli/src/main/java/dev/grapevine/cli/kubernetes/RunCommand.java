package dev.grapevine.cli.kubernetes;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.node.LogSetup;
import dev.grapevine.cli.node.NodeCommand;
import dev.grapevine.node.config.OperationsSettings;
import dev.grapevine.node.operations.OperationsEndpoint;
import dev.grapevine.node.operations.OperationsTls;
import dev.grapevine.node.operations.Pages;
import dev.grapevine.node.operations.Reply;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The process of a peer's container. All pods have the same command, so a file tells one of them to keep its peer stopped. */
@Command(
        name = "run",
        description = {
            "Run the peer in a pod of the Helm chart, unless the pod is in maintenance.",
            "When maintenance begins or ends, the process exits, and Kubernetes restarts the container."
        },
        mixinStandardHelpOptions = true)
final class RunCommand implements Callable<Integer> {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The peer's core.yaml; by default the one in FABRIC_CFG_PATH or the current directory.")
    private @Nullable Path coreYaml;

    @Option(
            names = "--maintenance-file",
            paramLabel = "FILE",
            required = true,
            description = "The pod is in maintenance while this file exists: the peer stays stopped, /livez passes and"
                    + " /readyz fails.")
    private Path maintenance = Path.of("");

    @Override
    public Integer call() {
        if (Files.exists(maintenance)) {
            awaitEndOfMaintenance();
            // This container has passed its startup probe, so the liveness probe would end a long restore or join.
            return 0;
        }
        Thread watch = new Thread(this::exitForMaintenance, "grapevine-maintenance");
        watch.setDaemon(true);
        watch.start();
        return new NodeCommand().start(coreYaml, false);
    }

    @SuppressWarnings("try") // the endpoint only has to stay open
    private void awaitEndOfMaintenance() {
        try (OperationsEndpoint probes =
                serveProbes(NodeCommand.configuration(coreYaml).operations())) {
            // The manual waits for these words, so they must not depend on the log level.
            System.err.println("In maintenance: the peer stays stopped while " + maintenance + " exists");
            await(() -> Files.notExists(maintenance));
            System.err.println("Maintenance has ended; the peer starts with the next container");
        } catch (IOException e) {
            throw new CommandFailure("the operations endpoint cannot start", e);
        }
    }

    private static OperationsEndpoint serveProbes(OperationsSettings settings) throws IOException {
        String address = settings.listenAddress()
                .orElseThrow(() -> new CommandFailure("operations.listenAddress is not set, and the probes need it"));
        Optional<OperationsTls> tls = settings.tls().isPresent()
                ? Optional.of(OperationsTls.load(settings.tls().get()))
                : Optional.empty();
        Reply stopped = Reply.json(503, "status", "The peer is stopped for maintenance.");
        return OperationsEndpoint.start(
                Endpoint.parseListening(address).value().toListen(),
                tls,
                new Pages()
                        .servedAs(host -> true)
                        .add("/livez", (method, body) -> Reply.json(200, "status", "OK"))
                        .add("/readyz", (method, body) -> stopped)
                        .add("/", (method, body) -> stopped));
    }

    /** The exit drains the peer as SIGTERM does, and leaves the container's memory to the offline commands. */
    private void exitForMaintenance() {
        await(() -> Files.exists(maintenance));
        LogSetup.print("Maintenance begins; stopping the peer");
        LogSetup.flush();
        Runtime.getRuntime().exit(0);
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            Uninterruptibles.sleepUninterruptibly(INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }
}
