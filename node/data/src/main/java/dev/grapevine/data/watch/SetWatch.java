package dev.grapevine.data.watch;

import dev.grapevine.data.SetRule;
import dev.grapevine.data.Slot;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Reports a set's current elements, and then its additions and removals. */
public final class SetWatch extends CollectionWatch {
    private final SetRule rule;
    private final Consumer<StateChange<String>> listener;
    private final Set<String> reported = new HashSet<>();

    public SetWatch(String collection, SetRule rule, Consumer<StateChange<String>> listener) {
        super(collection);
        this.rule = rule;
        this.listener = listener;
    }

    @Override
    protected void attached(Map<String, Slot> earlier, boolean isFirst) {
        List.copyOf(reported).forEach(this::refresh);
        slots().keySet().forEach(this::refresh);
    }

    @Override
    protected void changed(String element, Slot before, Slot after) {
        refresh(element);
    }

    private void refresh(String element) {
        boolean exists = rule.contains(slot(element), now());
        if (exists ? reported.add(element) : reported.remove(element)) {
            listener.accept(new StateChange<>(element, !exists, exists, element));
        }
    }
}
