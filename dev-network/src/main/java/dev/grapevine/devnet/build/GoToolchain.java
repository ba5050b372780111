package dev.grapevine.devnet.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Builds with {@code go build}, which skips unchanged work by itself. */
final class GoToolchain implements Toolchain {
    private static final Pattern SOURCE = Pattern.compile(".*(?<!_test)\\.(go|mod|sum|work|json)");

    static boolean recognises(Path sources) {
        return Files.exists(sources.resolve("go.mod")) || Files.exists(sources.resolve("main.go"));
    }

    @Override
    public List<String> build(Workspace workspace, boolean changed) throws IOException {
        Path binary = workspace.output().resolve(Executables.LOCAL.binary("chaincode"));
        Optional<Path> vendored = module(workspace.sources()).filter(root -> Files.isDirectory(root.resolve("vendor")));
        if (vendored.isPresent()) {
            // Fabric always uses vendor. Go alone ignores it below "go 1.14", and inside an enclosing workspace.
            Map<String, String> variables =
                    Files.exists(vendored.get().resolve("go.work")) ? Map.of() : Map.of("GOWORK", "off");
            workspace.run(variables, "go", "build", "-mod=vendor", "-o", binary.toString());
        } else {
            workspace.run("go", "build", "-o", binary.toString());
        }
        if (!Files.isExecutable(binary)) {
            throw new IOException(
                    workspace.sources() + " is not a main package; give the directory with the contract's func main");
        }
        return List.of(binary.toString());
    }

    private static Optional<Path> module(Path sources) {
        for (Path root = sources.toAbsolutePath().normalize(); root != null; root = root.getParent()) {
            if (Files.exists(root.resolve("go.mod"))) {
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
