package dev.grapevine.ledger.explain;

import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.state.Conflicts;
import java.util.List;

/**
 * The keys that have caused the most MVCC conflicts and phantom reads.
 *
 * @param firstBlock the conflicts from this block on were counted
 * @param conflicts the number of these conflicts, on all keys
 * @param keys the most contended keys of each chaincode, ordered by chaincode and then by descending number of conflicts
 */
@PublicApi
public record Contention(long firstBlock, long conflicts, List<Key> keys) {
    /**
     * A contended key. Its texts are escaped.
     *
     * @param collection empty for a public key
     * @param key a public key, the hash of a private key in hexadecimal, or a long range as {@code START .. END}
     * @param lastBlock the block of the newest conflict
     */
    public record Key(String chaincode, String collection, String key, long conflicts, long lastBlock) {}

    /** Returns the message that the system chaincode responds with. */
    @Internal
    public Conflicts toMessage() {
        Conflicts.Builder message =
                Conflicts.newBuilder().setFirstBlock(firstBlock).setConflicts(conflicts);
        keys.forEach(key -> message.addKeysBuilder()
                .setChaincode(key.chaincode())
                .setCollection(key.collection())
                .setKey(key.key())
                .setConflicts(key.conflicts())
                .setLastBlock(key.lastBlock()));
        return message.build();
    }
}
