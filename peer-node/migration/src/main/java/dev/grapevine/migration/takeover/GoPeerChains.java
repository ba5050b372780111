package dev.grapevine.migration.takeover;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.migration.replay.BrokenChainException;
import dev.grapevine.migration.replay.GoPeerBlocks;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;

/** The chains in the directory of a Go peer that may be running. Nothing is written or locked there. */
public record GoPeerChains(Path root) {
    public boolean exist() {
        return FileLookup.existsUnchecked(root.resolve("ledgersData"));
    }

    public List<ChannelId> channels() throws IOException {
        return new GoPeerFolder(root).channels();
    }

    /** Returns the kind of state database that the Go peer has used, unless the directory has traces of both or of neither. */
    public Optional<StateDatabase> stateDatabase() {
        boolean couchDb = FileLookup.existsUnchecked(root.resolve("ledgersData/couchdbRedoLogs"));
        return couchDb == FileLookup.existsUnchecked(root.resolve("ledgersData/stateLeveldb"))
                ? Optional.empty()
                : Optional.of(couchDb ? StateDatabase.COUCHDB : StateDatabase.LEVELDB);
    }

    /** Whether the Go peer has a channel that is neither half created nor half removed. */
    public boolean hasJoined(ChannelId channel) throws IOException {
        GoPeerFolder goPeer = new GoPeerFolder(root);
        return goPeer.has(channel) && goPeer.status(channel) != GoPeerFolder.Status.INCOMPLETE;
    }

    public boolean isPaused(ChannelId channel) throws IOException {
        return new GoPeerFolder(root).status(channel) == GoPeerFolder.Status.PAUSED;
    }

    /** Returns the newest snapshot in a {@code ledger.snapshots.rootDir} if the chain lacks its genesis block, and otherwise nothing. */
    public Optional<Path> snapshotToBeginWith(ChannelId channel, Path snapshots) throws IOException {
        return Takeover.genesis(new GoPeerFolder(root), channel).isPresent()
                ? Optional.empty()
                : Takeover.newestSnapshot(snapshots, channel);
    }

    public EarlierBlocks earlierBlocks(ChannelId channel) {
        return new EarlierBlocks(new GoPeerFolder(root), channel);
    }

    /** Whether the Go peer is known to have no package {@code NAME.VERSION} of a legacy chaincode, so that it cannot run that chaincode. */
    public boolean lacksLegacyPackage(String chaincode) {
        String[] installed = root.resolve("chaincodes").toFile().list();
        return installed != null && Stream.of(installed).noneMatch(file -> file.startsWith(chaincode + "."));
    }

    public GoPeerBlocks blocks(ChannelId channel) {
        return new Tail(new GoPeerFolder(root), channel);
    }

    /** Follows block files that grow. A half-written last record is a block that has not arrived yet. */
    private static final class Tail implements GoPeerBlocks {
        private final GoPeerFolder goPeer;
        private final ChannelId channel;
        private @Nullable BlockFiles files;
        private BlockFiles.@Nullable Bookmark last;

        Tail(GoPeerFolder goPeer, ChannelId channel) {
            this.goPeer = goPeer;
            this.channel = channel;
        }

        @Override
        public Optional<Block> read(long number) throws IOException {
            if (last == null || last.number() + 1 != number) {
                close();
            }
            if (files == null) {
                files = last == null || last.number() >= number
                        ? goPeer.blocks(channel, number)
                        : BlockFiles.after(last, number);
            }
            BlockFiles open = files;
            boolean isRead = false;
            try {
                Optional<Block> block = open.next();
                if (block.isPresent() && block.get().getHeader().getNumber() != number) {
                    throw new BrokenChainException("the Go peer's block files lack block " + number
                            + ", and go on with block "
                            + Long.toUnsignedString(block.get().getHeader().getNumber()));
                }
                if (block.isEmpty() && open.hasMoreFiles()) {
                    throw new BrokenChainException("the Go peer's block files are damaged at block " + number);
                }
                isRead = block.isPresent();
                last = open.bookmark().orElse(last);
                return block;
            } catch (InvalidProtocolBufferException e) {
                throw new BrokenChainException(
                        "the Go peer's block files are damaged at block " + number + ": " + e.getMessage());
            } finally {
                if (!isRead) {
                    close();
                }
            }
        }

        @Override
        public long height() throws IOException {
            if (!goPeer.has(channel)) {
                throw new IOException(goPeer.root() + " has no channel " + channel);
            }
            return goPeer.height(channel);
        }

        @Override
        public void close() throws IOException {
            BlockFiles open = files;
            files = null;
            if (open != null) {
                open.close();
            }
        }
    }
}
