package dev.grapevine.ledger.conflict;

import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.RangeQuery;
import dev.grapevine.ledger.state.Space;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/**
 * A read whose result has changed.
 *
 * @param read the key with the version that the transaction saw, which is none for a key that a range has gained.
 *     It is null if the range was recorded as a Merkle summary
 * @param range null for the read of a single key
 */
public record Conflict(
        Space space,
        KeyAccess.@Nullable Read read,
        @Nullable RangeQuery range) {
    public TxValidationCode code() {
        return range == null ? TxValidationCode.MVCC_READ_CONFLICT : TxValidationCode.PHANTOM_READ_CONFLICT;
    }
}
