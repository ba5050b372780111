package dev.grapevine.ledger.document;

import com.google.common.collect.Iterators;
import java.util.AbstractList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Changed versions of arrays and objects. They hold only their changes, because a copy of a {@linkplain LazyValues view} would decode all of it. */
public final class Overlay {
    private Overlay() {}

    /** The object with one member added or replaced. */
    public static Json.Members with(Json.Members object, String name, Json value) {
        Map<String, Json> base = object.byName();
        SortedMap<String, Json> changes = new TreeMap<>(Json::compareCodePoints);
        if (base instanceof ChangedMembers earlier) {
            base = earlier.base;
            changes.putAll(earlier.changes);
        }
        changes.put(name, value);
        return new Json.Members(new ChangedMembers(base, changes));
    }

    /** As {@link #with(Json.Members, String, Json)}, but a new member comes last. */
    public static Json.Members withLast(Json.Members object, String name, Json value) {
        Map<String, Json> base = object.byName();
        Map<String, Json> changes = new LinkedHashMap<>();
        if (base instanceof ChangedMembers earlier) {
            base = earlier.base;
            changes.putAll(earlier.changes);
        }
        changes.put(name, value);
        return new Json.Members(new ChangedMembers(base, changes));
    }

    /** The array with one element replaced. */
    public static Json.Array with(Json.Array array, int position, Json value) {
        List<Json> base = array.elements();
        Map<Integer, Json> changes = new HashMap<>();
        if (base instanceof ChangedElements earlier) {
            base = earlier.base;
            changes.putAll(earlier.changes);
        }
        changes.put(position, value);
        return new Json.Array(new ChangedElements(base, changes));
    }

    private static final class ChangedMembers extends ObjectView {
        private final Map<String, Json> base;
        private final Map<String, Json> changes;

        ChangedMembers(Map<String, Json> base, Map<String, Json> changes) {
            this.base = base;
            this.changes = changes;
        }

        @Override
        @Nullable
        Json member(String name) {
            Json changed = changes.get(name);
            return changed == null ? base.get(name) : changed;
        }

        @Override
        Iterator<Entry<String, Json>> members() {
            if (!(changes instanceof SortedMap)) {
                return Iterators.concat(
                        Iterators.transform(
                                base.entrySet().iterator(),
                                member -> Map.entry(
                                        member.getKey(), changes.getOrDefault(member.getKey(), member.getValue()))),
                        Iterators.filter(changes.entrySet().iterator(), member -> !base.containsKey(member.getKey())));
            }
            Iterator<Entry<String, Json>> unchanged =
                    Iterators.filter(base.entrySet().iterator(), member -> !changes.containsKey(member.getKey()));
            return Iterators.mergeSorted(
                    List.of(unchanged, changes.entrySet().iterator()), Entry.comparingByKey(Json::compareCodePoints));
        }

        @Override
        public int size() {
            return base.size()
                    + (int) changes.keySet().stream()
                            .filter(name -> !base.containsKey(name))
                            .count();
        }
    }

    private static final class ChangedElements extends AbstractList<Json> implements RandomAccess {
        private final List<Json> base;
        private final Map<Integer, Json> changes;

        ChangedElements(List<Json> base, Map<Integer, Json> changes) {
            this.base = base;
            this.changes = changes;
        }

        @Override
        public Json get(int index) {
            Json changed = changes.get(index);
            return changed == null ? base.get(index) : changed;
        }

        @Override
        public int size() {
            return base.size();
        }
    }
}
