package dev.grapevine.ledger.state;

/** The database that the peers of a channel keep the world state in. The choice shows in the verdicts, because CouchDB cannot store everything. */
public enum StateDatabase {
    LEVELDB,
    COUCHDB
}
