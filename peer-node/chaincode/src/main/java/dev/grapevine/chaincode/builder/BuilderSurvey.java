package dev.grapevine.chaincode.builder;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.definition.PackageId;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Examines external builders and their kept builds without running or changing anything. */
public final class BuilderSurvey {
    private static final int MAX_SCRIPT_BYTES = 1 << 20;

    /** The interpreter of a script, and the program that {@code env} is to find. */
    private static final Pattern INTERPRETER =
            Pattern.compile("#!\\s*(\\S+)(?:[ \\t]+(?:-\\S+[ \\t]+)*([^-\\s]\\S*))?");

    /** A word in the place of a shell command. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?m)(?:^|[;|&(`!]|\\b(?:exec|if|then|else|do)[ \\t])[ \\t]*(?:\\w+=\\S*[ \\t]+)*([a-z][a-z0-9]*)(?=[ \\t]|$)");

    /** Only these commands are looked for, because any other word may be a function or part of a text. */
    private static final Set<String> TOOLS = Set.of(
            "jq",
            "yq",
            "curl",
            "wget",
            "git",
            "unzip",
            "openssl",
            "kubectl",
            "docker",
            "podman",
            "go",
            "node",
            "npm",
            "yarn",
            "java",
            "mvn",
            "gradle",
            "python",
            "python3",
            "make",
            "gcc",
            "rsync",
            "envsubst");

    /**
     * A finished build of a package.
     *
     * @param isService whether the builder has released an address, which needs no builder any more
     * @param databaseFiles the released index definitions
     */
    public record Kept(String builder, boolean isService, SortedMap<String, ByteString> databaseFiles) {}

    private BuilderSurvey() {}

    /** Finds the build of a package in the directory of kept builds. */
    public static Optional<Kept> kept(Path builds, PackageId id) throws IOException {
        KeptBuild build = KeptBuild.of(builds, id);
        return build.isFinished()
                ? Optional.of(new Kept(build.builderName(), build.isService(), build.databaseFiles()))
                : Optional.empty();
    }

    /**
     * Finds the interpreters and well-known tools that a builder's scripts call and that are not installed. Compiled programs show no needs.
     *
     * @param searchPath the {@code PATH} that the builder would get
     */
    public static SortedSet<String> missingTools(ExternalBuilder builder, String searchPath) throws IOException {
        SortedSet<String> needed = new TreeSet<>();
        for (String program : List.of("detect", "build", "release", "run")) {
            if (builder.has(program)) {
                try (InputStream file = Files.newInputStream(builder.program(program))) {
                    addNeeds(new String(file.readNBytes(MAX_SCRIPT_BYTES), StandardCharsets.UTF_8), needed);
                }
            }
        }
        needed.removeIf(tool -> Stream.of(searchPath.split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory).resolve(tool))));
        return needed;
    }

    private static void addNeeds(String script, Set<String> needed) {
        Matcher first = INTERPRETER.matcher(script);
        if (!first.lookingAt()) {
            return;
        }
        String interpreter =
                first.group(1).endsWith("/env") && first.group(2) != null ? first.group(2) : first.group(1);
        needed.add(interpreter);
        if (interpreter.endsWith("sh")) {
            COMMAND.matcher(script.replaceAll("(?m)(^|[ \\t])#.*", ""))
                    .results()
                    .map(command -> command.group(1))
                    .filter(TOOLS::contains)
                    .forEach(needed::add);
        }
    }
}
