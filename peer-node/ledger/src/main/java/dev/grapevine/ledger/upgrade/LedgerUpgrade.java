package dev.grapevine.ledger.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import java.util.List;

/**
 * Migrates a database that has just been opened and checked. Each step recognises old data by its shape, so a crash
 * only repeats it. A step spells out its keys, because it must stay the same when the live code changes.
 *
 * @param height of the chain
 */
public record LedgerUpgrade(ChannelDatabase database, long height) {
    /** Runs the steps in their order. {@link TableUpgrade} comes last, in the background of a running peer. */
    public void run() {
        dropTransactionTable();
        discardShortCounts();
        convertErasureOrders();
    }

    /** Format 1 had its own table of transaction IDs. Validation indexes the IDs of these blocks again. */
    private void dropTransactionTable() {
        if (database.use(RocksTables::hasObsolete)) {
            database.write((open, batch) -> batch.put(open.of(Table.NOTES), key("indexed-from"), Keys.number(height)));
            database.run(RocksTables::dropObsolete);
        }
    }

    /** A total of two numbers has no index of the missing write sets. Without its mark, both are computed anew. */
    private void discardShortCounts() {
        database.run(open -> TableRows.each(open, Table.NOTES, key("missing-total/"), (total, row) -> {
            if (row.length < 3 * Long.BYTES) {
                database.write((same, batch) -> batch.delete(open.of(Table.NOTES), key("missing-counted")));
            }
        }));
    }

    /** The first orders noted no prefixes, so they stand for all rows. */
    private void convertErasureOrders() {
        for (String order : List.of("erasure-ordered", "erasure-begun")) {
            if (database.get(Table.NOTES, key(order)).isPresent()) {
                database.write((open, batch) -> {
                    batch.delete(open.of(Table.NOTES), key(order));
                    byte[] sequence = Keys.number(open.db().getLatestSequenceNumber());
                    for (String row : List.of("erasure/sets/", "erasure/keys/", "erasure/order")) {
                        batch.put(open.of(Table.NOTES), key(row), sequence);
                    }
                });
            }
        }
    }

    private static byte[] key(String name) {
        return name.getBytes(UTF_8);
    }
}
