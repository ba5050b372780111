package dev.grapevine.cli.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ChildJvm;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class ScratchDirectoryTest {
    @TempDir
    private Path folder;

    /** Fills a directory, says so, and waits to be killed. */
    static final class Holder {
        private Holder() {}

        public static void main(String[] arguments) throws IOException {
            try (ScratchDirectory directory = new ScratchDirectory(Path.of(arguments[0]))) {
                Files.writeString(directory.claim().resolve("ledger"), "blocks");
                System.out.println("ready");
                System.exit(System.in.read());
            }
        }
    }

    @Test
    void isKeptWhileItsProcessLivesAndVanishesWhenThatIsKilled() throws Exception {
        Process holder = ChildJvm.of(Holder.class).builder(folder.toString()).start();
        try (WatchService deletions = FileSystems.getDefault().newWatchService()) {
            assertThat(holder.inputReader().readLine()).isEqualTo("ready");
            try (ScratchDirectory another = new ScratchDirectory(folder)) {
                another.claim();
            }
            assertThat(folder).isDirectoryRecursivelyContaining("glob:**/ledger");
            folder.register(deletions, StandardWatchEventKinds.ENTRY_DELETE);

            holder.toHandle().destroyForcibly();

            deletions.take();
            assertThat(folder).isEmptyDirectory();
        } finally {
            holder.destroyForcibly();
        }
    }

    @Test
    void removesAnAbandonedDirectoryButFollowsNoLink() throws Exception {
        Files.createDirectories(folder.resolve("grapevine-warm-up-1/leader"));
        Path foreign = Files.createDirectory(folder.resolve("foreign"));
        Files.createSymbolicLink(folder.resolve("grapevine-warm-up-2"), foreign);

        try (ScratchDirectory directory = new ScratchDirectory(folder)) {
            directory.claim();
        }

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("foreign", "grapevine-warm-up-2");
        assertThat(foreign).isEmptyDirectory();
    }
}
