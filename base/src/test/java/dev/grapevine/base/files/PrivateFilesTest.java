package dev.grapevine.base.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFilesTest {
    @TempDir
    Path folder;

    /** A repair and an erasure may both delete the database that the repair has replaced. */
    @Test
    void twoThreadsMayDeleteOneTree() throws IOException, InterruptedException {
        Path top = folder.resolve("replaced");
        for (int number = 0; number < 200; number++) {
            Files.createFile(
                    Files.createDirectories(top.resolve("d" + number % 20)).resolve("f" + number));
        }
        CyclicBarrier together = new CyclicBarrier(2);
        Callable<Boolean> deletion = () -> {
            together.await();
            PrivateFiles.deleteTree(top);
            return Files.notExists(top);
        };

        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            assertThat(threads.invokeAll(List.of(deletion, deletion)))
                    .map(Future::get)
                    .containsExactly(true, true);
        }
    }
}
