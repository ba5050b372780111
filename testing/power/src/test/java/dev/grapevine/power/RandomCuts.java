package dev.grapevine.power;

import dev.grapevine.node.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Cuts the power at random moments until it is closed, and once more then. */
final class RandomCuts implements AutoCloseable {
    private static final int MAX_PAUSE_MILLIS = 300;

    private final FutureTask<Void> cutting;
    private volatile boolean isClosed;

    RandomCuts(Recorder recorder, Random random) {
        cutting = new FutureTask<>(() -> {
            cutUntilClosed(recorder, random);
            return null;
        });
        new Thread(cutting, "random-cuts").start();
    }

    private void cutUntilClosed(Recorder recorder, Random random) throws IOException {
        boolean isLast = false;
        while (!isLast) {
            isLast = Await.within(Duration.ofMillis(random.nextInt(MAX_PAUSE_MILLIS)), () -> isClosed);
            recorder.cutNow();
        }
    }

    @Override
    public void close() throws ExecutionException, InterruptedException {
        isClosed = true;
        cutting.get();
    }
}
