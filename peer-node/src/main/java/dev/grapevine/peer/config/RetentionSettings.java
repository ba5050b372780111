package dev.grapevine.peer.config;

import dev.grapevine.proto.settings.LedgerKeys;
import dev.grapevine.proto.settings.SettingValues;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The keys below {@code ledger.retention}.
 *
 * @param blocks the number of newest blocks that each channel keeps at least; 0 keeps all blocks
 * @param archive the directory below which blocks are written before they are pruned
 */
public record RetentionSettings(int blocks, Optional<Path> archive) {
    /** Keeps all blocks. */
    public static final RetentionSettings OFF = new RetentionSettings(0, Optional.empty());

    /** @throws IllegalArgumentException if the number of blocks is negative */
    public RetentionSettings {
        if (blocks < 0) {
            throw new IllegalArgumentException("the number of blocks to keep is negative: " + blocks);
        }
    }

    static RetentionSettings of(SettingValues values) {
        return new RetentionSettings(
                values.get(LedgerKeys.RETENTION_BLOCKS), values.get(LedgerKeys.RETENTION_ARCHIVE_DIR));
    }
}
