package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.Manifest;
import dev.grapevine.ledger.backup.PurgedBackups;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Describes the purges that concern the backups of a directory. It must see the newest backup first, which knows of the most purges. */
final class BackupPurges {
    private final PurgedBackups backups;
    private final Map<ChannelId, Long> newest = new HashMap<>();

    BackupPurges(BackupDirectory directory) {
        backups = new PurgedBackups(directory);
    }

    /** Adds a backup's purges to its JSON, and returns a line for each channel that has had one. */
    String describe(Manifest backup, ObjectNode json) throws IOException {
        ObjectNode channels = json.putObject("purges");
        StringBuilder lines = new StringBuilder();
        for (ChannelId channel : backup.heights().keySet()) {
            Optional<Long> erased = backups.purgedHeight(backup, channel);
            long own = erased.orElse(0L);
            long purged = newest.merge(channel, own, Math::max);
            channels.putObject(channel.name()).put("purged_height", purged).put("erased_height", own);
            if (own < purged) {
                lines.append("\n\t" + channel + " still holds purged data; the last purge is in block " + (purged - 1));
            } else if (purged > 0) {
                lines.append("\n\t" + channel + " is free of the data purged up to block " + (purged - 1));
            } else if (erased.isEmpty()) {
                lines.append(
                        "\n\t" + channel + " has a ledger of an earlier release, which may hold the data of any purge");
            }
        }
        return lines.toString();
    }
}
