package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Tag("full")
@EnabledOnOs(OS.LINUX)
class RocksLibraryTest {
    @Test
    void reportsWhyTheLibraryOfAPackageCannotBeLoaded(@TempDir Path runtime) throws Exception {
        Files.createFile(runtime.resolve("librocksdbjni.so"));

        ChildJvm.Result run = ChildJvm.of(Load.class)
                .options("-Djava.library.path=" + runtime)
                .run();

        assertThat(run.output()).containsPattern("native library cannot be loaded: .*/librocksdbjni.so: ");
    }

    static final class Load {
        private Load() {}

        public static void main(String[] arguments) {
            // The jar has no library for this architecture, as the jar of a package has none at all.
            System.setProperty("os.arch", "ppc");
            RocksLibrary.load();
        }
    }
}
