package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.inspect.InspectCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/** Files that the command line shows: it says what is wrong with one, or shows what is in it. */
final class Inspections {
    private Inspections() {}

    static Target target() throws IOException {
        Path file = Files.createTempFile("inspected", "");
        file.toFile().deleteOnExit();
        CommandLine command = new CommandLine(new InspectCommand())
                .setOut(new PrintWriter(Writer.nullWriter()))
                .setErr(new PrintWriter(Writer.nullWriter()))
                .setExecutionExceptionHandler((failure, line, parsed) -> {
                    if (failure instanceof CommandFailure) {
                        return 1;
                    }
                    throw failure;
                });
        List<ByteString> seeds = new ArrayList<>(List.of(
                MadeNetwork.GENESIS.toByteString(),
                MadeNetwork.block(MadeNetwork.transaction()).toByteString(),
                MadeNetwork.transaction(),
                MadeNetwork.peer().serialized()));
        seeds.addAll(GossipSeeds.all());
        return new Target(seeds, input -> {
            Files.write(file, input.toByteArray());
            for (String what : List.of("block", "envelope", "message", "identity", "config")) {
                command.execute(what, file.toString());
            }
        });
    }
}
