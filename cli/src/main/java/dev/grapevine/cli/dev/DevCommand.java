package dev.grapevine.cli.dev;

import com.google.common.base.Joiner;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Installation;
import dev.grapevine.cli.node.LogbackLevels;
import dev.grapevine.cli.node.Signals;
import dev.grapevine.devnet.CommandDefaults;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.DevNetworkBuilder;
import dev.grapevine.devnet.contract.ContractSpec;
import dev.grapevine.devnet.contract.RunningContract;
import dev.grapevine.devnet.layout.DefaultDirectory;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.layout.Shell;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs a development network in the foreground. */
@Command(
        name = "dev",
        description = {
            "Run a whole Fabric network in one process, and deploy and reload a contract on it.",
            "The network has the ports, names and directory layout of Fabric's test-network, and by default listens on the loopback interface only. It prints each transaction, and runs until Ctrl-C."
        },
        mixinStandardHelpOptions = true)
public final class DevCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Mixin
    private NetworkOptions options = new NetworkOptions();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "The directory for keys, ledgers and connection profiles (.grapevine, unless that would lie inside the contract; fablo-target for a Fablo project).")
    private @Nullable Path directory;

    @Option(names = "--reset", description = "Delete the ledgers before the start. The keys stay.")
    private boolean reset;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "7050",
            description = "The orderer's port (${DEFAULT-VALUE}). All other ports move with it.")
    private int port;

    @Option(
            names = "--listen-for-containers",
            paramLabel = "HOST",
            description =
                    "Listen on all interfaces, for containers that reach this machine as HOST, such as host.docker.internal or 172.17.0.1. The web page stays on the loopback interface.")
    private @Nullable String containerHost;

    @Option(names = "--no-reload", description = "Do not rebuild a contract when its sources change.")
    private boolean noReload;

    @Override
    public void run() {
        // The network's own lines say what the peers would warn about.
        new LogbackLevels().activate(System.getenv().getOrDefault("GRAPEVINE_LOG_LEVEL", "error"));
        Thread main = Thread.currentThread();
        AtomicBoolean stopping = new AtomicBoolean();
        Signals.onTermination(() -> {
            if (stopping.getAndSet(true)) {
                System.exit(CommandLine.ExitCode.SOFTWARE);
            }
            main.interrupt();
        });
        try {
            serve(builder());
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            if (!stopping.get()) {
                throw new CommandFailure(Printable.reason(e));
            }
        }
    }

    private DevNetworkBuilder builder() {
        DevNetworkBuilder builder = DevNetwork.builder().port(port).output(this::print);
        if (directory == null) {
            builder.defaultDirectory(new DefaultDirectory(
                    Path.of(".grapevine").toAbsolutePath(), userState().resolve("grapevine/dev")));
        } else {
            builder.directory(directory);
        }
        options.applyTo(builder);
        if (containerHost != null) {
            builder.listenForContainers(containerHost);
        }
        if (reset) {
            builder.reset();
        }
        return noReload ? builder : builder.reloading();
    }

    /** Returns the user's directory for the state of programs, as the XDG specification defines it. */
    private static Path userState() {
        Path configured = Path.of(System.getenv().getOrDefault("XDG_STATE_HOME", ""));
        return configured.isAbsolute()
                ? configured
                : Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")), ".local", "state")
                        .toAbsolutePath();
    }

    private void serve(DevNetworkBuilder builder) throws IOException {
        try (LedgerPage page = LedgerPage.bind(builder.workbenchPort())) {
            DevNetwork network = builder.workbench(page.url()).start();
            try (network) {
                page.serve(network, this::print);
                print(summary(network, page));
                new CountDownLatch(1).await();
            } catch (InterruptedException signal) {
                print("The network has stopped, and its ledgers stay in " + network.directory() + ".");
            }
        }
    }

    private static String summary(DevNetwork network, LedgerPage page) {
        Layout layout = network.layout();
        List<String> lines = new ArrayList<>();
        lines.add(row("orderer", layout.orderer().endpoint()));
        layout.peers()
                .forEach(each -> lines.add(row(
                        "peer", each.endpoint() + " of " + each.organisation().mspId())));
        layout.organisations().stream()
                .filter(network::hasCa)
                .forEach(each -> lines.add(row(
                        "CA",
                        network.ca(each.name()).url() + " of " + each.mspId() + ", "
                                + registrars(layout, each.name()))));
        layout.channels()
                .forEach(each ->
                        lines.add(row("channel", each + " of " + Joiner.on(", ").join(layout.members(each)))));
        lines.add(row("keys", layout.keys()));
        lines.add(row("web page", page.url() + "/"));
        repetitionNotice(network.contracts().stream().map(RunningContract::spec).toList())
                .ifPresent(lines::add);
        for (RunningContract contract : network.contracts()) {
            ChannelId channel = CommandDefaults.usual(contract.channels()).orElseThrow();
            String name = contract.spec().name();
            lines.add(usage(
                    layout,
                    channel,
                    "call " + name,
                    "chaincode invoke -c " + channel + " -n " + name + " FUNCTION ARGUMENT..."));
        }
        if (network.contracts().isEmpty()) {
            lines.add(usage(
                    layout,
                    layout.channel(DevNetwork.CHANNEL),
                    "use the network",
                    "channel info -c " + DevNetwork.CHANNEL));
        }
        lines.add("The network is ready. Ctrl-C stops it.");
        return String.join("\n", lines);
    }

    private static Optional<String> repetitionNotice(List<ContractSpec> contracts) {
        List<String> checked = contracts.stream()
                .filter(contract -> !contract.sideEffects())
                .map(ContractSpec::name)
                .toList();
        return checked.isEmpty()
                ? Optional.empty()
                : Optional.of("To find bugs, the network repeats calls of " + String.join(", ", checked)
                        + " up to four times, including any actions outside the ledger.\n"
                        + "Switch that off with --side-effects, or with 'sideEffects: true' in a network file.");
    }

    private static String registrars(Layout layout, String organisation) {
        Map<String, String> secrets = new LinkedHashMap<>(layout.topology().registrarsOf(organisation));
        secrets.putIfAbsent("admin", "adminpw");
        return Joiner.on(", ").withKeyValueSeparator(':').join(secrets);
    }

    private static String row(String label, Object value) {
        return "%-9s %s".formatted(label, value);
    }

    private static String usage(Layout layout, ChannelId channel, String goal, String command) {
        return "To " + goal + ", run this in another terminal:\n  "
                + Shell.local()
                        .get(0)
                        .load(layout.variables(layout.members(channel).get(0))) + "\n  " + Installation.launcher() + " "
                + command;
    }

    private void print(String text) {
        spec.commandLine().getOut().println(text);
        spec.commandLine().getOut().flush();
    }
}
