package dev.grapevine.base.settings;

import java.util.Optional;

/** Adds a protocol's derived values and its rules about several keys to a node's keys. */
public interface SettingsView extends ValueSource {
    SettingValues values();

    @Override
    default <T> Optional<T> find(Key<T> key) {
        return values().find(key);
    }
}
