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
        Optional<BackupDirectory> backups =
                options.get(ServiceKeys.SETUP_BACKUP).map(BackupDirectory::new);
        Path data = options.nodeOptions().storage();
        if (backups.isEmpty() || !BackupSeed.isDue(backups.get(), data)) {
            return;
        }
        Map<ChannelId, ByteString> channels = new TreeMap<>();
        for (Path path : options.get(ServiceKeys.SETUP_CHANNELS)) {
            SetupFiles.genesisBlocks(path).forEach(genesis -> channels.put(genesis.channel(), genesis.hash()));
        }
        Path own = options.serviceSettings().backups().rootFor(data);
        boolean isOwn = Files.exists(own) && Files.isSameFile(own, backups.get().root());
        new BackupSeed(backups.get(), options.nodeOptions().identity().mspId(), channels, isOwn).into(data, progress);
        hasRestored = true;
    }

    public boolean hasRestored() {
        return hasRestored;
    }
}
