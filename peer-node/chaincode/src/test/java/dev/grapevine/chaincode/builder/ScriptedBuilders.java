package dev.grapevine.chaincode.builder;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.TestShim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/** External builders made of shell scripts. Every program notes its call, and can write further notes into the directory {@code $NOTES}. */
public record ScriptedBuilders(Path directory) {
    /** Hands {@code chaincode.json} to the test, which plays the chaincode, as the note {@code launch-N}, and notes its own process id. */
    public static final String HAND_OVER = """
            n=$(grep -c ' run$' "$NOTES/calls")
            echo $$ >>"$NOTES/pids"
            cp "$2/chaincode.json" "$NOTES/new" && mv "$NOTES/new" "$NOTES/launch-$n"
            """;

    public static final String RUN = HAND_OVER + "exec sleep 600";

    /** Starts a process that is no descendant of the program and does not share its stderr, and notes its process id. */
    public static final String ORPHAN = "(sleep 600 2>/dev/null & echo $! >>\"$NOTES/pids\")\n";

    /** Writes a builder from the name and the script of each of its programs. */
    public ExternalBuilder add(String name, String... programs) throws IOException {
        Path bin = Files.createDirectories(directory.resolve(name).resolve("bin"));
        for (int i = 0; i < programs.length; i += 2) {
            String head =
                    "#!/bin/sh\nNOTES='%s'\necho '%s %s' >>\"$NOTES/calls\"\n".formatted(directory, name, programs[i]);
            Files.setPosixFilePermissions(
                    Files.writeString(bin.resolve(programs[i]), head + programs[i + 1] + "\n"),
                    PosixFilePermissions.fromString("rwx------"));
        }
        return new ExternalBuilder(name, directory.resolve(name), List.of());
    }

    /** A builder that accepts every package, builds nothing and has no {@code release}. */
    public ExternalBuilder running(String script) throws IOException {
        return add("plain", "detect", "", "build", "", "run", script);
    }

    public List<String> calls() throws IOException {
        return Files.exists(directory.resolve("calls")) ? note("calls").lines().toList() : List.of();
    }

    /** Waits until a note exists. */
    public String note(String name) throws IOException {
        eventually(() -> assertThat(directory.resolve(name)).isNotEmptyFile());
        return Files.readString(directory.resolve(name));
    }

    /** Plays the chaincode of a launch, counted from 1. */
    public TestShim register(int launch) throws IOException {
        return TestShim.of(ByteString.copyFromUtf8(note("launch-" + launch)));
    }

    /** The processes in the note {@code pids} that still run. */
    public List<ProcessHandle> alive() throws IOException {
        return note("pids")
                .lines()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                // A process that has exited and that nobody has reaped yet has no command.
                .filter(process -> process.info().command().isPresent())
                .toList();
    }

    static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.exists(directory) ? Files.list(directory) : Stream.empty()) {
            return entries.toList();
        }
    }
}
