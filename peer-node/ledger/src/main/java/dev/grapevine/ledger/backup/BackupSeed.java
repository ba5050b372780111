package dev.grapevine.ledger.backup;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.audit.AuditText;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.DurableFile;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.VerifiedLedger;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills a new peer's directory from a backup, after checking that it is of the peer's organisation and channels.
 *
 * @param genesisHashes the channels that the peer is to join, each with the hash of its block 0
 * @param isOwn whether these are the peer's own backups. Of another peer's, only those channels and the packages are taken
 */
public record BackupSeed(
        BackupDirectory backups, MspId organisation, Map<ChannelId, ByteString> genesisHashes, boolean isOwn) {
    private static final Logger LOG = LoggerFactory.getLogger(BackupSeed.class);

    /** Whether a peer has run in the directory. Its start must then not depend on the volume of the backups. */
    public static boolean hasBeenUsed(Path target) throws IOException {
        return new DurableFile(target.resolve(PeerBackup.FORMAT))
                .read()
                .filter(format -> !ByteString.copyFrom(format).equals(Restore.UNFINISHED))
                .isPresent();
    }

    /** Whether there is a backup, and the directory is empty or holds an unfinished restore. */
    public static boolean isDue(BackupDirectory backups, Path target) throws IOException {
        Optional<String> occupant = Restore.occupant(target, backups);
        if (occupant.isPresent()) {
            LOG.info("Not starting from a backup, because the data directory is not empty: entry={}", occupant.get());
            return false;
        }
        if (Files.notExists(backups.root()) || backups.numbers().isEmpty()) {
            LOG.warn("Not starting from a backup, because there is none: directory={}", backups.root());
            return false;
        }
        return true;
    }

    /** Restores the newest backup, or fails with the reason for which it does not suit. */
    public void into(Path target, Progress progress) throws IOException {
        Manifest newest = newest();
        requireOrganisation(newest);
        if (!isOwn && Collections.disjoint(newest.heights().keySet(), genesisHashes.keySet())) {
            throw refusal(
                    newest,
                    "has the channels " + newest.heights().keySet() + ", but peer.setup.channels names "
                            + genesisHashes.keySet());
        }
        Manifest taken = isOwn ? newest : sharedPart(newest);
        LOG.info(
                "Starting from a backup: directory={} number={} heights={} bytes={}",
                backups.root(),
                taken.number(),
                taken.heights(),
                taken.size());
        var unused = new Restore(backups, taken).into(target, progress, ledgers -> {
            for (VerifiedLedger ledger : ledgers) {
                approve(taken, ledger, target);
            }
        });
    }

    /** A backup of a single channel counts only if the peer wants no other. */
    private Manifest newest() throws IOException {
        Manifest last = backups.read(backups.numbers().get(0));
        return !isOwn && last.heights().keySet().containsAll(genesisHashes.keySet())
                ? last
                : backups.newest(Optional.empty());
    }

    private void requireOrganisation(Manifest backup) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (Manifest.Part part : backup.parts()) {
            if (part.path().equals(PeerBackup.MSP_ID)) {
                backups.content().read(part, bytes, read -> {});
            }
        }
        String owner = bytes.toString(StandardCharsets.UTF_8);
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
        heights.keySet().retainAll(genesisHashes.keySet());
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
            throw refusal(backup, "has a damaged ledger of channel " + channel + ": " + ledger.getDamage(0));
        }
        ByteString genesis = genesisHashes.get(channel);
        if (genesis == null) {
            return;
        }
        try (BlockStore store = BlockStore.open(channel, LedgerFile.DATABASE.in(target, channel))) {
            boolean isOther = !store.numberOf(genesis).equals(Optional.of(0L));
            if (isOther && store.base().height() == 0) {
                throw refusal(backup, "holds another channel of the name " + channel + ": its genesis block differs");
            }
            if (isOther && !isOwn) {
                throw refusal(
                        backup,
                        "cannot be checked against the genesis block of " + channel
                                + ": it is of another channel, or began with a snapshot");
            }
        }
    }

    private IOException refusal(Manifest backup, String why) {
        return new IOException("backup " + backup.number() + " in " + backups.root() + " " + why
                + "; correct or unset peer.setup.backup");
    }
}
