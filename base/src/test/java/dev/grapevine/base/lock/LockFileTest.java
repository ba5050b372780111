package dev.grapevine.base.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ChildJvm;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockFileTest {
    /** Prints whether another process gets the lock. */
    public static final class Rival {
        private Rival() {}

        public static void main(String[] arguments) throws IOException {
            System.out.print("taken=" + LockFile.tryTake(Path.of(arguments[0])).isPresent());
        }
    }

    @Test
    void aRefusalInThisProcessDoesNotReleaseTheLock(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("lock");
        LockFile held = LockFile.tryTake(file).orElseThrow();
        try (held) {
            assertThat(LockFile.tryTake(directory.resolve("./lock"))).isEmpty();
            assertThat(ChildJvm.of(Rival.class).run(file.toString()).output()).contains("taken=false");
        }
        LockFile.tryTake(file).orElseThrow().close();
    }
}
