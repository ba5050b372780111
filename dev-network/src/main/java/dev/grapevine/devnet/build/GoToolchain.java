package dev.grapevine.devnet.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        workspace.run("go", "build", "-o", binary.toString());
        if (!Files.isExecutable(binary)) {
            throw new IOException(
                    workspace.sources() + " is not a main package; give the directory with the contract's func main");
        }
        return List.of(binary.toString());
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
