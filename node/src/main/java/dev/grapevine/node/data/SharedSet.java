package dev.grapevine.node.data;

import dev.grapevine.data.SetRule;
import dev.grapevine.data.watch.SetWatch;
import dev.grapevine.node.Subscription;
import dev.grapevine.proto.api.PublicApi;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A replicated set of strings that every member of a scope may change. All methods are thread-safe. */
@PublicApi
public final class SharedSet {
    private final DataAccess access;
    private final String collection;
    private final SetRule rule;

    /**
     * An element has been added or removed.
     *
     * @param isThere whether the set now contains the element
     */
    public record Change(String element, boolean isThere) {}

    SharedSet(DataAccess access, String collection, SetRule rule) {
        this.access = access;
        this.collection = collection;
        this.rule = rule;
    }

    public Write add(String element) {
        return say(true, element);
    }

    /** Removes an element, whichever member has added it. */
    public Write remove(String element) {
        return say(false, element);
    }

    private Write say(boolean added, String element) {
        return access.write(held -> rule.word(added, collection, element, held.get(collection, element)));
    }

    public boolean contains(String element) {
        return rule.contains(access.store().get(collection, element), access.now());
    }

    /** Registers a listener for the current elements, and then for the additions and removals of all members. */
    public Subscription onChange(Executor executor, Consumer<Change> listener) {
        return access.<String>subscribe(
                executor,
                change -> listener.accept(new Change(change.value(), change.exists())),
                told -> new SetWatch(collection, rule, told));
    }

    /** Returns all current elements. */
    public Set<String> all() {
        Instant now = access.now();
        Set<String> elements = new TreeSet<>();
        access.store().all(collection).forEach((element, slot) -> {
            if (rule.contains(slot, now)) {
                elements.add(element);
            }
        });
        return elements;
    }
}
