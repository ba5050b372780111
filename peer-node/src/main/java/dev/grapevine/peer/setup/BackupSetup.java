package dev.grapevine.peer.setup;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.BackupSeed;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.peer.config.LedgerSettings;
import dev.grapevine.peer.config.LoadedOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fills an empty data directory from {@code peer.setup.backup}. */
public record BackupSetup(LoadedOptions options) implements NodeRuntime.Preparation {
    private static final Logger log = LoggerFactory.getLogger(BackupSetup.class);

    @Override
    public void run(Progress progress) throws IOException {
        Optional<Path> configured = options.get(ServiceKeys.SETUP_BACKUP);
        Path data = options.nodeOptions().storage();
        BackupSeed.discardUnfinished(data);
        if (configured.isEmpty() || BackupSeed.hasBeenUsed(data)) {
            return;
        }
        List<String> damage = new ArrayList<>();
        Consumer<String> skip = why -> {
            log.warn("Skipping a damaged backup: {}", why);
            damage.add(why);
        };
        ConfiguredChannels channels = new ConfiguredChannels(options);
        for (BackupSeed seed : seeds(configured.get(), data, channels)) {
            if (!seed.isDue(data)) {
                continue;
            }
            // An unreadable list must not pass for an empty one, which takes all channels.
            if (!seed.isOwn() && channels.names().isEmpty() && !channels.blockFailures.isEmpty()) {
                throw new IOException(channels.blockFailures.get(0) + "; correct peer.setup.channels");
            }
            if (seed.into(data, progress, skip)) {
                return;
            }
        }
        // A start at block 0 would lose private data that the operator may still be able to save.
        if (!damage.isEmpty()) {
            throw new IOException(
                    damage.get(0) + "; no other backup is intact, so unset peer.setup.backup to start without one");
        }
        log.warn(
                "Not starting from a backup, because there is none that this peer can use: directory={}",
                configured.get());
    }

    /** The peer's own backups come first, because after a start from another peer's it cannot continue their series. */
    private List<BackupSeed> seeds(Path configured, Path data, ConfiguredChannels channels) {
        Map<ChannelId, ByteString> hashes = new TreeMap<>();
        channels.blocks.forEach(genesis -> hashes.put(genesis.channel(), genesis.hash()));
        Path own = LedgerSettings.backups(data, options.settings());
        MspId organisation = options.nodeOptions().identity().mspId();
        return Stream.of(own, configured)
                .distinct()
                .filter(root -> root.equals(configured) || FileLookup.existsUnchecked(root))
                .map(root -> new BackupSeed(
                        new BackupDirectory(root), organisation, channels.names(), hashes, root.equals(own)))
                .toList();
    }
}
