package dev.grapevine.ledger.repair;

import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.Manifest;
import dev.grapevine.ledger.backup.Restore;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** A repair fills its new database from a beginning, and then adds the damaged ledger's blocks. */
public sealed interface Beginning {
    /** The ledger is rebuilt from its genesis block. */
    Beginning GENESIS = new Genesis();

    /** Says it for an administrator. */
    String description();

    /** The disk space that it takes. */
    long bytes() throws IOException;

    /** Fills an empty directory. */
    void write(ChannelId channel, Path database, ValidationSettings settings, Progress progress) throws IOException;

    /** Fails if a beginning is the genesis block, which a ledger that lacks its first blocks cannot begin with. */
    static void requireLater(Beginning beginning, ChannelId channel) throws IOException {
        if (beginning.equals(GENESIS)) {
            throw new IOException("the ledger of channel " + channel + " was pruned or began with a snapshot, so its"
                    + " blocks cannot rebuild it, and no archive has them all. Run 'grapevine ledger repair -c "
                    + channel + "' with --backup, or"
                    + " with --snapshot and a snapshot of any peer. Both keep the intact private data");
        }
    }

    /** Returns the error of a repair from the genesis block whose archive should have all pruned blocks. */
    static IOException needsArchive(ChannelId channel, String obstacle) {
        return new IOException(
                obstacle + ". The repair of channel " + channel + " needs the pruned blocks, so configure, mount or"
                        + " restore the archive, and run 'grapevine ledger repair'. If the archive is lost for good, --backup keeps the key history");
    }

    /** Reads a snapshot's metadata, and fails if it is of another channel. */
    static Beginning snapshot(ChannelId channel, Path directory) throws IOException {
        Snapshot snapshot = Snapshot.open(directory);
        if (!snapshot.metadata().channel().equals(channel)) {
            throw new IOException(directory + " is a snapshot of channel "
                    + snapshot.metadata().channel() + ", not of " + channel);
        }
        return new OfSnapshot(snapshot, directory);
    }

    /** Selects the newest backup of a channel, or the one with a number other than 0. */
    static Beginning backup(ChannelId channel, BackupDirectory backups, long number) throws IOException {
        Manifest backup = number == 0 ? backups.newest(Optional.of(channel)) : backups.read(number);
        if (!backup.heights().containsKey(channel)) {
            throw new IOException("backup " + number + " does not contain channel " + channel);
        }
        return new OfBackup(new Restore(backups, backup.restrictedTo(channel)));
    }

    /** An empty database. */
    record Genesis() implements Beginning {
        @Override
        public String description() {
            return "its genesis block";
        }

        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public void write(ChannelId channel, Path database, ValidationSettings settings, Progress progress) {
            // The genesis block is copied like any other.
        }
    }

    /** The state in a snapshot, which may be any peer's. */
    record OfSnapshot(Snapshot snapshot, Path directory) implements Beginning {
        @Override
        public String description() {
            return "the snapshot after block " + snapshot.metadata().last().number()
                    + " (without earlier blocks or history)";
        }

        @Override
        public long bytes() throws IOException {
            return LedgerRepair.sizeOf(directory);
        }

        @Override
        public void write(ChannelId channel, Path database, ValidationSettings settings, Progress progress)
                throws IOException {
            progress.report("loading the snapshot");
            try (BlockStore store = BlockStore.open(channel, database)) {
                LedgerDirectory.load(snapshot, store, settings);
                store.sync();
            }
        }
    }

    /** The channel's ledger in a backup. */
    record OfBackup(Restore restore) implements Beginning {
        @Override
        public String description() {
            return "backup " + restore.backup().number() + " of "
                    + restore.backup().time();
        }

        @Override
        public long bytes() {
            return restore.backup().size();
        }

        @Override
        public void write(ChannelId channel, Path database, ValidationSettings settings, Progress progress)
                throws IOException {
            restore.database(channel, database, progress);
        }
    }
}
