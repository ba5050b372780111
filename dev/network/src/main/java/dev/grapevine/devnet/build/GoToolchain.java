package dev.grapevine.devnet.build;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds with {@code go build}, which skips unchanged work by itself. */
final class GoToolchain implements Toolchain {
    private static final Pattern SOURCE = Pattern.compile(".*(?<!_test)\\.(go|mod|sum|work|json)");
    private static final Pattern LOCAL_REPLACEMENT =
            Pattern.compile("(?m)^(?:(?!//).)*=>\\s*\"?((?:/|\\.\\.)[^\\s\"]*)");

    static boolean recognises(Path sources) {
        return Files.exists(sources.resolve("go.mod")) || Files.exists(sources.resolve("main.go"));
    }

    @Override
    public List<String> build(Workspace workspace, boolean changed) throws IOException {
        return compile(workspace, List.of());
    }

    static List<String> compile(Workspace workspace, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of("go", "build"));
        command.addAll(options);
        Map<String, String> variables = Map.of();
        Path binary = workspace.output().resolve(Executables.LOCAL.binary("chaincode"));
        Optional<Path> vendored =
                enclosing(workspace.sources(), "go.mod").filter(root -> Files.isDirectory(root.resolve("vendor")));
        if (vendored.isPresent()) {
            // Fabric always uses vendor. Go alone ignores it below "go 1.14", and inside an enclosing workspace.
            variables = Files.exists(vendored.get().resolve("go.work")) ? Map.of() : Map.of("GOWORK", "off");
            command.add("-mod=vendor");
        }
        command.addAll(List.of("-o", binary.toString()));
        workspace.run(variables, command.toArray(String[]::new));
        if (!Files.isExecutable(binary)) {
            throw new IOException(
                    workspace.sources() + " is not a main package; give the directory with the contract's func main");
        }
        return List.of(binary.toString());
    }

    /** Fabric packages the module's directory, and nothing around it. */
    @Override
    public List<String> peerObjections(Path sources) throws IOException {
        Path root = enclosing(sources, "go.mod").orElse(null);
        if (root == null || Files.isDirectory(root.resolve("vendor"))) {
            return List.of();
        }
        String module = Files.readString(root.resolve("go.mod"), StandardCharsets.ISO_8859_1);
        Stream<String> replacements = LOCAL_REPLACEMENT
                .matcher(module)
                .results()
                .map(found -> "go.mod needs " + found.group(1) + ", which is not in the package; run 'go mod vendor'");
        Stream<String> workspace = enclosing(root, "go.work").filter(above -> !above.equals(root)).stream()
                .map(above -> above.resolve("go.work")
                        + " is not in the package; check that the module builds with GOWORK=off");
        return Stream.concat(replacements, workspace).toList();
    }

    /** Returns the nearest directory that has a file, from the sources upwards. */
    private static Optional<Path> enclosing(Path sources, String file) {
        for (Path root = sources.toAbsolutePath().normalize(); root != null; root = root.getParent()) {
            if (Files.exists(root.resolve(file))) {
                return Optional.of(root);
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean isSource(String file) {
        return SOURCE.matcher(file).matches();
    }

    @Override
    public boolean isGenerated(String directory) {
        return directory.equals("vendor");
    }
}
