/**
 * Backups of a peer's directory. A backup is a manifest that lists files by their SHA-256 hashes, and the backups in one directory share the
 * stored content. RocksDB's own backup engine is not used: it keeps the database open while it copies, which would block a reopening after a
 * disk error and the leaving of a channel, and it can hold no files other than the database's.
 */
@NullMarked
package dev.grapevine.ledger.backup;

import org.jspecify.annotations.NullMarked;
