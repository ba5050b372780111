package dev.grapevine.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Joiner;
import com.google.common.io.Resources;
import dev.grapevine.base.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** A Java contract for the workbench's test. It is compiled against the example's libraries, so that the network needs no Maven. */
record ShopContract(Path directory) {
    static final Path LIBRARIES =
            Checkout.path("examples/claims-contract/target/lib").toAbsolutePath();

    /** Compiles without {@code -parameters}, so only the source has the parameters' names. */
    void create() throws IOException {
        Files.createDirectories(classes());
        Path source = Files.write(
                directory.resolve("Shop.java"),
                Resources.toByteArray(Resources.getResource("workbench/Shop.java.txt")));
        String classPath = Joiner.on(File.pathSeparator).join(classPath());
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        messages,
                        messages,
                        "--release",
                        "17",
                        "-proc:none",
                        "-cp",
                        classPath,
                        "-d",
                        classes().toString(),
                        source.toString());
        assertThat(status).as(messages.toString(StandardCharsets.UTF_8)).isZero();
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("mvnw"), "#!/bin/sh\n"),
                PosixFilePermissions.fromString("rwx------"));
        packageWith("org.hyperledger.fabric.contract.ContractRouter");
    }

    /** Writes the jar, and then edits the project so that a running network reloads it. */
    void packageWith(String mainClass) throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, mainClass);
        attributes.put(
                Attributes.Name.CLASS_PATH,
                classPath().stream().map(entry -> entry.toUri().toString()).collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(directory.resolve("target/shop.jar")), manifest).close();
        Files.writeString(directory.resolve("pom.xml"), "<!-- " + mainClass + " -->");
    }

    private List<Path> classPath() throws IOException {
        try (Stream<Path> jars = Files.list(LIBRARIES)) {
            return Stream.concat(Stream.of(classes()), jars.sorted()).toList();
        }
    }

    private Path classes() {
        return directory.resolve("target/classes");
    }
}
