package dev.grapevine.ledger.state;

import dev.grapevine.proto.api.PublicApi;

/**
 * The kind of state database that a channel's peers use. It affects validation codes, because CouchDB cannot store
 * every key and value.
 */
@PublicApi
public enum StateDatabase {
    LEVELDB,
    COUCHDB
}
