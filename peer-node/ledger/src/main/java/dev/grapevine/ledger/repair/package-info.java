/**
 * Repairs a damaged ledger by building a new one. Blocks prove themselves by the hash chain, and private data by the hashes in the blocks. So
 * the repair reads the damaged database file by file, without its MANIFEST, and keeps whatever passes these checks.
 */
@NullMarked
package dev.grapevine.ledger.repair;

import org.jspecify.annotations.NullMarked;
