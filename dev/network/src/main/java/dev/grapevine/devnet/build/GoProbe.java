package dev.grapevine.devnet.build;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a Go contract with an overlay in which its own sources read a clock that is set back. An overlay for the package {@code time}
 * would cover the libraries too, but all of them would have to be compiled again.
 */
final class GoProbe {
    private static final Logger log = LoggerFactory.getLogger(GoProbe.class);
    private static final Pattern OWN_SOURCE = Pattern.compile("(?!vendor/|\\.).*(?<!_test)\\.go");

    /** Comments and literals are matched so that they are skipped. */
    private static final Pattern TOKEN = Pattern.compile(
            String.join(
                    "|",
                    "//[^\\n]*",
                    "/\\*.*?\\*/",
                    "`[^`]*`",
                    "\"(?:[^\"\\\\]++|\\\\.)*+\"",
                    "'(?:[^'\\\\]++|\\\\.)*+'",
                    "(?<![\\w.])time\\.(?:Now|Since|Until)\\b"),
            Pattern.DOTALL);

    private static final String NOW = "time.Now().Add(-" + Probes.CLOCK_LAG.toNanos() + ")";
    private static final Map<String, String> REPLACEMENTS = Map.of(
            "time.Now", "(func() time.Time { return " + NOW + " })",
            "time.Since", "(func(t time.Time) time.Duration { return " + NOW + ".Sub(t) })",
            "time.Until", "(func(t time.Time) time.Duration { return t.Sub(" + NOW + ") })");

    private GoProbe() {}

    /** Returns the probe's command, or nothing if the sources read no clock or the build fails. */
    static Optional<List<String>> build(Workspace workspace) throws InterruptedIOException {
        try {
            Path output =
                    Files.createDirectories(workspace.output().toAbsolutePath().resolve("probe"));
            List<String> entries = writeCopies(workspace.sources().toRealPath(), output);
            if (entries.isEmpty()) {
                return Optional.empty();
            }
            Path overlay =
                    Files.writeString(output.resolve("overlay"), "{\"Replace\": {" + String.join(", ", entries) + "}}");
            Workspace quiet = new Workspace(workspace.sources(), output, line -> {});
            return Optional.of(GoToolchain.compile(quiet, List.of("-overlay=" + overlay)));
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException | UncheckedIOException e) {
            log.debug("Cannot build a contract with another clock: directory={}", workspace.sources(), e);
            return Optional.empty();
        }
    }

    /** Writes a changed copy of each file that reads the clock, and returns the overlay's entries. */
    private static List<String> writeCopies(Path sources, Path output) throws IOException {
        List<String> entries = new ArrayList<>();
        for (Path file : ownSources(sources)) {
            String source = Files.readString(sources.resolve(file), StandardCharsets.ISO_8859_1);
            String changed = withClockSetBack(source);
            if (!changed.equals(source)) {
                Path copy = Files.writeString(
                        output.resolve("source" + entries.size()), changed, StandardCharsets.ISO_8859_1);
                entries.add(Probes.quoted(file) + ": " + Probes.quoted(copy));
            }
        }
        return entries;
    }

    private static List<Path> ownSources(Path sources) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(sources, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                Path relative = sources.relativize(file);
                if (attributes.isRegularFile()
                        && OWN_SOURCE
                                .matcher(relative.toString().replace('\\', '/'))
                                .matches()) {
                    files.add(relative);
                }
                return FileVisitResult.CONTINUE;
            }

            // The network's directory may be among the sources, and its files come and go.
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }

    static String withClockSetBack(String source) {
        return TOKEN.matcher(source)
                .replaceAll(token -> Matcher.quoteReplacement(REPLACEMENTS.getOrDefault(token.group(), token.group())));
    }
}
