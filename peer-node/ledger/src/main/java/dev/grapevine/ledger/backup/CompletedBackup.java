package dev.grapevine.ledger.backup;

import java.util.Optional;

/**
 * The result of a backup.
 *
 * @param copiedBytes the bytes that were written; earlier backups already had the rest
 * @param warning the reason why old backups or their files were not deleted
 */
public record CompletedBackup(Manifest manifest, long copiedBytes, Optional<String> warning) {}
