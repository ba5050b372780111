package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.ledger.snapshot.SnapshotWriter;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.MemoryStateStore;
import dev.grapevine.ledger.store.Savepoint;
import dev.grapevine.ledger.store.SnapshotPart;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.ledger.store.StoreView.StateRecord;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.common.Block;

/** The snapshot that a Go peer would take after some blocks with its validation codes. A test may change its keys before it is written. */
public final class ChainSnapshot {
    private final List<StateRecord> entries = new ArrayList<>();
    private final List<ByteString> ids = new ArrayList<>();
    private final List<StoreView.CollectionsRecord> collections = new ArrayList<>();
    private final ChannelId channel;
    private final LastBlock last;
    private final Savepoint savepoint;

    /** Applies the blocks, which begin with the genesis block. */
    public ChainSnapshot(List<Block> blocks) throws IOException {
        ChannelConfig config = ChannelConfig.ofBlock(blocks.get(0), SignatureProvider.fastest())
                .value();
        MemoryStateStore store = new MemoryStateStore();
        BlockValidator validator = new BlockValidator(store, StateDatabase.LEVELDB, new ChannelRules(config));
        blocks.forEach(block ->
                validator.commit(validator.apply(block, ClaimedVerdict.of(block).codes(), false)));
        channel = config.channel();
        last = LastBlock.of(blocks.get(blocks.size() - 1).getHeader());
        savepoint = store.savepoint();
        try (StoreView view = store.view()) {
            view.entries(entries::add);
            view.transactionIds(ids::add);
            view.collections(collections::add);
        }
    }

    /** Returns the keys in their order. Changes of the list go into the snapshot. */
    public List<StateRecord> entries() {
        return entries;
    }

    /** Changes the value of the first key that matches, and returns that key. */
    public StateRecord plantValue(Predicate<StateRecord> which, ByteString value) {
        StateRecord row = entries.stream().filter(which).findFirst().orElseThrow();
        StateEntry planted =
                new StateEntry(value, row.entry().metadata(), row.entry().version());
        entries.set(entries.indexOf(row), new StateRecord(row.space(), row.key(), planted));
        return row;
    }

    /** Writes the snapshot to {@code snapshots/completed/CHANNEL/BLOCK} in a peer's directory, and returns that path. */
    public Path writeIn(Path peer, StateDatabase database) throws IOException {
        Path directory = peer.resolve("snapshots/completed/" + channel + "/" + last.number());
        MemoryStateStore store = new MemoryStateStore();
        store.load(new SnapshotPart(entries, ids, collections, List.of()));
        store.finishLoading(savepoint);
        try (StoreView view = store.view()) {
            SnapshotWriter.write(directory, channel, last, view, database, FabricRules.ORIGINAL);
        }
        return directory;
    }
}
