package dev.grapevine.data.watch;

import dev.grapevine.data.Entry;
import dev.grapevine.data.Slot;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Reports each member's current value, and then the changes. A value under a renewed certificate counts as a change. */
public final class OwnWatch extends CollectionWatch {
    private final Consumer<StateChange<Entry>> listener;
    private Map<String, Entry> reported = new LinkedHashMap<>();

    public OwnWatch(String collection, Consumer<StateChange<Entry>> listener) {
        super(collection);
        this.listener = listener;
    }

    @Override
    protected void attached(Map<String, Slot> earlier, boolean isFirst) {
        refresh();
    }

    @Override
    protected void changed(String key, Slot before, Slot after) {
        refresh();
    }

    private void refresh() {
        Map<String, Entry> gone = reported;
        reported = new LinkedHashMap<>();
        Instant now = now();
        for (Entry entry : slot("").latestOfEachMember()) {
            if (entry.value(now).isPresent()) {
                reported.put(entry.member(), entry);
                Entry known = gone.remove(entry.member());
                if (known == null || !known.repeats(entry) || !known.writer().equals(entry.writer())) {
                    listener.accept(new StateChange<>(entry.member(), known != null, true, entry));
                }
            }
        }
        gone.forEach((member, entry) -> listener.accept(new StateChange<>(member, true, false, entry)));
    }
}
