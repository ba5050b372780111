package dev.grapevine.ledger.snapshot;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.ledger.store.StoreView.StateRecord;
import dev.grapevine.ledger.store.StoreView.Visitor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares a snapshot's public and hashed keys with those of another state after the same block, in one pass over both.
 *
 * <p>A peer with CouchDB exports JSON values in normal form, and hashed keys in the order of their base64 text. So values are compared in normal
 * form if the snapshot has that kind, and the other state's hashed keys are brought into the snapshot's order.
 */
public final class StateComparison {
    private static final int MAX_NAMED = 20;
    private static final Comparator<StateRecord> BY_SPACE = Comparator.comparing(StateRecord::space, KeyOrder.BYTES);
    private static final Comparator<StateRecord> BY_BYTES = BY_SPACE.thenComparing(StateRecord::key, KeyOrder.BYTES);
    private static final Comparator<StateRecord> BY_BASE64 = BY_SPACE.thenComparing(
            row -> Base64.getEncoder().encodeToString(row.key().toByteArray()));

    private final Snapshot snapshot;
    private final String snapshotName;
    private final String otherName;
    private final boolean isCouchDb;
    private final List<String> differences = new ArrayList<>();
    private long keys;
    private long differentKeys;

    /**
     * The result of a comparison.
     *
     * @param keys the number of keys that are in either state
     * @param differences a sentence for each of the first keys that differ. It does not show their values
     */
    public record Result(long keys, long differentKeys, List<String> differences) {}

    private interface State {
        void entries(Visitor<StateRecord> visitor) throws IOException;
    }

    private StateComparison(Snapshot snapshot, String snapshotName, String otherName) {
        this.snapshot = snapshot;
        this.snapshotName = snapshotName;
        this.otherName = otherName;
        this.isCouchDb = snapshot.metadata().isOfCouchDb();
    }

    /**
     * Compares two snapshots, which the result names by their directories.
     *
     * @param scratch a directory for a temporary file with the hashed keys of one collection
     * @throws IOException also if the snapshots are not of the same block
     */
    public static Result of(Snapshot one, Snapshot other, Path scratch) throws IOException {
        boolean isOtherCouchDb = other.metadata().isOfCouchDb();
        if (isOtherCouchDb && !one.metadata().isOfCouchDb()) {
            return of(other, one, scratch);
        }
        StateComparison comparison = new StateComparison(
                one, one.directory().toString(), other.directory().toString());
        State state = visitor -> {
            other.publicState(visitor);
            other.hashes(visitor);
        };
        return comparison.run(state, other.metadata().last(), isOtherCouchDb, scratch);
    }

    /**
     * Compares a Go peer's snapshot with a ledger's state, like {@link #of(Snapshot, Snapshot, Path)}.
     *
     * @param last the last block in {@code view}
     */
    public static Result of(Snapshot ofGoPeer, StoreView view, LastBlock last, Path scratch) throws IOException {
        return new StateComparison(ofGoPeer, "the Go peer's snapshot", "Grapevine's state")
                .run(view::entries, last, false, scratch);
    }

    private Result run(State other, LastBlock last, boolean hasBase64Order, Path scratch) throws IOException {
        requireSameBlock(last);
        try (StateReader publicKeys = snapshot.reader(SnapshotWriter.PUBLIC_STATE);
                StateReader hashedKeys = snapshot.reader(SnapshotWriter.HASHES)) {
            Merge ofPublic = new Merge(publicKeys, BY_BYTES);
            Merge ofHashed = new Merge(hashedKeys, isCouchDb ? BY_BASE64 : BY_BYTES);
            try (Base64Order reordered = isCouchDb && !hasBase64Order
                    ? new Base64Order(scratch, (space, row) -> ofHashed.add(StateReader.parse(space, row)))
                    : null) {
                other.entries(row -> {
                    if (Space.ofQualifiedName(row.space()).isPublic()) {
                        ofPublic.add(row);
                    } else if (reordered == null) {
                        ofHashed.add(row);
                    } else {
                        reordered.add(
                                row.space(),
                                row.key(),
                                SnapshotWriter.record(row, row.entry().value()));
                    }
                });
                if (reordered != null) {
                    reordered.finish();
                }
            }
            ofPublic.skipTo(null);
            ofHashed.skipTo(null);
        }
        return new Result(keys, differentKeys, List.copyOf(differences));
    }

    private void requireSameBlock(LastBlock other) throws IOException {
        LastBlock last = snapshot.metadata().last();
        if (last.number() != other.number()) {
            throw new IOException(snapshotName + " is of block " + last.number() + ", and " + otherName
                    + " is of block " + other.number() + "; only states after the same block can be compared");
        }
        if (!last.hash().equals(other.hash())) {
            throw new IOException(snapshotName + " and " + otherName + " belong to different chains, because block "
                    + last.number() + " has different hashes");
        }
    }

    /** Pairs the keys of one of the snapshot's files with the other state's keys, which arrive in the same order. */
    private final class Merge {
        private final StateReader reader;
        private final Comparator<StateRecord> order;
        private @Nullable StateRecord next;

        Merge(StateReader reader, Comparator<StateRecord> order) throws IOException {
            this.reader = reader;
            this.order = order;
            this.next = reader.next();
        }

        void add(StateRecord other) throws IOException {
            skipTo(other);
            keys++;
            if (next != null && order.compare(next, other) == 0) {
                compare(next, other.entry());
                next = reader.next();
            } else {
                differs(other, onlyIn(otherName, other));
            }
        }

        /** Reports the snapshot's keys before a key as absent from the other state. Null stands for the end. */
        void skipTo(@Nullable StateRecord end) throws IOException {
            while (next != null && (end == null || order.compare(next, end) < 0)) {
                keys++;
                differs(next, onlyIn(snapshotName, next));
                next = reader.next();
            }
        }
    }

    private static String onlyIn(String name, StateRecord row) {
        return "is only in " + name + ", with version " + row.entry().version();
    }

    private void compare(StateRecord row, StateEntry other) {
        StateEntry entry = row.entry();
        if (!entry.version().equals(other.version())) {
            differs(
                    row,
                    "has version " + entry.version() + " in " + snapshotName + ", and " + other.version() + " in "
                            + otherName);
        } else if (!isSameValue(row, other.value())) {
            differs(row, "has different values with the same version " + entry.version());
        } else if (!entry.metadata().equals(other.metadata())) {
            differs(row, "has different metadata with the same version " + entry.version());
        }
    }

    /** A snapshot does not name its release. The first library gives a value and both of its normal forms the same form. */
    private boolean isSameValue(StateRecord row, ByteString other) {
        ByteString value = row.entry().value();
        return value.equals(other)
                || (isCouchDb
                        && Space.ofQualifiedName(row.space()).isPublic()
                        && Document.normalForm(value, JsonLibrary.FIRST)
                                .equals(Document.normalForm(other, JsonLibrary.FIRST)));
    }

    private void differs(StateRecord row, String how) {
        differentKeys++;
        if (differences.size() < MAX_NAMED) {
            String key = ClientText.keyIn(Space.ofQualifiedName(row.space()), row.key());
            differences.add(Character.toUpperCase(key.charAt(0)) + key.substring(1) + " " + how + ".");
        }
    }
}
