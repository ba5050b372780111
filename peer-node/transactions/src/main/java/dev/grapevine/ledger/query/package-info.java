/**
 * JSON ("rich") queries in CouchDB's Mango language, answered as a Go peer with CouchDB 3.4.2 answers them: the same results in the same order,
 * with the same bookmarks and errors, because all of that is endorsed. A {@link dev.grapevine.ledger.query.Query} is parsed, the planner picks an
 * index, and a {@link dev.grapevine.ledger.query.QueryCursor} reads it from {@link dev.grapevine.ledger.query.Documents}. Nothing here knows how
 * documents are stored.
 */
@NullMarked
package dev.grapevine.ledger.query;

import org.jspecify.annotations.NullMarked;
