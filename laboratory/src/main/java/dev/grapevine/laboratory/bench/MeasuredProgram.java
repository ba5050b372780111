package dev.grapevine.laboratory.bench;

import dev.grapevine.cli.console.Installation;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.cli.demo.WorkFolder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of benchmarks that run a peer in a process of its own. */
public final class MeasuredProgram {
    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "Store the chain and its keys in this directory. An existing chain is reused as it is, so that"
                            + " another peer can be measured with it.")
    private @Nullable Path directory;

    @Option(
            names = {"--peer-binary", "--peer"},
            paramLabel = "PROGRAM",
            description = "Measure this binary, such as a Go peer, instead of Grapevine. It is started with the"
                    + " arguments 'node start' and Fabric's variables, and finds its core.yaml in"
                    + " FABRIC_CFG_PATH.")
    private @Nullable String program;

    /** @param endorsed whether the peer endorses the transactions itself */
    WorkFolder folder(boolean endorsed) {
        if (endorsed && directory != null) {
            throw new WrongUsage("a chain that the peer endorses cannot be reused for another peer; omit --dir");
        }
        return WorkFolder.of(directory);
    }

    boolean keepsChain() {
        return directory != null;
    }

    /** The command line of the peer. A Grapevine peer runs with the options that this process has. */
    List<String> command(Path data) throws IOException {
        return command(program, data, ManagementFactory.getRuntimeMXBean().getInputArguments());
    }

    /** Returns the command line of a binary, or without one that of a Grapevine peer with these JVM options. */
    public static List<String> command(@Nullable String program, Path data, List<String> javaOptions)
            throws IOException {
        if (program != null) {
            return List.of(program, "node", "start");
        }
        return NodeProcess.java(Installation.MAIN_CLASS, javaOptions, grapevineArguments(data));
    }

    /** Returns the arguments with which the {@code grapevine} command starts a peer that only variables configure. */
    public static List<String> grapevineArguments(Path data) throws IOException {
        Path config = Files.writeString(data.resolve("core.yaml"), "peer: {}\n");
        return List.of("node", "start", "--config", config.toString());
    }
}
