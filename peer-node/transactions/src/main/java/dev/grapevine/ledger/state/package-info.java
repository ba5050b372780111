/**
 * The world state: the last value, metadata and version of every key, and the port behind which it is stored.
 *
 * <p>Keys are ordered by their bytes everywhere, as Fabric orders them: the order of Java's strings is another.
 */
@NullMarked
package dev.grapevine.ledger.state;

import org.jspecify.annotations.NullMarked;
