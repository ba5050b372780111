package dev.grapevine.proto;

import dev.grapevine.proto.settings.Key;
import dev.grapevine.proto.settings.SettingValues;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/** Copies of settings for tests, with one of them changed. */
public final class Changed {
    private Changed() {}

    /** Returns a copy with one key set in its {@link SettingValues}. */
    public static <R extends Record, T> R with(R record, Key<T> key, T value) {
        return change(record, "values", values -> ((SettingValues) values).with(key, value));
    }

    /**
     * The same record with another value of one component.
     *
     * @throws RuntimeException whatever the record's constructor has against the value
     */
    public static <R extends Record> R with(R record, String name, Object value) {
        return change(record, name, old -> value);
    }

    private static <R extends Record> R change(R record, String name, UnaryOperator<Object> change) {
        RecordComponent[] components = record.getClass().getRecordComponents();
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Object[] values = new Object[components.length];
        boolean found = false;
        try {
            for (int i = 0; i < components.length; i++) {
                boolean wanted = components[i].getName().equals(name);
                Object old = components[i].getAccessor().invoke(record);
                values[i] = wanted ? change.apply(old) : old;
                found |= wanted;
            }
            if (!found) {
                throw new IllegalArgumentException(record.getClass().getSimpleName() + " has no " + name);
            }
            @SuppressWarnings("unchecked")
            R changed = (R) record.getClass().getDeclaredConstructor(types).newInstance(values);
            return changed;
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException refusal ? refusal : new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
