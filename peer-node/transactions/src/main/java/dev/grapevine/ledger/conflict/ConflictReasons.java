package dev.grapevine.ledger.conflict;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.RangeQuery;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.ledger.reason.Reason;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.StateStore;
import dev.grapevine.ledger.update.Updates;
import java.util.Objects;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/**
 * Explains conflicts at the moment when they are found, because private keys have no history to consult later.
 *
 * @param block the number of the block that is being validated
 * @param updates the changes of its valid transactions so far
 */
public record ConflictReasons(long block, StateStore state, Updates updates) {
    private record Change(Height by, boolean isDeletion) {}

    public Reason of(Conflict conflict) {
        Space space = conflict.space();
        KeyAccess.Read read = conflict.read();
        RangeQuery range = conflict.range();
        if (read == null) {
            return ofSummary(space, Objects.requireNonNull(range));
        }
        Height seen = read.version();
        String text = range == null
                ? "The transaction read " + ClientText.keyIn(space, read.key())
                        + (seen == null ? " when it did not exist" : " at version " + seen)
                : query(space, range) + " The first result that differs is the key " + ClientText.quoted(read.key())
                        + (seen == null
                                ? ", which the query did not find"
                                : ", which the query found at version " + seen);
        Change change = lastChange(space, read.key());
        boolean isWinner = change != null
                && (seen == null || change.by().block() == block || change.by().compareTo(seen) > 0);
        return new Reason(
                conflict.code(),
                text + ", but " + (change != null && isWinner ? won(change, seen) : withoutWinner(space, change, seen)),
                change != null && isWinner ? change.by() : null,
                Reason.Key.of(space, ClientText.key(space, read.key())));
    }

    private @Nullable Change lastChange(Space space, ByteString key) {
        StateEntry inBlock = updates.get(space, key);
        if (inBlock != null) {
            return new Change(inBlock.version(), inBlock.isDeletion());
        }
        Height version = state.version(space, key);
        if (version != null) {
            return new Change(version, false);
        }
        Height deletion = space.isPublic() && state.hasHistory() ? state.lastWrite(space, key) : null;
        return deletion == null ? null : new Change(deletion, true);
    }

    private String won(Change change, @Nullable Height seen) {
        String verb = change.isDeletion() ? "deleted" : seen == null ? "wrote" : "changed";
        return "transaction " + change.by() + " " + verb + " it " + distance(change.by()) + ".";
    }

    private String distance(Height winner) {
        long blocks = block - winner.block();
        return blocks == 0 ? "earlier in the same block" : blocks == 1 ? "1 block earlier" : blocks + " blocks earlier";
    }

    private String withoutWinner(Space space, @Nullable Change last, @Nullable Height seen) {
        if (last == null && space.isPublic() && !state.hasHistory()) {
            return "the key does not exist. This peer's key history was disabled or incomplete, so it cannot tell which"
                    + " transaction deleted the key.";
        }
        if (last == null) {
            return space.isPublic()
                    ? "the key does not exist, and this peer's history has no deletion of it."
                    : "the key does not exist. Private keys have no history, so this peer cannot tell whether it has"
                            + " expired, or which transaction deleted it.";
        }
        return last.by().equals(seen) && !last.isDeletion()
                ? "the query does not return it at that position. The recorded results are not those of this range."
                : "its last change in this ledger is by transaction " + last.by() + ". The endorser's ledger differs"
                        + " from this one, or the version is made up.";
    }

    private static String query(Space space, RangeQuery range) {
        return "The transaction queried the keys of " + ClientText.space(space) + " from "
                + (range.start().isEmpty() ? "the first" : ClientText.quoted(range.start())) + " to "
                + (range.end().isEmpty() ? "the last" : ClientText.quoted(range.end())) + ".";
    }

    private Reason ofSummary(Space space, RangeQuery range) {
        KeyAccess.Read newest = null;
        try (RangeResults now = new RangeResults(state, updates, space.namespace(), range)) {
            while (now.next()) {
                if (newest == null || version(now.current()).compareTo(version(newest)) > 0) {
                    newest = now.current();
                }
            }
        }
        return new Reason(
                TxValidationCode.PHANTOM_READ_CONFLICT,
                query(space, range)
                        + " The results differ now. The transaction records only a hash of them, so the first"
                        + " key that differs is unknown. "
                        + (newest == null
                                ? "The range is empty now."
                                : "The newest key in the range is " + ClientText.quoted(newest.key())
                                        + ", which transaction " + version(newest) + " wrote "
                                        + distance(version(newest)) + "."),
                null,
                Reason.Key.of(space, ClientText.of(range.start()) + " .. " + ClientText.of(range.end())));
    }

    private static Height version(KeyAccess.Read result) {
        return Objects.requireNonNull(result.version());
    }
}
