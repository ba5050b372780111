package dev.grapevine.laboratory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import dev.grapevine.base.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the third-party jars of the command and of its demo with the lock, which has the format of {@code sha256sum}. */
@Tag("system")
class PackagedLibrariesTest {
    private static final Path LOCK = Checkout.path("config/libraries.sha256");

    /** The lock has this library for every platform, and a build has it for one at most. */
    private static final String PER_PLATFORM = "AmazonCorrettoCryptoProvider";

    @Test
    void theLockHasExactlyTheShippedLibraries() throws IOException {
        Set<String> lines = new TreeSet<>(
                Comparator.comparing(PackagedLibrariesTest::fileName).thenComparing(Comparator.naturalOrder()));
        addLibraries(Checkout.path("cli/target/grapevine.jar"), lines);
        addLibraries(Checkout.path("cli/target/demo/claims-contract.jar"), lines);
        Files.readAllLines(LOCK).stream()
                .filter(line -> line.contains(PER_PLATFORM))
                .forEach(lines::add);
        if (Boolean.getBoolean("generate")) {
            Files.writeString(LOCK, String.join("\n", lines) + "\n");
        }

        assertThat(lines)
                .as("the shipped libraries; SECURITY.md says how to update " + LOCK)
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(LOCK));
    }

    @Test
    void theDemoHasTheBouncyCastleOfTheCommand() throws IOException {
        List<String> names = Files.readAllLines(LOCK).stream()
                .map(PackagedLibrariesTest::fileName)
                .toList();

        assertThat(names).filteredOn(name -> name.startsWith("bcprov-")).hasSize(1);
    }

    /** The manifest names the libraries. The directory may also hold those of earlier builds. */
    private static void addLibraries(Path application, Collection<String> lines) throws IOException {
        try (JarFile jar = new JarFile(application.toFile())) {
            for (String name :
                    Splitter.on(' ').split(jar.getManifest().getMainAttributes().getValue("Class-Path"))) {
                if (!name.startsWith("lib/grapevine-")) {
                    Path library = application.resolveSibling(name);
                    lines.add(Hashing.sha256().hashBytes(Files.readAllBytes(library)) + "  " + library.getFileName());
                }
            }
        }
    }

    private static String fileName(String line) {
        return line.substring(line.lastIndexOf(' ') + 1);
    }
}
