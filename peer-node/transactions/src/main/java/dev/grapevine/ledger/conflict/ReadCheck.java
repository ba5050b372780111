package dev.grapevine.ledger.conflict;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.RangeQuery;
import dev.grapevine.ledger.form.ReadWriteSet;
import dev.grapevine.ledger.form.ReadWriteSet.Namespace;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.ledger.update.Updates;
import java.util.Objects;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * Compares what transactions read with the state before their block and what the valid ones before them in the block have changed.
 *
 * @param updates of the valid transactions so far; grows as more are found valid
 */
public record ReadCheck(WorldState state, Updates updates) {
    /** The first conflict, chaincode by chaincode: MVCC_READ_CONFLICT, PHANTOM_READ_CONFLICT, or VALID if there is none. */
    public TxValidationCode judge(ReadWriteSet transaction) {
        for (Namespace namespace : transaction.namespaces()) {
            if (!isCurrent(namespace.publicKeys())) {
                return TxValidationCode.MVCC_READ_CONFLICT;
            }
            for (RangeQuery query : namespace.ranges()) {
                if (!isCurrent(namespace.name(), query)) {
                    return TxValidationCode.PHANTOM_READ_CONFLICT;
                }
            }
            if (!namespace.collections().stream().allMatch(this::isCurrent)) {
                return TxValidationCode.MVCC_READ_CONFLICT;
            }
        }
        return TxValidationCode.VALID;
    }

    /** A key that the block has changed is stale even for a transaction that read this very version of it. */
    private boolean isCurrent(KeyAccess access) {
        Space space = access.space();
        for (KeyAccess.Read read : access.reads()) {
            if (updates.get(space, read.key()) != null
                    || !Objects.equals(state.version(space, read.key()), read.version())) {
                return false;
            }
        }
        return true;
    }

    private boolean isCurrent(ByteString namespace, RangeQuery query) {
        try (RangeResults now = new RangeResults(state, updates, namespace, query)) {
            return query.summary() == null
                    ? isSame(query, now)
                    : MerkleSummary.of(query.summary().maxDegree(), now)
                            .filter(query.summary()::equals)
                            .isPresent();
        }
    }

    private static boolean isSame(RangeQuery query, RangeResults now) {
        for (KeyAccess.Read read : query.reads()) {
            if (!now.next() || !read.equals(now.current())) {
                return false;
            }
        }
        return !now.next();
    }
}
