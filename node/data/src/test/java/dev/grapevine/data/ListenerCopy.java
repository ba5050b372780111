package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.data.watch.CollectionWatch;
import dev.grapevine.data.watch.CounterWatch;
import dev.grapevine.data.watch.EventWatch;
import dev.grapevine.data.watch.MapWatch;
import dev.grapevine.data.watch.OwnWatch;
import dev.grapevine.data.watch.SetWatch;
import dev.grapevine.data.watch.StateChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** An application's view of the test's collections if it only listens. */
final class ListenerCopy {
    final Map<String, String> map = new TreeMap<>();
    final Set<String> set = new TreeSet<>();
    final Map<String, String> own = new TreeMap<>();
    final List<String> events = new ArrayList<>();
    long counter;

    private final List<CollectionWatch> watches = List.of(
            new MapWatch("map/test", change -> apply(change, change.value().key(), map)),
            new OwnWatch("own/test", change -> apply(change, change.value().member(), own)),
            new SetWatch(
                    "set/test",
                    SetRule.ADDITION_WINS,
                    change -> assertThat(change.exists() ? set.add(change.value()) : set.remove(change.value()))
                            .isTrue()),
            new EventWatch(
                    "event/test",
                    true,
                    event -> events.add(event.written().orElseThrow().toStringUtf8())),
            new CounterWatch("counter/test", change -> counter = change.value()));

    void follow(SharedEntries data) {
        watches.forEach(watch -> data.watch(Scope.EVERYBODY, watch));
    }

    private static void apply(StateChange<Entry> change, String key, Map<String, String> copy) {
        assertThat(copy.remove(key) != null).isEqualTo(change.existed());
        if (change.exists()) {
            copy.put(key, change.value().written().orElseThrow().toStringUtf8());
        }
    }
}
