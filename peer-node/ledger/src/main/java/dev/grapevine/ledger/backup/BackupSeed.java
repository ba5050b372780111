package dev.grapevine.ledger.backup;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.audit.AuditText;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.VerifiedLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills a new peer's directory from a backup, after checking that it is of the peer's organisation and channels.
 *
 * @param channels the channels that the peer is to join; empty for all that a backup has
 * @param genesisHashes the hash of block 0 of each channel for which it is known
 * @param isOwn whether these are the peer's own backups. Of another peer's, only those channels and the packages are taken
 */
public record BackupSeed(
        BackupDirectory backups,
        MspId organisation,
        Set<ChannelId> channels,
        Map<ChannelId, ByteString> genesisHashes,
        boolean isOwn) {
    private static final Logger LOG = LoggerFactory.getLogger(BackupSeed.class);

    /** Whether a peer has run in the directory. Its start must then not depend on the volume of the backups. */
    public static boolean hasBeenUsed(Path target) throws IOException {
        return new DurableFile(target.resolve(PeerBackup.FORMAT))
                .read()
                .filter(format -> !ByteString.copyFrom(format).equals(Restore.UNFINISHED))
                .isPresent();
    }

    /** Removes what a start has left that was killed during its restore. An operator's unfinished restore stays. */
    public static void discardUnfinished(Path target) throws IOException {
        if (new RestoreMark(target).isBy(RestoreMark.Author.SETUP)) {
            Restore.discardUnfinished(target);
        }
    }

    /** Whether there is a backup, and the directory is empty or holds an unfinished restore. */
    public boolean isDue(Path target) throws IOException {
        if (!FileLookup.exists(backups.root()) || backups.numbers().isEmpty()) {
            return false;
        }
        Optional<String> occupant = Restore.occupant(target, backups);
        occupant.ifPresent(entry ->
                LOG.info("Not starting from a backup, because the data directory is not empty: entry={}", entry));
        return occupant.isEmpty();
    }

    /**
     * Restores the newest backup that is intact. A failure leaves the directory empty.
     *
     * @param damage is told why a backup is skipped
     * @return false if no intact backup has one of the channels
     * @throws IOException if a backup is of another organisation or network, or a disk fails
     */
    public boolean into(Path target, Progress progress, Consumer<String> damage) throws IOException {
        for (Manifest backup : candidates(damage)) {
            try {
                restore(backup, target, progress);
                return true;
            } catch (ContentStore.DamagedException e) {
                damage.accept("backup " + backup.number() + " in " + backups.root() + " is damaged: " + e.getMessage());
            } finally {
                discardUnfinished(target);
            }
        }
        return false;
    }

    /** A backup of a single channel comes last, unless the peer wants no other. */
    private List<Manifest> candidates(Consumer<String> damage) throws IOException {
        List<Manifest> all = new ArrayList<>();
        for (long number : backups.numbers()) {
            try {
                all.add(backups.read(number));
            } catch (ContentStore.DamagedException e) {
                damage.accept(Printable.reason(e));
            }
        }
        return all.stream()
                .filter(backup -> isOwn || backup.heights().keySet().stream().anyMatch(this::isWanted))
                .sorted(Comparator.comparing(backup -> backup.only().isPresent()
                        && (isOwn || !backup.heights().keySet().equals(channels))))
                .flatMap(backup -> Stream.of(completed(backup, all), backup).distinct())
                .toList();
    }

    private boolean isWanted(ChannelId channel) {
        return isOwn || channels.isEmpty() || channels.contains(channel);
    }

    /** Adds the channels that only other backups have. A channel that a later backup of all channels lacks has been left. */
    private Manifest completed(Manifest base, List<Manifest> newestFirst) {
        NavigableMap<ChannelId, Long> heights = new TreeMap<>(base.heights());
        List<Manifest.Part> parts = new ArrayList<>(base.parts());
        for (Manifest single : newestFirst.stream()
                .takeWhile(backup -> backup.only().isPresent())
                .toList()) {
            single.heights().forEach((channel, height) -> {
                if (isWanted(channel) && heights.putIfAbsent(channel, height) == null) {
                    single.parts().stream()
                            .filter(part -> part.path().startsWith(ChannelBackup.LEDGERS + "/"))
                            .forEach(parts::add);
                }
            });
        }
        return new Manifest(base.number(), base.source(), base.time(), base.only(), heights, base.directories(), parts);
    }

    private void restore(Manifest backup, Path target, Progress progress) throws IOException {
        requireOrganisation(backup);
        Manifest taken = isOwn ? backup : sharedPart(backup);
        LOG.info(
                "Starting from a backup: directory={} number={} heights={} bytes={}",
                backups.root(),
                taken.number(),
                taken.heights(),
                taken.size());
        var unused = new Restore(backups, taken).into(target, progress, RestoreMark.Author.SETUP, ledgers -> {
            for (VerifiedLedger ledger : ledgers) {
                approve(taken, ledger, target);
            }
        });
    }

    private void requireOrganisation(Manifest backup) throws IOException {
        String owner = new Restore(backups, backup).organisation();
        if (owner.isEmpty()) {
            throw refusal(
                    backup,
                    "is of an earlier version, which did not record its organisation. 'grapevine ledger backup restore' accepts it");
        }
        if (!owner.equals(organisation.name())) {
            throw refusal(backup, "belongs to " + Printable.of(owner) + ", and this peer to " + organisation);
        }
    }

    /** Leaves out the other peer's votes, shared data, series of backups, marks and snapshot requests. */
    private Manifest sharedPart(Manifest backup) {
        NavigableMap<ChannelId, Long> heights = new TreeMap<>(backup.heights());
        heights.keySet().removeIf(channel -> !isWanted(channel));
        Predicate<String> isShared = path -> path.equals(PeerBackup.FORMAT)
                || path.startsWith(PeerBackup.PACKAGES + "/")
                || heights.keySet().stream()
                        .anyMatch(channel -> path.startsWith(ChannelBackup.LEDGERS + "/" + channel + "/"));
        return new Manifest(
                backup.number(),
                backup.source(),
                backup.time(),
                backup.only(),
                heights,
                List.of(),
                backup.parts().stream()
                        .filter(part -> isShared.test(part.path()))
                        .toList());
    }

    private void approve(Manifest backup, VerifiedLedger ledger, Path target) throws IOException {
        ChannelId channel = new ChannelId(ledger.getChannel());
        new AuditText(ledger.getPrivateState()).logFaults(LOG, channel);
        if (ledger.getDamageCount() > 0) {
            throw new ContentStore.DamagedException(
                    "it has a damaged ledger of channel " + channel + ": " + ledger.getDamage(0));
        }
        ByteString genesis = genesisHashes.get(channel);
        if (genesis == null) {
            return;
        }
        try (BlockStore store = BlockStore.open(channel, LedgerFile.DATABASE.in(target, channel))) {
            boolean isOther = !store.numberOf(genesis).equals(Optional.of(0L));
            if (isOther && store.historyStart() == 0) {
                throw refusal(backup, "holds another channel of the name " + channel + ": its genesis block differs");
            }
            if (isOther && !isOwn) {
                LOG.warn(
                        "Cannot compare a backup with the genesis block, because its ledger began with a snapshot: channel={}",
                        channel);
            }
        }
    }

    private IOException refusal(Manifest backup, String why) {
        return new IOException("backup " + backup.number() + " in " + backups.root() + " " + why
                + "; correct or unset peer.setup.backup");
    }
}
