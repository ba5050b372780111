package dev.grapevine.ledger.privatedata;

import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;

/**
 * Names a set: the private data that one transaction wrote to one collection. Ordered by place.
 *
 * @param place of the transaction
 */
public record SetId(Height place, Space collection) implements Comparable<SetId> {

    /** The set that a request or a response of another peer names. */
    public static SetId of(PvtDataDigest digest) {
        return new SetId(
                new Height(digest.getBlockSeq(), digest.getSeqInBlock()),
                new Space(digest.getNamespaceBytes(), digest.getCollectionBytes()));
    }

    /** The number of the transaction's block, unsigned. */
    public long block() {
        return place.block();
    }

    @Override
    public int compareTo(SetId other) {
        int order = place.compareTo(other.place);
        return order == 0 ? collection.compareTo(other.collection) : order;
    }
}
