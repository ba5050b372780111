package dev.grapevine.base.settings;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The immutable, typed values of configuration keys. Two instances are equal if the same values apply. */
public final class SettingValues implements ValueSource {
    /** Every key has its default. */
    public static final SettingValues DEFAULTS = new SettingValues(Map.of());

    private final Map<Key<?>, Object> values;

    private SettingValues(Map<Key<?>, Object> values) {
        this.values = values;
    }

    @Override
    @SuppressWarnings("unchecked") // A value is stored only under a key of its type.
    public <T> Optional<T> find(Key<T> key) {
        return Optional.ofNullable((T) values.get(key));
    }

    /** Sets a key, and throws an {@link IllegalArgumentException} if the value is out of bounds. */
    public <T> SettingValues with(Key<T> key, T value) {
        key.checkBounds(Objects.requireNonNull(value, key.name()));
        Map<Key<?>, Object> changed = new HashMap<>(values);
        changed.put(key, value);
        return new SettingValues(changed);
    }

    /** Takes the given keys from a source. A key that is unset there becomes unset. */
    public SettingValues withAll(Collection<Key<?>> keys, ValueSource source) {
        Map<Key<?>, Object> changed = new HashMap<>(values);
        for (Key<?> key : keys) {
            changed.compute(key, (same, old) -> source.find(key).orElse(null));
        }
        return new SettingValues(changed);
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
