package dev.grapevine.devnet.layout;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Finds the root of a network whose directory the user has not chosen. Fabric's {@code package} command takes all files below a contract's
 * directory, so a new network keeps its keys and ledgers outside it.
 *
 * <p>If the user names no contract, the current directory counts as a contract when its build file depends on a
 * chaincode shim. If {@code --dir}, or a {@code .grapevine} that already has a network, is inside the contract, the
 * network uses it and prints a warning.
 *
 * @param local the usual root, which has the shell variables in any case
 * @param store holds the roots that cannot be local
 */
public record DefaultDirectory(Path local, Path store) {
    private static final Pattern NAME = Pattern.compile("[0-9a-f-]{36}");

    private static final List<String> BUILD_FILES =
            List.of("go.mod", "package.json", "pom.xml", "build.gradle", "build.gradle.kts");
    private static final Pattern SHIM = Pattern.compile("fabric-(shim|contract-api|chaincode-(go|shim))");

    /** This file of the local directory names the root, so deleting that directory always gives a new network. */
    private static final String LOCATION = "location";

    /** This file of a root names its local directory, so that a copy of the project gets its own network. */
    private static final String OWNER = "owner";

    /** Returns the root, and creates it unless it is the local directory. */
    public Path root(List<Path> contracts) throws IOException {
        Optional<String> recorded = read(local.resolve(LOCATION));
        if (recorded.isEmpty()
                && (Files.exists(local.resolve(Layout.ORGANISATIONS))
                        || enclosing(local, contracts).isEmpty())) {
            return local;
        }
        if (recorded.isPresent() && !NAME.matcher(recorded.get()).matches()) {
            throw new IOException(
                    local.resolve(LOCATION) + " does not name a network; delete it to get a new network, or use --dir");
        }
        String name = recorded.isPresent() && !belongsToAnother(recorded.get())
                ? recorded.get()
                : UUID.randomUUID().toString();
        Path root = store.resolve(name);
        try {
            GitIgnore.createCovered(root);
        } catch (IOException e) {
            throw new IOException(
                    "cannot create " + root + ": " + Printable.reason(e)
                            + "; choose a directory outside the contract with --dir",
                    e);
        }
        GitIgnore.createCovered(local);
        write(root.resolve(OWNER), local.toRealPath().toString());
        write(local.resolve(LOCATION), name);
        return root;
    }

    /** A project that has been moved keeps its network, because nothing at its former path names it. */
    private boolean belongsToAnother(String name) throws IOException {
        Path own = local.toRealPath();
        Path owner = read(store.resolve(name).resolve(OWNER)).map(Path::of).orElse(own);
        return read(owner.resolve(LOCATION)).equals(Optional.of(name)) && !Files.isSameFile(owner, own);
    }

    /** A path that cannot be entered names nothing. It may be the former one of a project, which now belongs to another user. */
    private static Optional<String> read(Path file) throws IOException {
        return Files.exists(file)
                ? Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip())
                : Optional.empty();
    }

    private static void write(Path file, String line) throws IOException {
        new DurableFile(file).replace((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a contract's directory that contains a path. If no contract is named, the path's parent may still be one. */
    public static Optional<Path> enclosing(Path path, List<Path> contracts) throws IOException {
        Path real = PrivateFiles.realPath(path);
        if (contracts.isEmpty()) {
            Path parent = real.getParent();
            return parent != null && dependsOnShim(parent) ? Optional.of(parent) : Optional.empty();
        }
        for (Path contract : contracts) {
            if (real.startsWith(PrivateFiles.realPath(contract))) {
                return Optional.of(contract);
            }
        }
        return Optional.empty();
    }

    /** A parent POM only names the shim for its modules. */
    private static boolean dependsOnShim(Path directory) throws IOException {
        for (String name : BUILD_FILES) {
            Path file = directory.resolve(name);
            if (Files.isRegularFile(file) && Files.isReadable(file)) {
                String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                if (SHIM.matcher(text).find() && !text.contains("<packaging>pom<")) {
                    return true;
                }
            }
        }
        return false;
    }
}
