package dev.grapevine.data.watch;

import dev.grapevine.data.CounterShares;
import dev.grapevine.data.Slot;
import java.util.Map;
import java.util.function.Consumer;

/** Reports a counter's current sum, and then each new one. */
public final class CounterWatch extends CollectionWatch {
    private final Consumer<StateChange<Long>> listener;
    private long reported;

    public CounterWatch(String collection, Consumer<StateChange<Long>> listener) {
        super(collection);
        this.listener = listener;
    }

    @Override
    protected void attached(Map<String, Slot> earlier, boolean isFirst) {
        refresh(isFirst);
    }

    @Override
    protected void changed(String key, Slot before, Slot after) {
        refresh(false);
    }

    private void refresh(boolean isFirst) {
        long sum = CounterShares.total(slots().values(), now());
        if (isFirst || sum != reported) {
            reported = sum;
            listener.accept(StateChange.to(sum));
        }
    }
}
