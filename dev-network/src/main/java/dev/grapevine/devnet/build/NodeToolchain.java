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
    private static final String RECORD = "node_modules/.package-lock.json";
    private static final String SHIM = "node_modules/fabric-shim/cli.js";

    /** The options of the shim's server only say where and how it listens, so its contract can dial instead. */
    private static final Pattern USUAL_START = Pattern.compile(
            "|(set -x && )?fabric-chaincode-node (start|server( +--chaincode-[\\w-]+[= ][^ ;&|]+)*) *");

    private static final Pattern SOURCE = Pattern.compile("(?!package-lock|npm-shrinkwrap).*\\.([cm]?[jt]s|json)");

    private static final Pattern OUTPUT = Pattern.compile("(?!package\\.json|tsconfig).*\\.([cm]?js|d\\.[cm]?ts|json)");

    /** A {@code tsconfig.json} may have comments, so it is not parsed as JSON. */
    private static final Pattern OUT_DIR =
            Pattern.compile("(?m)^(?!\\s*//).*\"outDir\"\\s*:\\s*\"(?:\\./)?([^\"]*?)/?\"");

    /** The shim logs a function's error without its stack. This adds the stack of a programming error to that log line, and to nothing else. */
    private static final String STACKS = """
            for (const type of [TypeError, ReferenceError, RangeError, SyntaxError]) {
              Object.defineProperty(type.prototype, 'toString', {writable: true, configurable: true, value() {
                const caller = String(new Error().stack).split('\\n')[2] || '';
                return caller.includes('chaincodefromcontract.js') && this.stack || Error.prototype.toString.call(this);
              }});
            }
            """;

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
        Path preload = Files.writeString(workspace.output().resolve("stacks.cjs"), STACKS);
        return List.of("node", "--require", preload.toString(), shim.toString(), "start");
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
