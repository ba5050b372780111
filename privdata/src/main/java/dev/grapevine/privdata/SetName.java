package dev.grapevine.privdata;

import java.util.Comparator;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;

/**
 * Names a set: the private data that one transaction wrote to one collection. Ordered by place.
 *
 * @param position of the transaction in its block
 */
public record SetName(long block, long position, String chaincode, String collection) implements Comparable<SetName> {
    private static final Comparator<SetName> ORDER = Comparator.comparing(SetName::block, Long::compareUnsigned)
            .thenComparingLong(SetName::position)
            .thenComparing(SetName::chaincode)
            .thenComparing(SetName::collection);

    static SetName of(PvtDataDigest digest) {
        return new SetName(digest.getBlockSeq(), digest.getSeqInBlock(), digest.getNamespace(), digest.getCollection());
    }

    @Override
    public int compareTo(SetName other) {
        return ORDER.compare(this, other);
    }
}
