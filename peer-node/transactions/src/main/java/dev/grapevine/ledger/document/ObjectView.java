package dev.grapevine.ledger.document;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The members of a JSON object as a read-only map that finds them when it is asked. */
abstract class ObjectView extends AbstractMap<String, Json> {
    /** The value of a member; null if there is none. */
    abstract @Nullable Json member(String name);

    /** All members, in the order that {@link Json.Members} describes. */
    abstract Iterator<Entry<String, Json>> members();

    @Override
    public abstract int size();

    @Override
    public final @Nullable Json get(Object key) {
        return key instanceof String name ? member(name) : null;
    }

    @Override
    public final boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public final Set<Entry<String, Json>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<String, Json>> iterator() {
                return members();
            }

            @Override
            public int size() {
                return ObjectView.this.size();
            }
        };
    }
}
