package dev.grapevine.ledger.backup;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.backup.Manifest.Part;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.proto.ChannelId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells which backups hold purged data. A backup has no data of the purges that its ledger knew, and records the last of these. */
public record PurgedBackups(BackupDirectory backups) {
    static String path(ChannelId channel) {
        return ChannelBackup.LEDGERS + "/" + channel + "/purged";
    }

    /**
     * Returns the last block that had purged a key when the backup began, plus one, or 0 if there was none. The result is empty for a backup of
     * an earlier release, which may hold the data of any purge.
     */
    public Optional<Long> purgedHeight(Manifest backup, ChannelId channel) throws IOException {
        for (Part part : backup.parts()) {
            if (part.path().equals(path(channel))) {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                backups.content().read(part, bytes, size -> {});
                return Optional.of(Keys.number(bytes.toByteArray()));
            }
        }
        return Optional.empty();
    }

    /** Lists the backups of a channel that may hold data which blocks below a height have purged. A damaged backup is among them. */
    public List<Long> holding(ChannelId channel, long purgedHeight) throws IOException {
        List<Long> holding = new ArrayList<>();
        for (long number :
                purgedHeight > 0 && FileLookup.exists(backups.root()) ? backups.numbers() : List.<Long>of()) {
            try {
                Manifest backup = backups.read(number);
                if (backup.heights().containsKey(channel)
                        && purgedHeight(backup, channel).orElse(0L) < purgedHeight) {
                    holding.add(number);
                }
            } catch (ContentStore.DamagedException e) {
                holding.add(number);
            }
        }
        return holding;
    }
}
