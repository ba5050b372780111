package dev.grapevine.data.watch;

/**
 * A change of one key of a state that a listener follows.
 *
 * @param existed whether the listener has been told that the key exists
 * @param value describes the key's new value or its removal
 */
public record StateChange<V>(Object key, boolean existed, boolean exists, V value) {
    /** Returns a change of a state that is a single value. */
    public static <V> StateChange<V> to(V value) {
        return new StateChange<>("", true, true, value);
    }

    /** Returns one change with the effect of this one and the next. */
    public StateChange<V> then(StateChange<V> next) {
        return new StateChange<>(key, existed, next.exists, next.value);
    }
}
