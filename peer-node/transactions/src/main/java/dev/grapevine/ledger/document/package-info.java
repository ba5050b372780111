/**
 * Values of the world state as JSON documents, the way a Go peer with CouchDB sees them: how they are parsed, and the normal form in which reads
 * return them. Values can be nested 10,000 levels deep, so nothing here recurses over a value.
 */
@NullMarked
package dev.grapevine.ledger.document;

import org.jspecify.annotations.NullMarked;
