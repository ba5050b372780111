package dev.grapevine.proto.settings;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The immutable, typed values of configuration keys. Two instances are equal if the same values apply. */
public final class SettingValues implements ValueSource {
    /** Every key has its default. */
    public static final SettingValues DEFAULTS = new SettingValues(Map.of(), List.of());

    private final Map<Key<?>, Object> values;

    /** The list is empty if all sections are covered. */
    private final List<Section> sections;

    private SettingValues(Map<Key<?>, Object> values, List<Section> sections) {
        this.values = values;
        this.sections = sections;
    }

    @Override
    @SuppressWarnings("unchecked") // A value is stored only under a key of its type.
    public <T> Optional<T> find(Key<T> key) {
        if (!covers(key)) {
            throw new IllegalStateException(key + " is declared in a section that these settings do not cover");
        }
        return Optional.ofNullable((T) values.get(key));
    }

    private boolean covers(Key<?> key) {
        return sections.isEmpty() || sections.contains(key.section());
    }

    public <T> SettingValues with(Key<T> key, T value) {
        Map<Key<?>, Object> changed = new HashMap<>(values);
        changed.put(key, Objects.requireNonNull(value, key.name()));
        return new SettingValues(changed, sections);
    }

    /** Takes the covered ones of the given keys from a source. A key that is unset there becomes unset. */
    public SettingValues withAll(Collection<Key<?>> keys, ValueSource source) {
        Map<Key<?>, Object> changed = new HashMap<>(values);
        for (Key<?> key : keys) {
            if (covers(key)) {
                changed.compute(key, (same, old) -> source.find(key).orElse(null));
            }
        }
        return new SettingValues(changed, sections);
    }

    /**
     * Keeps only the keys of some sections, and checks their bounds.
     *
     * @throws IllegalArgumentException if a value is out of bounds
     */
    public SettingValues checked(Section... kept) {
        Map<Key<?>, Object> checked = new HashMap<>();
        for (Section section : kept) {
            for (Key<?> key : section.keys()) {
                Object value = values.get(key);
                if (value != null) {
                    key.checkBounds(value);
                    checked.put(key, value);
                }
            }
        }
        return new SettingValues(checked, List.of(kept));
    }

    private Map<Key<?>, Object> withoutDefaults() {
        Map<Key<?>, Object> rest = new HashMap<>(values);
        rest.entrySet().removeIf(entry -> entry.getValue().equals(entry.getKey().defaultAmong(this)));
        return rest;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SettingValues that && withoutDefaults().equals(that.withoutDefaults());
    }

    @Override
    public int hashCode() {
        return withoutDefaults().hashCode();
    }

    /** Lists the values that differ from their defaults, and hides secrets. */
    @Override
    public String toString() {
        Map<String, Object> shown = new TreeMap<>();
        withoutDefaults().forEach((key, value) -> shown.put(key.name(), key.is(Key.Trait.SECRET) ? "(hidden)" : value));
        return shown.toString();
    }
}
