package dev.grapevine.ledger.takeover;

import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.HeldSets;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gives a replaced Go peer the private data that has been stored since it stopped, so that it can run again. This is the only operation that
 * writes into the Go peer's directory. The caller holds the locks of both peers.
 */
public final class HandBack {
    private final GoPeerFolder goPeer;
    private final ChannelFolders folders;

    /** Why the Go peer cannot be given a write set. */
    public enum Obstacle {
        /** A purge has removed some keys, and the Go peer takes from its transient store only what has the hash of the whole write set. */
        PARTLY_PURGED,
        /** The Go peer has committed the block without the write set, and does not look into its transient store for it again. */
        ALREADY_COMMITTED,
        /** The block lies before a snapshot or was removed by a rollback, so the transaction's ID is unknown. */
        NO_BLOCK
    }

    /**
     * A write set that this peer holds and cannot hand back.
     *
     * @param currentValues how many of its values have not been overwritten or deleted since
     */
    public record Omission(SetId set, Obstacle obstacle, long currentValues) {}

    /**
     * Numbers of write sets at the end of a hand-back.
     *
     * @param goHeight the first block for which the Go peer will need private data
     * @param committed added for committed transactions
     * @param uncommitted added from the transient store
     * @param repeated added by an earlier run
     * @param unchecked handed back without a check for purged keys, because their blocks are pruned
     * @param purged left out because all their keys are purged or, in the transient store, one of them
     * @param missing of blocks from {@code goHeight} on, which this peer lacks itself
     */
    public record Summary(
            long goHeight,
            long committed,
            long uncommitted,
            long repeated,
            long unchecked,
            long purged,
            long missing) {}

    /**
     * Prepares a hand-back in a {@code peer.fileSystemPath}.
     *
     * @throws IOException if no Go peer has run there
     */
    public HandBack(Path directory) throws IOException {
        this.goPeer = new GoPeerFolder(directory);
        if (!Files.isRegularFile(goPeer.transientStore().resolve("CURRENT"))) {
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

    /** Hands back all write sets of a channel or, if it fails or is killed, none. */
    public Summary run(ChannelId channel, Consumer<Omission> omissions) throws IOException {
        try (BlockStore chain = BlockStore.open(channel, folders.of(channel));
                GoTransientStore store = new GoTransientStore(goPeer.transientStore(), channel)) {
            Summary summary = new Run(new HeldSets(channel, chain), store, omissions).of(channel);
            store.commit();
            return summary;
        } catch (UncheckedIOException e) {
            throw new IOException("cannot write into " + goPeer.transientStore(), e.getCause());
        }
    }

    private final class Run implements HeldSets.Reader {
        private final HeldSets held;
        private final GoTransientStore store;
        private final Consumer<Omission> omissions;
        private long added;
        private long repeated;
        private long unchecked;
        private long purged;

        Run(HeldSets held, GoTransientStore store, Consumer<Omission> omissions) {
            this.held = held;
            this.store = store;
            this.omissions = omissions;
        }

        Summary of(ChannelId channel) throws IOException {
            long goHeight = goPeer.privateDataHeight(channel);
            goPeer.missingSets(channel).stream()
                    .filter(held::has)
                    .forEach(set -> omit(set, Obstacle.ALREADY_COMMITTED));
            held.readCommitted(goHeight, this);
            long committed = added;
            long withPurgedKeys = held.readUncommitted(this::add);
            return new Summary(
                    goHeight,
                    committed,
                    added - committed,
                    repeated,
                    unchecked,
                    purged + withPurgedKeys,
                    held.countMissing(goHeight));
        }

        @Override
        public void complete(PrivateWriteSet set, boolean isPruned) {
            unchecked += isPruned ? 1 : 0;
            add(set);
        }

        @Override
        public void trimmed(SetId set) {
            if (held.has(set)) {
                omit(set, Obstacle.PARTLY_PURGED);
            } else {
                purged++;
            }
        }

        @Override
        public void withoutTransaction(SetId set) {
            omit(set, Obstacle.NO_BLOCK);
        }

        private void omit(SetId set, Obstacle obstacle) {
            omissions.accept(new Omission(set, obstacle, held.countCurrentValues(set)));
        }

        private void add(PrivateWriteSet set) {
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
                throw new UncheckedIOException(e);
            }
        }
    }
}
