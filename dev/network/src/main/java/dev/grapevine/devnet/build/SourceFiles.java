package dev.grapevine.devnet.build;

import static com.google.common.io.Files.asByteSource;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Notices changes of a contract's sources. It polls, because the JDK's watch service takes seconds on macOS and misses
 * mounted directories. It compares contents, so a build that rewrites equal files does not cause another build.
 *
 * <p>A build that changes an existing file may cause one extra reload. A developer's file is mistaken for a generated
 * one if it is a JSON or JavaScript file that was created during a build, or a JSON file that was edited during two
 * builds in a row.
 */
public final class SourceFiles {
    private record Version(FileTime time, long size, HashCode content) {}

    private final Path root;
    private final Toolchain toolchain;
    private final List<Path> others;
    private final Path excluded;
    private final Set<Path> outputs = new HashSet<>();
    private Set<Path> writtenInLastBuild = Set.of();
    private Map<Path, Version> known = Map.of();

    /**
     * @param others further files to watch
     * @param excluded the network's own directory, which may lie among the sources
     */
    public SourceFiles(Path root, Toolchain toolchain, List<Path> others, Path excluded) {
        this.root = root;
        this.toolchain = toolchain;
        this.others = others;
        this.excluded = excluded;
    }

    /** Returns a source that has been added, changed or removed since the previous call, relative to the root. */
    public Optional<Path> poll() throws IOException {
        Map<Path, Version> before = known;
        known = scan();
        // A file that changes between builds is the developer's.
        outputs.removeIf(file -> !content(before, file).equals(content(known, file)));
        return difference(before, known);
    }

    /**
     * Accepts the files that the build since the last {@link #poll} has written, so that they count as no change. The file system does not
     * name a file's writer, and an edit during a build must not be lost, so any doubtful file remains a change.
     */
    public void acceptOutputs() throws IOException {
        Map<Path, Version> now = scan();
        Map<Path, Version> accepted = new HashMap<>(known);
        Set<Path> written = Sets.union(known.keySet(), now.keySet()).stream()
                .filter(file -> !Objects.equals(known.get(file), now.get(file)) && mayBeOutput(file))
                .collect(Collectors.toSet());
        for (Path file : written) {
            if (outputs.contains(file) || looksGenerated(file, now)) {
                outputs.add(file);
                accepted.compute(file, (same, former) -> now.get(file));
            }
        }
        writtenInLastBuild = written;
        known = accepted;
    }

    /** Indexes and collections are read before the build, so they need a reload whoever has written them. */
    private boolean mayBeOutput(Path file) {
        return !others.contains(file)
                && !file.endsWith("collections_config.json")
                && !relative(file).contains("META-INF/statedb/")
                && toolchain.mayWrite(relative(file));
    }

    private boolean looksGenerated(Path file, Map<Path, Version> now) {
        return !known.containsKey(file)
                || content(known, file).equals(content(now, file))
                || file.endsWith("metadata.json")
                || (writtenInLastBuild.contains(file) && file.toString().endsWith(".json"));
    }

    /** Returns whether the next {@link #poll} would find a change. */
    public boolean hasChanged() throws IOException {
        return difference(known, scan()).isPresent();
    }

    private Map<Path, Version> scan() throws IOException {
        Map<Path, Version> now = new HashMap<>();
        list().forEach((file, attributes) -> version(file, attributes).ifPresent(version -> now.put(file, version)));
        return now;
    }

    private Optional<Path> difference(Map<Path, Version> before, Map<Path, Version> now) {
        return Stream.concat(before.keySet().stream(), now.keySet().stream())
                .filter(file -> !content(before, file).equals(content(now, file)))
                .min(Comparator.naturalOrder())
                .map(root::relativize);
    }

    private static Optional<HashCode> content(Map<Path, Version> versions, Path file) {
        return Optional.ofNullable(versions.get(file)).map(Version::content);
    }

    private Optional<Version> version(Path file, BasicFileAttributes attributes) {
        Version last = known.get(file);
        if (!attributes.isRegularFile()) {
            return Optional.empty();
        } else if (last != null
                && last.time().equals(attributes.lastModifiedTime())
                && last.size() == attributes.size()) {
            return Optional.of(last);
        }
        try {
            return Optional.of(new Version(
                    attributes.lastModifiedTime(),
                    attributes.size(),
                    asByteSource(file.toFile()).hash(Hashing.sha256())));
        } catch (IOException removedOrUnreadable) {
            return Optional.empty();
        }
    }

    /** Returns whether a source is newer than a build's output. The time of a directory shows that a file has been removed. */
    boolean changedAfter(FileTime built) throws IOException {
        return list().values().stream()
                .anyMatch(source -> source.lastModifiedTime().compareTo(built) > 0);
    }

    private Map<Path, BasicFileAttributes> list() throws IOException {
        Listing listing = new Listing();
        for (Path start : Iterables.concat(List.of(root), others)) {
            Files.walkFileTree(start, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, listing);
        }
        return listing.found;
    }

    private String relative(Path path) {
        return root.relativize(path).toString().replace(File.separatorChar, '/');
    }

    private final class Listing extends SimpleFileVisitor<Path> {
        final Map<Path, BasicFileAttributes> found = new HashMap<>();

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            boolean skipped = isHidden(directory)
                    || directory.equals(excluded)
                    || directory.endsWith("node_modules")
                    || toolchain.isGenerated(relative(directory));
            return skipped && !directory.equals(root) ? FileVisitResult.SKIP_SUBTREE : visitFile(directory, attributes);
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (others.contains(file) || (!isHidden(file) && toolchain.isSource(relative(file)))) {
                found.put(file, attributes);
            }
            return FileVisitResult.CONTINUE;
        }

        /** Editors replace files while they are listed, and links may form cycles. */
        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) {
            return FileVisitResult.CONTINUE;
        }

        private static boolean isHidden(Path path) {
            return String.valueOf(path.getFileName()).startsWith(".");
        }
    }
}
