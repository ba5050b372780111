package dev.grapevine.ledger.privatedata;

import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;

/**
 * Names a set: the private data that one transaction wrote to one collection. Ordered by place.
 *
 * @param place of the transaction
 */
public record SetId(Height place, Space collection) implements Comparable<SetId> {

    @Override
    public int compareTo(SetId other) {
        int order = place.compareTo(other.place);
        return order == 0 ? collection.compareTo(other.collection) : order;
    }
}
