package dev.grapevine.cli.node;

import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.node.init.InitCommand;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.config.Settings;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.standalone.StandalonePeer;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a ledger peer. */
@Command(
        name = "node",
        description = "Set up and run a peer.",
        subcommands = InitCommand.class,
        mixinStandardHelpOptions = true)
public final class NodeCommand {
    @Command(
            name = "start",
            description = {
                "Run a peer until it is stopped.",
                "It reads Fabric's core.yaml and CORE_… environment variables."
            },
            mixinStandardHelpOptions = true)
    public int start(
            @Option(
                            names = "--config",
                            paramLabel = "FILE",
                            description =
                                    "The peer's core.yaml; by default the one in FABRIC_CFG_PATH or the current directory.")
                    @Nullable
                    Path file,
            @Option(
                            names = "--peer-chaincodedev",
                            arity = "0..1",
                            paramLabel = "true|false",
                            description =
                                    "Run in chaincode dev mode, as with chaincode.mode: dev. You start the chaincode"
                                            + " yourself, and it needs no package. TLS must be off.")
                    boolean devMode) {
        ForegroundPeer.run(coreYaml(file), devMode, StandalonePeer.Probes.GRAPEVINE);
        return 0;
    }

    @Command(
            name = "drop-revocations",
            description = {
                "Make a peer forget the revocations that its MSP directory no longer has. Only for administrators of its organisation.",
                "The peer restarts within its process if it has enforced such a revocation."
            },
            mixinStandardHelpOptions = true)
    void dropRevocations(@Mixin ConnectionOptions node) {
        boolean restarts = node.ask(connection -> new AdminClient(connection).dropRevocations());
        node.print(
                Json.object().put("restarting", restarts),
                restarts
                        ? "the peer is restarting with only the CRLs of its MSP directory"
                        : "the peer already uses only the CRLs of its MSP directory");
    }

    static void activate(LogbackLevels logging) {
        String spec = System.getenv().getOrDefault("FABRIC_LOGGING_SPEC", "info");
        try {
            logging.activate(spec);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure("FABRIC_LOGGING_SPEC is '" + spec + "'", e);
        }
    }

    /** The given file, or core.yaml in the given folder; by default in the folder where Fabric looks. */
    public static Path coreYaml(@Nullable Path given) {
        if (given == null) {
            return in(Path.of(System.getenv().getOrDefault("FABRIC_CFG_PATH", ".")));
        }
        return Files.isDirectory(given) ? in(given) : given;
    }

    private static Path in(Path folder) {
        Path file = Settings.fileIn(folder);
        if (!Files.isRegularFile(file)) {
            throw new CommandFailure("there is no " + file + "; give --config or set FABRIC_CFG_PATH to its directory");
        }
        return file;
    }

    /** Reads a peer's configuration as {@code node start} does. */
    public static PeerConfiguration configuration(@Nullable Path given) {
        return read(coreYaml(given), System.getenv());
    }

    static PeerConfiguration read(Path file, Map<String, String> environment) {
        return read(file, environment, CoreYaml::read);
    }

    /** One of the ways to read a configuration. */
    interface Reader<T> {
        T read(Path file, Map<String, String> environment) throws IOException, ConfigurationException;
    }

    static <T> T read(Path file, Map<String, String> environment, Reader<T> reader) {
        try {
            return reader.read(file, environment);
        } catch (IOException e) {
            throw new CommandFailure("cannot read", file, e);
        } catch (ConfigurationException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()));
        }
    }

    static InetSocketAddress address(String text) {
        return Endpoint.parseListening(text)
                .accepted()
                .map(Endpoint::toListen)
                .orElseThrow(() ->
                        new CommandFailure("'" + text + "' is not a valid address; it must be like 127.0.0.1:7050"));
    }
}
