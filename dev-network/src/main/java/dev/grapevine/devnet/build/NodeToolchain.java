package dev.grapevine.devnet.build;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.json.GoJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Installs the dependencies of a JavaScript or TypeScript contract, and runs its script {@code build} if it has one. */
final class NodeToolchain implements Toolchain {
    private static final String MANIFEST = "package.json";
    private static final String SHIM = "node_modules/.bin/fabric-chaincode-node";
    private static final Pattern USUAL_START = Pattern.compile("|(set -x && )?fabric-chaincode-node start");
    private static final Pattern SOURCE = Pattern.compile("(?!package-lock|npm-shrinkwrap).*\\.([cm]?[jt]s|json)");

    /** A {@code tsconfig.json} may have comments, so it is not parsed as JSON. */
    private static final Pattern OUT_DIR =
            Pattern.compile("(?m)^(?!\\s*//).*\"outDir\"\\s*:\\s*\"(?:\\./)?([^\"]*?)/?\"");

    private final Set<String> generated = new HashSet<>(Set.of("dist", "coverage"));

    NodeToolchain(Path sources) throws IOException {
        Path typescript = sources.resolve("tsconfig.json");
        if (Files.exists(typescript)) {
            OUT_DIR.matcher(Files.readString(typescript, StandardCharsets.ISO_8859_1))
                    .results()
                    .forEach(found -> generated.add(found.group(1)));
        }
    }

    static boolean recognises(Path sources) {
        return Files.exists(sources.resolve(MANIFEST));
    }

    @Override
    public List<String> build(Workspace workspace, boolean changed) throws IOException {
        Path manifest = workspace.sources().resolve(MANIFEST);
        GoJson scripts = GoJson.parse(manifest.toString(), ByteString.copyFrom(Files.readAllBytes(manifest)))
                .field("scripts");
        String npm = Executables.LOCAL.installed("npm");
        if (needsInstall(manifest)) {
            workspace.run(npm, "install", "--no-audit", "--no-fund");
        }
        if (!scripts.field("build").string().isEmpty()) {
            workspace.run(npm, "run", "build");
        }
        Path shim = workspace.sources().resolve(Executables.LOCAL.windows() ? SHIM + ".cmd" : SHIM);
        // Fabric runs "npm start". Without npm in between, a reload is much quicker.
        return USUAL_START.matcher(scripts.field("start").string()).matches() && Files.exists(shim)
                ? List.of(shim.toString(), "start")
                : List.of(npm, "start", "--silent", "--");
    }

    /** Dependencies that another package manager has installed lack npm's record, and are left alone. */
    private static boolean needsInstall(Path manifest) throws IOException {
        Path modules = manifest.resolveSibling("node_modules");
        Path record = modules.resolve(".package-lock.json");
        return Files.exists(record)
                ? Files.getLastModifiedTime(manifest).compareTo(Files.getLastModifiedTime(record)) > 0
                : !Files.exists(modules.resolve(".bin"));
    }

    @Override
    public boolean isSource(String file) {
        return SOURCE.matcher(file).matches();
    }

    @Override
    public boolean isGenerated(String directory) {
        return generated.contains(directory);
    }
}
