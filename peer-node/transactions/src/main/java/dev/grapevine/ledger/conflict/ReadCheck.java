package dev.grapevine.ledger.conflict;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.RangeQuery;
import dev.grapevine.ledger.form.ReadWriteSet;
import dev.grapevine.ledger.form.ReadWriteSet.Namespace;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.ledger.update.Updates;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares what transactions read with the state before their block and what the valid ones before them in the block have changed.
 *
 * @param updates of the valid transactions so far; grows as more are found valid
 */
public record ReadCheck(WorldState state, Updates updates) {
    /** Finds the first conflict, chaincode by chaincode. The result is null if there is none. */
    public @Nullable Conflict firstConflict(ReadWriteSet transaction) {
        for (Namespace namespace : transaction.namespaces()) {
            Conflict conflict = conflict(namespace.publicKeys());
            for (int index = 0; conflict == null && index < namespace.ranges().size(); index++) {
                conflict = conflict(namespace.name(), namespace.ranges().get(index));
            }
            for (int index = 0;
                    conflict == null && index < namespace.collections().size();
                    index++) {
                conflict = conflict(namespace.collections().get(index));
            }
            if (conflict != null) {
                return conflict;
            }
        }
        return null;
    }

    /** A key that the block has changed is stale even for a transaction that read this very version of it. */
    private @Nullable Conflict conflict(KeyAccess access) {
        Space space = access.space();
        for (KeyAccess.Read read : access.reads()) {
            if (updates.get(space, read.key()) != null
                    || !Objects.equals(state.version(space, read.key()), read.version())) {
                return new Conflict(space, read, null);
            }
        }
        return null;
    }

    private @Nullable Conflict conflict(ByteString namespace, RangeQuery query) {
        try (RangeResults now = new RangeResults(state, updates, namespace, query)) {
            if (query.summary() == null) {
                KeyAccess.Read different = firstDifference(query, now);
                return different == null ? null : new Conflict(Space.ofPublic(namespace), different, query);
            }
            boolean isSame = MerkleSummary.of(query.summary().maxDegree(), now)
                    .filter(query.summary()::equals)
                    .isPresent();
            return isSame ? null : new Conflict(Space.ofPublic(namespace), null, query);
        }
    }

    private static KeyAccess.@Nullable Read firstDifference(RangeQuery query, RangeResults now) {
        for (KeyAccess.Read read : query.reads()) {
            if (!now.next()) {
                return read;
            }
            if (!read.equals(now.current())) {
                return KeyOrder.BYTES.compare(now.current().key(), read.key()) < 0 ? unseen(now) : read;
            }
        }
        return now.next() ? unseen(now) : null;
    }

    private static KeyAccess.Read unseen(RangeResults now) {
        return new KeyAccess.Read(now.current().key(), null);
    }
}
