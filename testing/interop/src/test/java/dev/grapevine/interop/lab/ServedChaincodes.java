package dev.grapevine.interop.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Has Go peers run chaincodes that are served elsewhere: an external builder, which passes on where that is. */
final class ServedChaincodes {
    private static final Map<String, String> BUILDER = Map.of(
            "detect", "exit 0",
            "build",
                    "cp -R \"$1/.\" \"$3\" && { [ ! -f \"$1/src/connection.json\" ] || cp \"$1/src/connection.json\" \"$3\"; }",
            "release", """
                    mkdir -p "$2/chaincode/server" && cp "$1/connection.json" "$2/chaincode/server" || exit 1
                    [ ! -d "$1/META-INF" ] || cp -R "$1/META-INF/." "$2"\
                    """);

    private ServedChaincodes() {}

    /** Puts the builder where the lab's script tells peers to look for one, and returns its directory. */
    static Path configure(Path network) {
        Path builder = network.resolve("config/nobuilder");
        BUILDER.forEach((name, command) -> write(builder.resolve("bin/" + name), "#!/bin/sh\n" + command + "\n"));
        return builder;
    }

    private static void write(Path program, String text) {
        try {
            Files.createDirectories(program.getParent());
            Files.writeString(program, text);
            if (!program.toFile().setExecutable(true)) {
                throw new IOException("not permitted");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make " + program, e);
        }
    }
}
