package dev.grapevine.ledger.pvtstore.rows;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.StateSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Compares a collection's hashes with its values in a snapshot, where the list of missing write sets may not show all that is lacking. */
public record HashSurvey(StateSnapshot snapshot, Space collection) {
    private static final int SLICE_ROWS = 1000;

    /** Returns the version of a key that has no value and is not excused. {@code isExcused} gets the key's hash and its version. */
    public Optional<Height> findLacking(BiPredicate<ByteString, Height> isExcused) {
        byte[] prefix = StateKeys.entry(collection, ByteString.EMPTY);
        List<Height> lacking = new ArrayList<>(1);
        List<byte[]> slice = new ArrayList<>();
        byte[] next = prefix;
        while (true) {
            snapshot.turns().requireWanted();
            byte[] from = next;
            boolean hasStopped =
                    snapshot.read((open, options) -> TableRows.any(open, options, Table.STATE, prefix, from, row -> {
                        StateEntry hashed = StateKeys.entry(open.db().get(open.of(Table.STATE), options, row));
                        if (!isExcused.test(StateKeys.key(row), hashed.version())
                                && !PrivateRows.matches(
                                        open.db().get(open.of(Table.PRIVATE_KEYS), options, row), hashed)) {
                            lacking.add(hashed.version());
                        }
                        slice.add(row);
                        return !lacking.isEmpty() || slice.size() == SLICE_ROWS;
                    }));
            if (!hasStopped || !lacking.isEmpty()) {
                return lacking.stream().findFirst();
            }
            next = PrivateRows.join(Iterables.getLast(slice), new byte[1]);
            slice.clear();
        }
    }

    /** Whether the peer stores any value of the collection, be it outdated. The shorter rows are mentions. */
    public boolean hasAnyValue() {
        byte[] prefix = StateKeys.entry(collection, ByteString.EMPTY);
        return snapshot.read((open, options) -> TableRows.any(
                open, options, Table.PRIVATE_KEYS, prefix, prefix, row -> row.length == prefix.length + Sha256.LENGTH));
    }
}
