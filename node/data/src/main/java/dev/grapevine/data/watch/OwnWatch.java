package dev.grapevine.data.watch;

import dev.grapevine.data.Entry;
import dev.grapevine.data.Slot;
import dev.grapevine.proto.PkiId;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Reports each member's current value, and then the changes and expiries. A renewal moves a value from the old ID to the new one. */
public final class OwnWatch extends CollectionWatch {
    private final Consumer<StateChange<Entry>> listener;
    private Map<PkiId, Entry> reported = new LinkedHashMap<>();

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
        Map<PkiId, Entry> earlier = reported;
        reported = new LinkedHashMap<>();
        Instant now = now();
        List<Entry> latest = slot("").latestOfEachMember();
        for (Entry entry : latest) {
            if (entry.until().isBefore(Instant.MAX)) {
                checkAt(entry.until().isAfter(now) ? entry.until() : Instant.MAX, this::refresh);
            }
        }
        latest.stream()
                .filter(entry -> entry.value(now).isPresent())
                .forEach(entry -> reported.put(entry.writer(), entry));
        earlier.forEach((id, entry) -> {
            if (!reported.containsKey(id)) {
                listener.accept(new StateChange<>(id, true, false, entry));
            }
        });
        reported.forEach((id, entry) -> {
            Entry known = earlier.get(id);
            if (known == null || !known.repeats(entry)) {
                listener.accept(new StateChange<>(id, known != null, true, entry));
            }
        });
    }
}
