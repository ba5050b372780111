package dev.grapevine.devnet.build;

import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Installs the dependencies of a JavaScript or TypeScript contract, and runs its script {@code build} if it has one. */
final class NodeToolchain implements Toolchain {
    private static final String MANIFEST = "package.json";
    private static final String RECORD = "node_modules/.package-lock.json";
    private static final String SHIM = "node_modules/fabric-shim/cli.js";

    /** The options of the shim's server only say where and how it listens, so its contract can dial instead. */
    private static final Pattern USUAL_START =
            Pattern.compile("|(set -x && )?fabric-chaincode-node (start|server( +--chaincode-[\\w-]+[= ][^ ;&|]+)*) *");

    private static final Pattern SOURCE = Pattern.compile("(?!package-lock|npm-shrinkwrap).*\\.([cm]?[jt]s|json)");

    private static final Pattern OUTPUT = Pattern.compile("(?!package\\.json|tsconfig).*\\.([cm]?js|d\\.[cm]?ts|json)");

    /** A {@code tsconfig.json} may have comments, so it is not parsed as JSON. */
    private static final Pattern OUT_DIR =
            Pattern.compile("(?m)^(?!\\s*//).*\"outDir\"\\s*:\\s*\"(?:\\./)?([^\"]*?)/?\"");

    /** A peer runs these scripts when it installs the dependencies and starts the contract. */
    private static final List<String> PEER_SCRIPTS =
            List.of("preinstall", "install", "postinstall", "prepare", "prestart", "start");

    /** These commands do not have the names of their packages. */
    private static final Map<String, String> PACKAGES =
            Map.of("fabric-chaincode-node", "fabric-shim", "tsc", "typescript");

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
        GoJson scripts = parse(manifest).field("scripts");
        String npm = Executables.LOCAL.installed("npm");
        if (needsInstall(manifest, installationRoot(workspace.sources()))) {
            workspace.run(npm, "install", "--no-audit", "--no-fund");
        }
        if (!scripts.field("build").string().isEmpty()) {
            workspace.run(npm, "run", "build");
        }
        Path own = workspace.sources().resolve(SHIM);
        Path shim =
                Files.exists(own) ? own : installationRoot(workspace.sources()).resolve(SHIM);
        if (!USUAL_START.matcher(scripts.field("start").string()).matches() || !Files.exists(shim)) {
            return List.of(npm, "start", "--silent", "--");
        }
        // Fabric runs "npm start". Without npm in between, a reload is much quicker.
        Path preload = Files.write(workspace.output().resolve("preload.cjs"), Probes.resource("preload.cjs"));
        return List.of("node", "--require", preload.toString(), shim.toString(), "start");
    }

    private static GoJson parse(Path manifest) throws IOException {
        return GoJson.parse(manifest.toString(), ByteString.copyFrom(Files.readAllBytes(manifest)));
    }

    /** The running contract reports the modules that it loads and a peer lacks, in {@code preload.cjs}. */
    @Override
    public List<String> peerObjections(Path sources) throws IOException {
        GoJson manifest = parse(sources.resolve(MANIFEST));
        GoJson scripts = manifest.field("scripts");
        List<String> objections = new ArrayList<>();
        if (scripts.field("start").string().isEmpty()) {
            objections.add("a peer runs 'npm start', but package.json has no start script;"
                    + " run 'npm pkg set scripts.start=\"fabric-chaincode-node start\"'");
        }
        Set<String> omitted = Sets.difference(
                manifest.field("devDependencies").members().keySet(),
                manifest.field("dependencies").members().keySet());
        for (String script : PEER_SCRIPTS) {
            Stream.of(scripts.field(script).string().split("[\\s;&|]+", -1))
                    .map(word -> PACKAGES.getOrDefault(word, word))
                    .filter(omitted::contains)
                    .forEach(name -> objections.add("a peer omits devDependencies, but its script '" + script
                            + "' needs " + name + "; move that to dependencies"));
        }
        return objections;
    }

    /** Returns the root of the npm workspace whose installation lists the contract, or else the contract's own directory. */
    private static Path installationRoot(Path sources) throws IOException {
        Path contract = sources.toAbsolutePath().normalize();
        for (Path root = contract.getParent(); root != null; root = root.getParent()) {
            Path record = root.resolve(RECORD);
            String member = '"' + root.relativize(contract).toString().replace('\\', '/') + "\": {";
            if (Files.isReadable(record) && Files.readString(record).contains(member)) {
                return root;
            }
        }
        return sources;
    }

    /** Dependencies that another package manager has installed lack npm's record, and are left alone. */
    private static boolean needsInstall(Path manifest, Path root) throws IOException {
        Path record = root.resolve(RECORD);
        return Files.exists(record)
                ? Files.getLastModifiedTime(manifest).compareTo(Files.getLastModifiedTime(record)) > 0
                : !Files.exists(record.resolveSibling(".bin"));
    }

    @Override
    public boolean runsInPlace() {
        return true;
    }

    @Override
    public boolean isSource(String file) {
        return SOURCE.matcher(file).matches();
    }

    @Override
    public boolean mayWrite(String file) {
        return OUTPUT.matcher(file).matches();
    }

    @Override
    public boolean isGenerated(String directory) {
        return generated.contains(directory);
    }
}
