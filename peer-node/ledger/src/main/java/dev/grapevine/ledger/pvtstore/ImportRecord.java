package dev.grapevine.ledger.pvtstore;

import dev.grapevine.ledger.rocks.StateNotes;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import org.rocksdb.RocksDBException;

/**
 * Records that the ledger has all that a replaced Go peer's files can give it, so that a start need not read them. A rebuild, a rollback and a
 * scan for missing sets delete the record, because old sets may be missing afterwards. A repaired ledger begins without it.
 */
public final class ImportRecord {
    /** The row is empty while an import runs. */
    private static final byte[] ROW = StateNotes.PRIVATE_IMPORT;

    private final PrivateTables tables;

    ImportRecord(PrivateTables tables) {
        this.tables = tables;
    }

    static void delete(PrivateBatch changes) throws RocksDBException {
        changes.batch.delete(changes.open.of(Table.NOTES), ROW);
    }

    public boolean isComplete() {
        return tables.chain.get(Table.NOTES, ROW).filter(row -> row.length > 0).isPresent();
    }

    /** Call this before an import looks at the ledger. */
    public void begin() {
        tables.write(changes -> changes.batch.put(changes.open.of(Table.NOTES), ROW, new byte[0]));
    }

    /** Completes the record, unless it has been deleted since {@link #begin}. */
    public void complete() {
        Runnable sync = tables.chain.laterSync();
        tables.write(changes -> {
            if (TableRows.get(changes.open, Table.NOTES, ROW) != null) {
                changes.batch.put(changes.open.of(Table.NOTES), ROW, new byte[1]);
            }
        });
        sync.run();
    }
}
