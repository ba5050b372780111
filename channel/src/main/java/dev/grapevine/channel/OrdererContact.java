package dev.grapevine.channel;

import com.google.protobuf.UnknownFieldSet;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.Properties;

/**
 * Whether the ordering service serves a peer whose {@link SupplyRole} does not say so. It is announced beside the role, and is only shown to
 * operators.
 */
public enum OrdererContact {
    /** The peer supplies blocks, does not dial, or has only just begun to. */
    UNSTATED(0),
    /** The peer has a working stream, on which others cannot rely. */
    REACHED(1),
    /** The peer dials, and no orderer serves it. */
    FAILING(2);

    private static final int FIELD = 1002;
    private static final List<OrdererContact> ALL = List.of(values());

    private final int number;

    OrdererContact(int number) {
        this.number = number;
    }

    int number() {
        return number;
    }

    Properties.Builder putInto(Properties.Builder properties) {
        return this == UNSTATED
                ? properties
                : properties.mergeUnknownFields(UnknownFieldSet.newBuilder()
                        .mergeVarintField(FIELD, number)
                        .build());
    }

    /** A value that this release does not know counts as no announcement. */
    static OrdererContact of(Properties properties) {
        List<Long> numbers = properties.getUnknownFields().getField(FIELD).getVarintList();
        long announced = numbers.isEmpty() ? 0 : numbers.get(numbers.size() - 1);
        for (OrdererContact contact : ALL) {
            if (contact.number == announced) {
                return contact;
            }
        }
        return UNSTATED;
    }
}
