package dev.grapevine.proto;

import dev.grapevine.base.Printable;
import dev.grapevine.proto.api.PublicApi;

/** The ID of an organisation's membership service provider. Peers with equal MSP IDs belong to one organisation. */
@PublicApi
public record MspId(String name) implements Comparable<MspId> {
    /** @throws IllegalArgumentException if the name is empty */
    public MspId {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("an MSP ID must not be empty");
        }
    }

    @Override
    public int compareTo(MspId other) {
        return name.compareTo(other.name);
    }

    /** Returns the name in a form that is safe to print. */
    @Override
    public String toString() {
        return Printable.of(name);
    }
}
