package dev.grapevine.base;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The CDS archive for the child JVMs of one main class. The first launches list the classes that they load, which works even if they are killed.
 * Later launches share an archive of those classes, once it has been written in the background. It is deleted with this JVM, so it is never stale.
 */
final class CdsArchive {
    /** An archive costs as much as it saves in several launches, so a class that is launched only this often gets none. */
    static final int LISTING_LAUNCHES = 3;

    private static final Map<List<String>, CdsArchive> ALL = new ConcurrentHashMap<>();

    private final List<String> jars = new ArrayList<>();
    private final List<String> directories = new ArrayList<>();
    private final List<Path> lists = new ArrayList<>();
    private CompletableFuture<List<String>> sharing;

    private CdsArchive(String classPath) {
        Stream.of(classPath.split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty())
                .forEach(entry -> (entry.endsWith(".jar") ? jars : directories).add(entry));
    }

    static CdsArchive of(Class<?> main, String classPath) {
        return ALL.computeIfAbsent(List.of(main.getName(), classPath), unused -> new CdsArchive(classPath));
    }

    /** Returns the options for CDS and the class path. Only jars can be archived, and they must come first. */
    synchronized List<String> optionsOfNextLaunch() {
        List<String> options = pathOptions(directories);
        try {
            if (lists.size() < LISTING_LAUNCHES) {
                Path list = temporaryFile(".classes");
                lists.add(list);
                options.add("-XX:DumpLoadedClassList=" + list);
            } else {
                options.addAll(sharing().getNow(List.of()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }

        // A JVM ignores an archive that does not fit it, but would say so in the output that the test reads.
        options.add("-Xlog:cds*=off,class+path=off");
        return options;
    }

    /** Begins the dump once. No launch waits for it, because that would use up the time limits of its test. */
    synchronized CompletableFuture<List<String>> sharing() throws IOException {
        if (sharing == null) {
            sharing = dump();
        }
        return sharing;
    }

    private List<String> pathOptions(List<String> afterJars) {
        List<String> options = new ArrayList<>(List.of("-cp", path(Stream.concat(jars.stream(), afterJars.stream()))));
        // As in config/launch: Bouncy Castle's signed jars are archived only on the boot class path.
        String signed = path(jars.stream().filter(jar -> jar.matches(".*bc\\w+-jdk18on.*")));
        if (!signed.isEmpty()) {
            options.add("-Xbootclasspath/a:" + signed);
        }
        return options;
    }

    /** If the dump fails, as on a JVM without CDS, the launches get no options. */
    private CompletableFuture<List<String>> dump() throws IOException {
        Path archive = temporaryFile(".jsa");
        Files.delete(archive);
        List<String> command = new ArrayList<>(List.of(
                ChildJvm.java(),
                "-Xshare:dump",
                "-XX:+UseSerialGC",
                "-Xmx512m",
                "-XX:SharedClassListFile=" + Files.write(temporaryFile(".classes"), listedClasses()),
                "-XX:SharedArchiveFile=" + archive));
        command.addAll(pathOptions(List.of()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        return process.onExit()
                .thenApply(ended -> ended.exitValue() == 0 ? List.of("-XX:SharedArchiveFile=" + archive) : List.of());
    }

    /** Merges the lists. Java 17 crashes on the lambdas of Amazon's signed provider, and the IDs of two lists would clash. */
    private Set<String> listedClasses() throws IOException {
        Set<String> lines = new LinkedHashSet<>();
        for (Path list : lists) {
            String text = new String(Files.readAllBytes(list), StandardCharsets.UTF_8);
            // The last line is incomplete if the process was killed or still runs.
            text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .filter(line ->
                            !line.contains("com/amazon/") && !line.contains(" source: ") && !line.startsWith("@cp "))
                    .forEach(line -> lines.add(line.replaceFirst(" id: \\d+$", "")));
        }
        return lines;
    }

    private static String path(Stream<String> entries) {
        return entries.collect(Collectors.joining(File.pathSeparator));
    }

    private static Path temporaryFile(String suffix) throws IOException {
        Path file = Files.createTempFile("cds", suffix);
        file.toFile().deleteOnExit();
        return file;
    }
}
