package dev.grapevine.ledger.repair;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.backup.InPlaceRestore;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.privatedata.OldCopies.Order;
import dev.grapevine.ledger.privatedata.OldCopies.Purges;
import dev.grapevine.ledger.privatedata.OldCopies.Remaining;
import dev.grapevine.ledger.privatedata.OldCopy;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.pvtstore.CopyProof;
import dev.grapevine.ledger.pvtstore.CopyProof.Removed;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The other databases of a channel in a peer's directory.
 *
 * @param data the peer's directory
 */
public record SetAsideLedgers(Path data, ChannelId channel) {
    private static final Logger LOG = LoggerFactory.getLogger(SetAsideLedgers.class);

    /** Imports the private data of the databases that restores and repairs have replaced, and deletes those with purged or expired data. */
    public Remaining erase(Optional<RocksLedger> open, Purges purges) throws IOException {
        boolean hasPurges = purges.height() > 0;
        Optional<CopyProof> proof = open.flatMap(RocksLedger::privateData).map(ChannelPrivateData::copyProof);
        Remaining remaining = Remaining.NOTHING;
        for (Path directory : replaced()) {
            Optional<String> doubt = proof.map(CopyProof::doubt).orElse(Optional.of("is not open"));
            remaining = remaining.and(
                    doubt.isPresent()
                            ? Remaining.waiting(
                                    directory + " cannot be checked while the channel " + doubt.get(),
                                    hasPurges,
                                    purges)
                            : erase(directory, proof.orElseThrow(), purges));
        }
        Optional<String> other = hasPurges ? inUseOrOperators() : Optional.empty();
        return other.isPresent() ? remaining.and(Remaining.because(other.get(), true)) : remaining;
    }

    private Remaining erase(Path directory, CopyProof proof, Purges purges) throws IOException {
        Replacement.DELETING.lock();
        try {
            if (!FileLookup.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
                // A repair has deleted it meanwhile.
                return Remaining.NOTHING;
            }
            Removed removed = Removed.NOTHING;
            for (OldCopy copy : databasesIn(directory)) {
                removed = removed.or(proof.search(copy, purges));
            }
            Optional<String> loss =
                    removed == Removed.NOTHING ? Optional.empty() : delete(channel, directory, proof, purges.order());
            return loss.isPresent()
                    ? Remaining.because(CopyProof.obstacle(directory, removed, loss.get()), removed.isPurged())
                    : Remaining.NOTHING;
        } finally {
            Replacement.DELETING.unlock();
        }
    }

    /** Deletes those of the databases that repairs have replaced of which the open ledger lacks nothing. */
    public void deleteRepaired(RocksLedger open) throws IOException {
        deleteRepaired(channel, repairs(), open.privateData().orElseThrow().copyProof());
    }

    static void deleteRepaired(ChannelId channel, Replacement repairs, CopyProof proof) throws IOException {
        Replacement.DELETING.lock();
        try {
            for (Path directory : repairs.replaced()) {
                Optional<String> reason;
                try {
                    reason = proof.doubt().map(doubt -> "the channel " + doubt);
                    if (reason.isEmpty()) {
                        reason = delete(channel, directory, proof, Order.REQUESTED)
                                .map(loss -> "only it has " + loss);
                    }
                } catch (IOException e) {
                    // The repair has succeeded, and its result lists the directory.
                    reason = Optional.of(Printable.reason(e));
                }
                reason.ifPresent(text -> LOG.warn(
                        "Keeping a replaced ledger: channel={} directory={} reason={}", channel, directory, text));
            }
        } finally {
            Replacement.DELETING.unlock();
        }
    }

    /** Returns the loss for which the directory stays. */
    private static Optional<String> delete(ChannelId channel, Path directory, CopyProof proof, Order order)
            throws IOException {
        List<String> losses = new ArrayList<>();
        for (OldCopy copy : databasesIn(directory)) {
            proof.loss(copy, order).ifPresent(losses::add);
        }
        if (!losses.isEmpty() && order != Order.LOSS_ACCEPTED) {
            return Optional.of(String.join(" and ", losses));
        }
        Replacement.delete(directory);
        LOG.info("Deleted a replaced ledger: channel={} directory={} acceptedLosses={}", channel, directory, losses);
        return Optional.empty();
    }

    /** A repair sets only the database aside. A restore takes the directory around it, with the databases of earlier repairs. */
    private static List<OldCopy> databasesIn(Path directory) throws IOException {
        List<OldCopy> databases = new ArrayList<>();
        for (Path parent : List.of(directory, LedgerFile.REPAIRED.in(directory))) {
            if (FileLookup.isDirectory(directory) && FileLookup.exists(LedgerFile.DATABASE.in(parent))) {
                databases.add(new ReplacedDatabase(parent, LedgerFile.DATABASE.in(parent)));
            }
        }
        if (FileLookup.isDirectory(directory)) {
            new Replacement(directory).replaced().forEach(old -> databases.add(new ReplacedDatabase(old, old)));
        }
        return databases.isEmpty() ? List.of(new ReplacedDatabase(directory, directory)) : databases;
    }

    private Replacement repairs() {
        return Replacement.of(LedgerFile.DATABASE.in(data, channel));
    }

    private List<Path> replaced() throws IOException {
        List<Path> replaced = new ArrayList<>(repairs().replaced());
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
