package dev.grapevine.base.time;

import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A call to something outside the loop that answers later: a ledger, a network, a pool of threads. An exception is an answer too, and
 * there is exactly one answer, so that no caller waits for ever or hears two.
 */
public final class Call<T> {
    private @Nullable BiConsumer<@Nullable T, @Nullable Throwable> done;

    private Call(BiConsumer<@Nullable T, @Nullable Throwable> done) {
        this.done = done;
    }

    /**
     * Makes a call.
     *
     * @param loop runs what it is given on the loop
     * @param call passes on whom to tell; what is told a second time is ignored
     * @param done told on the loop, with the answer or with what went wrong
     */
    public static <T> void make(
            Executor loop,
            Consumer<BiConsumer<@Nullable T, @Nullable Throwable>> call,
            BiConsumer<@Nullable T, @Nullable Throwable> done) {
        Call<T> made = new Call<>(done);
        try {
            call.accept(made::answer);
        } catch (RuntimeException | Error e) {
            loop.execute(() -> made.answer(null, e));
        }
    }

    private void answer(@Nullable T answer, @Nullable Throwable failure) {
        BiConsumer<@Nullable T, @Nullable Throwable> waiting = done;
        done = null;
        if (waiting != null) {
            waiting.accept(answer, failure);
        }
    }
}
