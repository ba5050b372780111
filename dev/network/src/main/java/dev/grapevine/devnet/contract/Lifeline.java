package dev.grapevine.devnet.contract;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Ties a process to this JVM. Otherwise a Node.js contract outlives a killed JVM, and then keeps a core busy. */
final class Lifeline {
    private static final Path SHELL = Path.of("/bin/sh");

    /** The shell becomes the command, and leaves a watcher behind that waits for the end of the input. */
    private static final String SCRIPT = """
            end() { for child in $(pgrep -P "$1"); do end "$child"; done; kill -9 "$1"; }
            exec 3<&0
            ( { read -r line <&3; end $$; } >/dev/null 2>&1 & )
            exec "$@" </dev/null 3<&-
            """;

    private Lifeline() {}

    /** Returns a command whose processes are killed when its input is closed, as it is when this JVM ends in any way. */
    static List<String> around(List<String> command) {
        // On Windows the path is relative to the current drive.
        return SHELL.isAbsolute() && Files.isExecutable(SHELL)
                ? Stream.concat(Stream.of(SHELL.toString(), "-c", SCRIPT, "sh"), command.stream())
                        .toList()
                : command;
    }
}
