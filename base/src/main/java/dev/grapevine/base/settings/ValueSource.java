package dev.grapevine.base.settings;

import java.util.Optional;

/** Supplies the values of configuration keys. */
public interface ValueSource {
    /** Returns the key's value if it is set. */
    <T> Optional<T> find(Key<T> key);

    /** Returns the key's value, or its default if it is unset. */
    default <T> T get(Key<T> key) {
        Optional<T> value = find(key);
        return value.isPresent() ? value.get() : key.defaultAmong(this);
    }
}
