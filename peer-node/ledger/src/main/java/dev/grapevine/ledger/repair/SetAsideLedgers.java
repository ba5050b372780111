package dev.grapevine.ledger.repair;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.audit.AuditText;
import dev.grapevine.ledger.backup.ClosedHeight;
import dev.grapevine.ledger.backup.InPlaceRestore;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.Replacement;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The other databases of a channel in a peer's directory. They may be damaged, so they are not searched: each may hold any purged value.
 *
 * @param data the peer's directory
 */
public record SetAsideLedgers(Path data, ChannelId channel) {
    private static final Logger LOG = LoggerFactory.getLogger(SetAsideLedgers.class);

    /** Says why a ledger may lack something that an earlier copy of it has; empty if it is whole. */
    public static Optional<String> doubt(Optional<RocksLedger> open) {
        if (open.isEmpty()) {
            return Optional.of("is not open");
        }
        return Stream.of(
                        Condition.DAMAGED,
                        Condition.UNWRITABLE,
                        Condition.FORKED,
                        Condition.VALIDATING,
                        Condition.VALIDATION_STOPPED,
                        Condition.ROLLED_BACK,
                        Condition.RESTORED,
                        Condition.IMPORTING,
                        Condition.LACKS_ARCHIVE,
                        Condition.SCANNING)
                .filter(open.get().conditions()::has)
                .map(Condition::phrase)
                .findFirst();
    }

    /** Deletes the databases that restores and repairs have replaced, once the open ledger lacks nothing. Returns why one remains. */
    public Optional<String> erase(Optional<RocksLedger> open, boolean isRequested) throws IOException {
        List<Path> replaced = replaced();
        Optional<String> lack =
                replaced.isEmpty() ? Optional.empty() : doubt(open).or(() -> lack(open.orElseThrow()));
        if (lack.isPresent()) {
            return Optional.of(
                    replaced.get(0) + " may have the only copy of other data while the channel " + lack.get());
        }
        Replacement.DELETING.lock();
        try {
            return delete(replaced, open, isRequested);
        } finally {
            Replacement.DELETING.unlock();
        }
    }

    private Optional<String> delete(List<Path> replaced, Optional<RocksLedger> open, boolean isRequested)
            throws IOException {
        for (Path directory : replaced) {
            if (!FileLookup.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
                // The repair has deleted it during the audit.
                continue;
            }
            // A repair sets only the database aside, and a restore the directory around it.
            Path inner = LedgerFile.DATABASE.in(directory);
            ClosedHeight height = ClosedHeight.of(directory, FileLookup.exists(inner) ? inner : directory);
            if (height.atLeast() > open.orElseThrow().chain().height()) {
                return Optional.of(
                        directory + " has " + height.atLeast() + " blocks, which is more than the channel has now");
            }
            if (!height.isCertain() && !isRequested) {
                return Optional.of(directory
                        + " may have more blocks than the channel; 'grapevine ledger erase' deletes it anyway");
            }
            PrivateFiles.deleteTree(directory);
            ChannelFolders.sync(directory.toAbsolutePath().resolveSibling(""));
            LOG.info(
                    "Deleted a replaced ledger, because it may hold purged data: channel={} directory={}",
                    channel,
                    directory);
        }
        return inUseOrOperators();
    }

    private List<Path> replaced() throws IOException {
        List<Path> replaced = new ArrayList<>(
                Replacement.of(LedgerFile.DATABASE.in(data, channel)).replaced());
        for (Path aside : InPlaceRestore.allAside(data)) {
            // On a volume of their own, the ledgers are set aside there, without the level "ledgers".
            boolean isAmongLedgers = !data.resolve(aside.getFileName()).equals(aside);
            Path ledger = (isAmongLedgers ? aside : LedgerFile.rootIn(aside)).resolve(channel.name());
            if (FileLookup.exists(ledger)) {
                replaced.add(ledger);
            }
        }
        return replaced;
    }

    private static Optional<String> lack(RocksLedger ledger) {
        ChannelPrivateData privateData = ledger.privateData().orElseThrow();
        if (ledger.audit().state().chain().historyStart() > 0) {
            return Optional.of("lacks the history before its snapshot");
        }
        boolean isWhole = privateData.missingCounts().stream().allMatch(count -> count.sets() == 0)
                && new AuditText(privateData.audit(bytes -> ledger.requireOpen())).isComplete();
        return isWhole ? Optional.empty() : Optional.of("lacks private data");
    }

    /** The peer deletes neither the links from which it writes a snapshot, nor what an operator has copied or moved. */
    private Optional<String> inUseOrOperators() throws IOException {
        for (Path request : FileLookup.entries(LedgerFile.SNAPSHOT_REQUESTS.in(data, channel))) {
            if (FileLookup.exists(LedgerFile.DATABASE.in(request))) {
                return Optional.of("a snapshot is being written from the files in " + request);
            }
        }
        for (Path other : FileLookup.entries(LedgerFile.rootIn(data))) {
            if (!other.endsWith(channel.name())
                    && FileLookup.isDirectory(other)
                    && ChannelFolders.holds(other, channel)
                    && (FileLookup.exists(LedgerFile.DATABASE.in(other))
                            || !new Replacement(other).replaced().isEmpty())) {
                return Optional.of(other + " has an earlier ledger of the channel, which only an operator may delete");
            }
        }
        return Optional.empty();
    }
}
