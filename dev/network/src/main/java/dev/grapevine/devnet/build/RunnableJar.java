package dev.grapevine.devnet.build;

import com.google.common.base.Splitter;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/** A jar with a main class, and the libraries that it needs. */
record RunnableJar(Path path, FileTime time, Attributes manifest) {
    /** Finds the jar that a build has written last. Fabric's name {@code chaincode.jar} takes precedence. */
    static Optional<RunnableJar> newestIn(Path directory) throws IOException {
        List<RunnableJar> jars = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.jar")) {
                for (Path file : files) {
                    read(file).ifPresent(jars::add);
                }
            }
        }
        return jars.stream()
                .max(Comparator.comparing((RunnableJar jar) -> jar.path().endsWith("chaincode.jar"))
                        .thenComparing(RunnableJar::time));
    }

    /** Finds the project's jar among those that Gradle has installed beside {@code build/libs}. As in Fabric, the shim's main class runs them all. */
    static Optional<RunnableJar> installedFrom(Path outputs) throws IOException {
        Path install = outputs.resolveSibling("install");
        if (!Files.isDirectory(install)) {
            return Optional.empty();
        }
        List<Path> jars;
        try (Stream<Path> files = Files.walk(install)) {
            jars = files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
        for (Path jar : jars) {
            if (Files.exists(outputs.resolve(jar.getFileName()))) {
                Attributes manifest = new Attributes();
                manifest.put(Attributes.Name.MAIN_CLASS, JavaToolchain.ROUTER);
                manifest.put(
                        Attributes.Name.CLASS_PATH,
                        jars.stream()
                                .filter(library -> !library.equals(jar)
                                        && library.resolveSibling(jar.getFileName())
                                                .equals(jar))
                                .map(library -> library.toUri().toString())
                                .collect(Collectors.joining(" ")));
                return Optional.of(new RunnableJar(jar, Files.getLastModifiedTime(jar), manifest));
            }
        }
        return Optional.empty();
    }

    static Optional<RunnableJar> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        FileTime time = Files.getLastModifiedTime(file);
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            return Optional.ofNullable(jar.getManifest())
                    .map(Manifest::getMainAttributes)
                    .filter(manifest -> manifest.containsKey(Attributes.Name.MAIN_CLASS))
                    .map(manifest -> new RunnableJar(file, time, manifest));
        } catch (ZipException halfWritten) {
            return Optional.empty();
        }
    }

    boolean hasShim() throws IOException {
        try (JarFile jar = new JarFile(path.toFile(), false)) {
            return jar.getEntry("org/hyperledger/fabric/shim/Chaincode.class") != null;
        }
    }

    /** Copies the jar, and returns the command that runs the copy. The next build would overwrite the original under a running JVM. */
    List<String> commandFor(Path copy) throws IOException {
        Files.copy(path, copy, StandardCopyOption.REPLACE_EXISTING);
        StringJoiner classPath = new StringJoiner(File.pathSeparator).add(copy.toString());
        String libraries = Objects.requireNonNullElse(manifest.getValue(Attributes.Name.CLASS_PATH), "");
        for (String library : Splitter.on(' ').omitEmptyStrings().split(libraries)) {
            classPath.add(Path.of(path.toUri().resolve(library)).toString());
        }
        // The runtime in Grapevine's archive lacks modules that a contract may need.
        String home = System.getenv().getOrDefault("JAVA_HOME", "");
        String java = home.isEmpty() ? "java" : Path.of(home, "bin", "java").toString();
        return JavaToolchain.command(java, classPath.toString(), manifest.getValue(Attributes.Name.MAIN_CLASS));
    }
}
