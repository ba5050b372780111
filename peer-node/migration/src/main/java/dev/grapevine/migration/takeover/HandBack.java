package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.HeldSets;
import dev.grapevine.ledger.pvtstore.PrivateHistory;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.ChannelMarks;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives a replaced Go peer the private data that has been stored since it stopped, so that it can run again. This is the only operation that
 * adds to the Go peer's directory. The caller holds the locks of both peers.
 *
 * <p>It adds one file for each channel to {@code transientstore}, with the permissions of the files there, and its heap
 * use is bounded.
 *
 * <p>Some write sets are of no use to the Go peer. It takes a write set from its transient store only if the set is
 * complete, so a purge spoils it. For a pruned block that cannot be told, so the keys are listed if the collection has
 * had a later purge. The Go peer reads its transient store only at the commit, and does not look for a write set that
 * is older than its organisation's membership. The store is keyed by transaction ID, which only the block has.
 *
 * <p>The list of keys that will differ leaves out writes to a collection after the organisation has left it, because a
 * Go peer keeps its old values in that case anyway.
 *
 * <p>A write set also cannot be handed back if it has expired, if this peer lacks it, if the Go peer has already
 * committed its block without it, or if its block lies before a snapshot or was rolled back.
 */
public final class HandBack {
    /** LevelDB ignores a directory of this name. */
    private static final String SCRATCH = "grapevine-scratch";

    private final GoPeerFolder goPeer;
    private final ChannelFolders folders;
    private final Predicate<ChannelId> hasForked;

    /** Why the Go peer will not have a write set. */
    public enum Obstacle {
        /** A purge has removed some keys, and the Go peer takes from its transient store only what has the hash of the whole write set. */
        PARTLY_PURGED,
        /** The Go peer has committed the block without the write set, and does not look into its transient store for it again. */
        ALREADY_COMMITTED,
        /** The block lies before a snapshot or was removed by a rollback, so the transaction's ID is unknown. */
        NO_BLOCK,
        /** The write set has expired here. One of its keys may have been renewed. */
        EXPIRED,
        /** This peer lacks the write set too. */
        MISSING,
        /** The organisation joined the collection later, so the Go peer does not look for the write set when it commits the block. */
        NOT_A_MEMBER,
        /** The write set was handed back, but its block is pruned, and the Go peer ignores it if a purge has removed one of its keys. */
        PRUNED,
        /** The write set was not found when the transient store was read back. */
        NOT_WRITTEN
    }

    /** How a key on the Go peer will differ from ours. */
    public enum Difference {
        /** The Go peer cannot read the current value. */
        UNREADABLE,
        /** Its range queries return an earlier value. */
        OUTDATED,
        /** Its range queries return a key that is deleted. */
        NOT_DELETED
    }

    /**
     * A private key that the Go peer will have wrong, unless another member sends it a write set.
     *
     * @param set the write set that the Go peer lacks
     * @param key the plain key, which is confidential; empty if only its hash is known
     */
    public record WrongKey(SetId set, ByteString keyHash, ByteString key, Difference difference, Obstacle obstacle) {}

    /**
     * Numbers of write sets at the end of a hand-back.
     *
     * @param goHeight the first block for which the Go peer will need private data
     * @param committed added for committed transactions
     * @param uncommitted added from the transient store
     * @param repeated added by an earlier run
     * @param purged left out because one of their keys is purged
     * @param missing of blocks from {@code goHeight} on, which this peer lacks itself
     */
    public record Summary(long goHeight, long committed, long uncommitted, long repeated, long purged, long missing) {}

    /** Receives the results for a channel, in the order of these methods. */
    public interface Report {
        /** The write sets are durably in the Go peer's transient store. */
        void handedBack(Summary summary);

        void wrong(WrongKey key);

        /** The check is complete. The Go peer will remove this number of deleted values without their write sets. */
        void checked(long removals);
    }

