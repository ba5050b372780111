package dev.grapevine.channel;

import java.util.List;
import org.hyperledger.fabric.protos.gossip.Properties;

/**
 * A peer's part in supplying its organisation with a channel's blocks. It is an unknown field of the properties in the peer's state info, which
 * Go peers accept and pass on.
 */
public enum SupplyRole {
    /** The peer does not announce a role, like a Go peer. */
    UNKNOWN(0),
    /** The peer relies on others, or is still connecting to an orderer. */
    FOLLOWING(1),
    /** The peer leads, and has a working stream from an orderer. */
    LEADING(2),
    /** The peer does not lead, and has a working stream because no leader announces one. */
    STANDING_IN(3),
    /** The peer leads, but cannot be relied on for new blocks. */
    UNABLE(4);

    private static final ExtraProperty PROPERTY = new ExtraProperty(1001);
    private static final List<SupplyRole> ALL = List.of(values());

    private final int number;

    SupplyRole(int number) {
        this.number = number;
    }

    public boolean supplies() {
        return this == LEADING || this == STANDING_IN;
    }

    /** The value on the wire. */
    public int number() {
        return number;
    }

    public Properties.Builder putInto(Properties.Builder properties) {
        return PROPERTY.put(properties, number);
    }

    /** A value that this release does not know counts as no announcement. */
    public static SupplyRole of(Properties properties) {
        return PROPERTY.among(properties, ALL, SupplyRole::number);
    }
}
