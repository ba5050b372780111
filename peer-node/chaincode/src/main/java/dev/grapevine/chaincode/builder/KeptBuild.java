package dev.grapevine.chaincode.builder;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.launch.Directories;
import dev.grapevine.chaincode.launch.JsonText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The directory in which the build of one package is kept. It has a Go peer's layout, so either peer can use the other's builds. */
record KeptBuild(Path directory) {
    static final String OUTPUT = "bld";
    static final String RELEASE = "release";

    private static final String INFO = "build-info.json";
    private static final String BUILDER_NAME = "builder_name";

    /** For all released files that the peer reads into memory at once. */
    private static final long MAX_READ_BYTES = 16 << 20;

    static KeptBuild of(Path builds, PackageId id) {
        return new KeptBuild(builds.resolve(id.text().replaceAll("[<>:\"/\\\\|?*&]", "-")));
    }

    /** A Go peer writes its builds in place, and may have been interrupted. */
    boolean isFinished() {
        return Files.isRegularFile(directory.resolve(INFO)) && Files.isDirectory(output());
    }

    Path output() {
        return directory.resolve(OUTPUT);
    }

    String builderName() throws IOException {
        Path info = directory.resolve(INFO);
        return GoJson.parse(info.toString(), read(info, MAX_READ_BYTES))
                .field(BUILDER_NAME)
                .string();
    }

    private Path connectionFile() {
        return directory.resolve(RELEASE).resolve("chaincode/server/connection.json");
    }

    /** Whether the builder has released the address of a service, in place of something to run. */
    boolean isService() {
        return Files.exists(connectionFile());
    }

    ByteString connection() throws IOException {
        return read(connectionFile(), MAX_READ_BYTES);
    }

    SortedMap<String, ByteString> databaseFiles() throws IOException {
        Path release = directory.resolve(RELEASE);
        Path database = release.resolve("statedb");
        SortedMap<String, ByteString> files = new TreeMap<>();
        long room = MAX_READ_BYTES;
        for (Path file : Files.isDirectory(database) ? tree(database) : List.<Path>of()) {
            if (Files.isRegularFile(file)) {
                ByteString content = read(file, room);
                room -= content.size();
                files.put(release.relativize(file).toString(), content);
            }
        }
        return files;
    }

    private static ByteString read(Path file, long room) throws IOException {
        if (Files.size(file) > room) {
            throw new IOException("at " + file + " the released files exceed " + (MAX_READ_BYTES >> 20) + " MiB");
        }
        return ByteString.copyFrom(Files.readAllBytes(file));
    }

    /**
     * Moves a build here. After a crash at any moment, it is here completely or not at all.
     *
     * @param work has the directories {@link #OUTPUT} and {@link #RELEASE}, and is on the same file system
     */
    void keep(Path work, String builderName) throws IOException {
        Path staged = Files.createTempDirectory(work, "kept");
        for (String part : List.of(OUTPUT, RELEASE)) {
            requireSelfContained(work.resolve(part));
            Files.move(work.resolve(part), staged.resolve(part));
        }
        Path info = staged.resolve(INFO);
        Files.write(Files.createFile(info, PrivateFiles.ofFile(info)), JsonText.of(Map.of(BUILDER_NAME, builderName)));
        Path builds = directory.resolveSibling("");
        PrivateFiles.createFolder(builds);
        Directories.delete(directory);
        DurableDirectories.move(staged, directory);
    }

    /** The rest of the scratch directory is about to be removed, and a Go peer refuses the same entries. */
    private static void requireSelfContained(Path root) throws IOException {
        for (Path entry : tree(root)) {
            Path name = root.resolveSibling("").relativize(entry);
            if (Files.isSymbolicLink(entry)) {
                Path target = Files.readSymbolicLink(entry);
                if (target.isAbsolute()) {
                    throw new IOException("refusing to copy absolute symlink " + name + " -> " + target);
                }
                if (!entry.resolveSibling(target).normalize().startsWith(root)) {
                    throw new IOException("refusing to copy symlink " + name + " -> " + target + " pointing outside of "
                            + root.getFileName());
                }
            } else if (!Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(entry)) {
                throw new IOException("refusing to copy unsupported file " + name);
            }
        }
    }

    private static List<Path> tree(Path root) throws IOException {
        try (Stream<Path> entries = Files.walk(root)) {
            return entries.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