    /**
     * Prepares a hand-back in a {@code peer.fileSystemPath}.
     *
     * @param hasForked whether this peer's validation of a channel is known to differ from other peers'
     * @throws IOException if no Go peer has run there
     */
    public HandBack(Path directory, Predicate<ChannelId> hasForked) throws IOException {
        this.hasForked = hasForked;
        this.goPeer = new GoPeerFolder(directory);
        goPeer.finishDeletion();
        // An erasure leaves the directories of the Go peer's databases empty.
        if (FileLookup.isDirectory(goPeer.transientStore())
                && !FileLookup.exists(goPeer.transientStore().resolve("CURRENT"))
                && goPeer.channels().isEmpty()
                && LevelDbFiles.withEntries(goPeer.transientStore()).isEmpty()) {
            LevelDbFiles.createIfAbsent(goPeer.expirySchedule());
            LevelDbFiles.createIfAbsent(goPeer.transientStore());
        }
        if (!FileLookup.isRegularFile(goPeer.transientStore().resolve("CURRENT"))) {
            throw new IOException("there is no transient store of a Go peer in " + goPeer.transientStore()
                    + "; check peer.fileSystemPath");
        }
        this.folders = ChannelFolders.open(LedgerFile.rootIn(directory));
    }

    /** The joined channels, also those that the Go peer has yet to join, and the left channels that it still has. */
    public List<ChannelId> channels() throws IOException {
        return Stream.concat(
                        folders.list(false).stream(),
                        folders.list(true).stream().filter(goPeer::has))
                .sorted()
                .toList();
    }

    /**
     * Hands back all write sets of a channel or, if it fails or is killed, none. It then has the Go peer remove the values that it would fail to
     * delete, and compares the Go peer's future private state with ours.
     */
    public void run(ChannelId channel, MspId organisation, Report report) throws IOException {
        try (BlockStore chain = BlockStore.open(channel, folders.of(channel));
                ScratchRows scratch = new ScratchRows(goPeer.transientStore().resolve(SCRATCH));
                GoTransientStore store = new GoTransientStore(goPeer.transientStore(), channel, scratch)) {
            long goHeight = goPeer.privateDataHeight(channel);
            // The next takeover needs what the Go peer will add, even if this peer has unjoined and rejoined the
            // channel.
            // A longer ledger may belong to an earlier channel of that name, for whose blocks the import would wait
            // forever.
            if (goHeight <= chain.height()) {
                new ChannelMarks(LedgerFile.rootIn(goPeer.root())).clear(channel, ChannelMarks.Mark.UNJOINED);
            }
            HeldSets held = new HeldSets(channel, chain);
            Transfer committed = new Transfer(store);
            Transfer uncommitted = new Transfer(store);
            long purged = held.readCommitted(goHeight, committed) + held.readUncommitted(uncommitted);
            long missing = held.countMissing(goHeight);
            store.commit();
            report.handedBack(new Summary(
                    goHeight,
                    committed.added,
                    uncommitted.added,
                    committed.repeated + uncommitted.repeated,
                    purged,
                    missing));

            PrivateHistory history = new PrivateHistory(chain, held, organisation);
            if (history.isBeingRebuilt()) {
                throw new IOException(
                        "this peer's state is not rebuilt yet; start the peer, wait until it has validated its"
                                + " blocks, and repeat this command");
            }
            // The Go peer would otherwise remove values whose deletion only this peer has found valid.
            if (hasForked.test(channel)) {
                throw new IOException("this peer has forked, so its state does not predict the Go peer's");
            }
            GoStateForecast forecast = GoStateForecast.of(goPeer, channel, goHeight, store, history, scratch);
            GoExpirySchedule schedule =
                    new GoExpirySchedule(goPeer.expirySchedule(), channel, history.lifetimes(), scratch);
            schedule.load();
            forecast.forEachKey(key -> key.scheduleRemoval(schedule));
            schedule.commit();
            AtomicLong removals = new AtomicLong();
            forecast.forEachKey(key -> {
                key.compare(schedule).ifPresent(report::wrong);
                removals.addAndGet(key.isRemoved(schedule) ? 1 : 0);
            });
            report.checked(removals.get());
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Adds write sets to the Go peer's transient store, and counts them. */
    private static final class Transfer implements Consumer<PrivateWriteSet> {
        private final GoTransientStore store;
        private long added;
        private long repeated;

        Transfer(GoTransientStore store) {
            this.store = store;
        }

        @Override
        public void accept(PrivateWriteSet set) {
            if (!GoTransientStore.canHold(set)) {
                return;
            }
            try {
                if (store.add(set)) {
                    added++;
                } else {
                    repeated++;
                }
            } catch (IOException e) {
                throw new UncheckedIOException(new IOException("cannot write into the Go peer's transient store", e));
            }
        }
    }
}
