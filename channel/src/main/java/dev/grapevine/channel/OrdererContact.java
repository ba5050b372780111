package dev.grapevine.channel;

import java.util.List;
import org.hyperledger.fabric.protos.gossip.Properties;

/** The state of a peer's stream from the ordering service, where its {@link SupplyRole} does not tell. It is announced beside the role. */
public enum OrdererContact {
    /** The peer supplies blocks, does not dial, or has only just begun to. */
    UNSTATED(0),
    /** The peer has a working stream, on which others cannot rely. A supplier announces this while it doubts its orderer. */
    REACHED(1),
    /** The peer dials, and no orderer serves it. */
    FAILING(2);

    private static final ExtraProperty PROPERTY = new ExtraProperty(1002);
    private static final List<OrdererContact> ALL = List.of(values());

    private final int number;

    OrdererContact(int number) {
        this.number = number;
    }

    int number() {
        return number;
    }

    Properties.Builder putInto(Properties.Builder properties) {
        return PROPERTY.put(properties, number);
    }

    /** A value that this release does not know counts as no announcement. */
    static OrdererContact of(Properties properties) {
        return PROPERTY.among(properties, ALL, OrdererContact::number);
    }
}
