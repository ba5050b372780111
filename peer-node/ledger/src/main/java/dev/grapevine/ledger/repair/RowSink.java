package dev.grapevine.ledger.repair;

import dev.grapevine.ledger.rocks.Table;

/** Receives the rows that are found in the files of a damaged database. */
interface RowSink {
    /**
     * Takes one row.
     *
     * @param searched whether the row was found by searching behind damage. It may then be bytes inside a value, which a client has chosen
     */
    void add(Table table, byte[] key, byte[] value, boolean searched);
}
