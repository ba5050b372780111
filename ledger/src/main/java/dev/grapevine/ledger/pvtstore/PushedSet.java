package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Space;
import java.time.Instant;

/**
 * Private data that an endorser has pushed, for a transaction that may never be ordered.
 *
 * @param transaction the transaction's id
 * @param set a serialised kvrwset.KVRWSet
 * @param height number of blocks that the endorser had, unsigned
 * @param sender the PKI-ID of the peer that has pushed the set
 * @param arrival when the set came
 */
public record PushedSet(
        ByteString transaction, Space collection, ByteString set, long height, ByteString sender, Instant arrival) {
    @Override
    public String toString() {
        return "private data of " + transaction.toStringUtf8() + " for " + collection;
    }
}
