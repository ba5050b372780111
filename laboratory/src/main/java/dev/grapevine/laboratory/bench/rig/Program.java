package dev.grapevine.laboratory.bench.rig;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Installation;
import dev.grapevine.cli.demo.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The program of a peer, and how blocks reach it.
 *
 * @param binary Fabric's peer or a {@code grapevine} command, as the mode says; null for this installation of Grapevine
 */
public record Program(Mode mode, @Nullable String binary) {
    /** Returns the command of a peer that the driver starts. */
    public List<String> command(Path directory) {
        return Linux.mortal(command(directory, Supervisor.peerOptions(directory)));
    }

    /** Returns the command of a peer that only variables configure. The JVM options apply only to this installation. */
    public List<String> command(Path directory, List<String> javaOptions) {
        if (binary != null && mode.isGo()) {
            return List.of(binary, "node", "start");
        }
        try {
            Path config = Files.writeString(directory.resolve("core.yaml"), "peer: {}\n");
            List<String> arguments = List.of("node", "start", "--config", config.toString());
            return binary == null
                    ? NodeProcess.java(Installation.MAIN_CLASS, javaOptions, arguments)
                    : Linux.prefixed(List.of(binary), arguments);
        } catch (IOException e) {
            throw new CommandFailure("cannot configure the peer in", directory, e);
        }
    }
}
