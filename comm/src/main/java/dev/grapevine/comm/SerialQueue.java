package dev.grapevine.comm;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Has things done one after another, in the order in which they were asked for. What strangers ask of the workers comes before all else,
 * since others wait for it with little patience; one at a time, it leaves room for the rest. On the loop only.
 */
final class SerialQueue {
    private final Queue<Consumer<Runnable>> waiting = new ArrayDeque<>();
    private boolean taken;
    private boolean giving;

    /** @param task is given what ends its turn, to be run once, now or later */
    void take(Consumer<Runnable> task) {
        waiting.add(task);
        give();
    }

    private void give() {
        if (giving) {
            return;
        }
        giving = true;
        try {
            while (!taken && !waiting.isEmpty()) {
                taken = true;
                waiting.remove().accept(this::end);
            }
        } finally {
            giving = false;
        }
    }

    private void end() {
        taken = false;
        give();
    }
}
