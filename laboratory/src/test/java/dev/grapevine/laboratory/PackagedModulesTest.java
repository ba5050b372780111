package dev.grapevine.laboratory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Checkout;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A modular application starts a member, with all shipped libraries on the module path. */
@Tag("system")
class PackagedModulesTest {
    private static final String MODULE = "module app { requires dev.grapevine.node; }";
    private static final String MAIN = """
            package app;

            import dev.grapevine.cluster.Cluster;
            import java.nio.file.Path;

            public class Main {
                public static void main(String[] arguments) {
                    try (Cluster member = Cluster.of(Path.of(arguments[0]), "localhost:0").start().join()) {
                        System.out.println("started " + member.self().join().name());
                    }
                }
            }
            """;

    @Test
    void aMemberStartsOnTheModulePath(@TempDir Path folder) throws Exception {
        OrganisationMaterial.generate(
                        OrganisationSpec.members(List.of("web1")),
                        Validity.startingNow(Instant.now()),
                        new SecureRandom())
                .writeInto(folder);
        String libraries = libraries();
        String classes = folder.resolve("classes").toString();
        String module =
                Files.writeString(folder.resolve("module-info.java"), MODULE).toString();
        String main = Files.writeString(folder.resolve("Main.java"), MAIN).toString();
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-p", libraries, "-d", classes, module, main))
                .isZero();

        List<String> command = List.of(
                ChildJvm.java(),
                "-XX:TieredStopAtLevel=1",
                "--module-path=" + classes + File.pathSeparator + libraries,
                "--add-modules=ALL-MODULE-PATH",
                "--module=app/app.Main",
                folder.resolve("peers/web1").toString());
        Process application =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            assertThat(new String(application.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("started web1");
            assertThat(application.waitFor()).isZero();
        } finally {
            application.destroyForcibly();
        }
    }

    /** The manifest names the libraries. The directory may also hold those of earlier builds. */
    private static String libraries() throws IOException {
        Path command = Checkout.path("cli/target/grapevine.jar");
        try (JarFile jar = new JarFile(command.toFile())) {
            String names = jar.getManifest().getMainAttributes().getValue("Class-Path");
            return Stream.of(names.split(" ", -1))
                    .map(name -> command.resolveSibling(name).toString())
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }
}
