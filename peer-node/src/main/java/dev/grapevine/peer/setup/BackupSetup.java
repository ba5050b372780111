package dev.grapevine.peer.setup;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.BackupSeed;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.settings.ServiceKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Fills an empty data directory from {@code peer.setup.backup}. */
public final class BackupSetup implements NodeRuntime.Preparation {
    private final PeerOptions options;
    private volatile boolean hasRestored;

    public BackupSetup(PeerOptions options) {
        this.options = options;
    }

    @Override
    public void run(Progress progress) throws IOException {
        Optional<Path> configured = options.get(ServiceKeys.SETUP_BACKUP);
        Path data = options.nodeOptions().storage();
        if (configured.isEmpty() || BackupSeed.hasBeenUsed(data)) {
            return;
        }
        BackupDirectory own =
                new BackupDirectory(options.serviceSettings().backups().rootFor(data));
        // After a start from another peer's backup, the peer could not continue its own series.
        boolean isOwn = Files.isDirectory(own.root()) && !own.numbers().isEmpty();
        BackupDirectory backups = isOwn ? own : new BackupDirectory(configured.get());
        if (!BackupSeed.isDue(backups, data)) {
            return;
        }
        Map<ChannelId, ByteString> channels = new TreeMap<>();
        for (Path path : options.get(ServiceKeys.SETUP_CHANNELS)) {
            SetupFiles.genesisBlocks(path).forEach(genesis -> channels.put(genesis.channel(), genesis.hash()));
        }
        new BackupSeed(backups, options.nodeOptions().identity().mspId(), channels, isOwn).into(data, progress);
        hasRestored = true;
    }

    public boolean hasRestored() {
        return hasRestored;
    }
}
