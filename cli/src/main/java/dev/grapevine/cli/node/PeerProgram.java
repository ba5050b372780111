package dev.grapevine.cli.node;

import static dev.grapevine.proto.metrics.ProcessMetrics.FABRIC_VERSION;

import dev.grapevine.cli.console.BuildVersion;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.node.operations.BuildName;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** Fabric's {@code peer} program, which {@code bin/peer} starts. As in Fabric, every failure prints {@code Error: TEXT} and has the status 1. */
@Command(
        name = "peer",
        description = "Run and maintain a Grapevine peer with the commands of Fabric's peer program.",
        footer = "%nThe commands channel, chaincode, lifecycle and snapshot are passed to the Go program that"
                + " GRAPEVINE_GO_PEER names.",
        subcommands = PeerNodeCommands.class)
public final class PeerProgram implements Runnable {
    /** The release of Fabric whose behaviour Grapevine follows. */
    static final String FABRIC_VERSION = "v" + FabricRules.NEWEST.last();

    private static final int FAILED = 1;

    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;

    @Option(names = "--logging-level", hidden = true, scope = ScopeType.INHERIT)
    @SuppressWarnings(
            "UnusedVariable") // Fabric accepts and ignores this option of v1, which old deployments still pass
    private @Nullable String legacyLevel;

    /** Runs one command and returns its exit status. */
    public static int execute(List<String> words, PrintWriter out, PrintWriter err) {
        // Reading the options of all commands would take a twentieth of a start.
        if (words.equals(List.of("node", "start"))) {
            try {
                new PeerNodeCommands().start(false);
                return 0;
            } catch (RuntimeException | Error failure) {
                return fail(err, failure);
            }
        }
        Optional<String> advice = ClientCommands.advice(words);
        if (advice.isPresent()) {
            return fail(err, advice.get());
        }
        return new CommandLine(new PeerProgram())
                .setOut(out)
                .setErr(err)
                .setExpandAtFiles(false)
                .setOverwrittenOptionsAllowed(true)
                .setParameterExceptionHandler((wrong, arguments) -> {
                    fail(err, text(wrong));
                    wrong.getCommandLine().usage(err);
                    return FAILED;
                })
                .setExecutionExceptionHandler((failure, command, parsed) -> fail(err, failure))
                .execute(words.toArray(String[]::new));
    }

    private static int fail(PrintWriter err, Throwable failure) {
        if (failure instanceof CommandFailure) {
            return fail(err, String.valueOf(failure.getMessage()));
        }
        failure.printStackTrace(err);
        return fail(err, "unexpected failure, please report it: " + failure);
    }

    private static int fail(PrintWriter err, String text) {
        err.println("Error: " + text);
        err.flush();
        return FAILED;
    }

    private static String text(ParameterException wrong) {
        if (!(wrong instanceof UnmatchedArgumentException unmatched)
                || unmatched.getUnmatched().isEmpty()) {
            return String.valueOf(wrong.getMessage());
        }
        String word = unmatched.getUnmatched().get(0);
        CommandSpec command = wrong.getCommandLine().getCommandSpec();
        if (word.startsWith("-")) {
            return "unknown flag: " + word;
        }
        return command.subcommands().isEmpty()
                ? "trailing args detected"
                : "unknown command \"" + word + "\" for \"" + command.qualifiedName() + "\"";
    }

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }

    /** Scripts take what follows {@code " Version: "} at the start of a line, and compare it with the version of their other Fabric programs. */
    @Command(name = "version", description = "Print the Fabric version that this peer follows, and Grapevine's own.")
    void version() {
        PrintWriter out = spec.commandLine().getOut();
        String architecture = System.getProperty("os.arch");
        out.printf(
                """
                peer:
                 Version: %s
                 Grapevine: %s
                 Commit SHA: %s
                 Java version: %s
                 OS/Arch: %s/%s
                 Chaincode:
                  Base Docker Label: org.hyperledger.fabric
                  Docker Namespace: hyperledger

                """,
                FABRIC_VERSION,
                BuildVersion.current(),
                BuildName.current().commit(),
                Runtime.version(),
                System.getProperty("os.name").toLowerCase(Locale.ROOT),
                architecture.equals("aarch64") ? "arm64" : architecture);
        out.flush();
    }
}
