package dev.grapevine.ledger.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.Expiry;
import dev.grapevine.ledger.store.Savepoint;
import dev.grapevine.ledger.store.SnapshotPart;
import dev.grapevine.ledger.store.StateStore;
import dev.grapevine.ledger.store.StoreView.CollectionsRecord;
import dev.grapevine.ledger.store.StoreView.StateRecord;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Fills an empty store with a snapshot, a part at a time. */
public final class SnapshotLoader {
    private static final int PART_BYTES = 4 << 20;

    private final StateStore store;
    private List<StateRecord> entries = new ArrayList<>();
    private List<ByteString> ids = new ArrayList<>();
    private List<CollectionsRecord> collections = new ArrayList<>();
    private List<Expiry> expiries = new ArrayList<>();
    private long bytes;

    private SnapshotLoader(StateStore store) {
        this.store = store;
    }

    /**
     * Loads a snapshot. If that fails, or the process ends meanwhile, the store is of no use and has to be thrown away.
     *
     * @param provider what signatures of the channel will be checked with
     * @return the configuration in force after the last block of the snapshot
     * @throws InvalidSnapshotException if there is no sensible configuration in it
     */
    public static ChannelConfig load(Snapshot snapshot, StateStore store, SignatureProvider provider)
            throws IOException {
        SnapshotLoader loader = new SnapshotLoader(store);
        snapshot.transactionIds(id -> {
            loader.ids.add(id);
            loader.grow(id);
        });
        snapshot.collections(record -> {
            loader.collections.add(record);
            loader.grow(record.definition());
        });
        snapshot.publicState(loader::add);
        loader.flush();
        ChannelConfig config = configuration(snapshot, store, provider);
        Definitions definitions = new Definitions(store, config);
        try {
            snapshot.hashes(record -> loader.addHash(record, definitions));
        } catch (UndecidableException e) {
            throw new InvalidSnapshotException("its collections cannot be read: " + e.getMessage());
        }
        loader.flush();
        SnapshotMetadata metadata = snapshot.metadata();
        store.finishLoading(new Savepoint(metadata.last().number() + 1, metadata.commitHash()));
        return config;
    }

    private static ChannelConfig configuration(Snapshot snapshot, StateStore store, SignatureProvider provider)
            throws IOException {
        StateEntry stored = store.get(Space.CHANNEL, Space.CONFIGURATION_KEY);
        if (stored == null) {
            throw new InvalidSnapshotException("the snapshot holds no configuration of the channel");
        }
        try {
            Verdict<ChannelConfig> config = ChannelConfig.of(
                    snapshot.metadata().channel(),
                    ChannelConfig.parseEnvelope(stored.value()).getConfig(),
                    provider);
            if (!config.isAccepted()) {
                throw new InvalidSnapshotException(
                        "the configuration in the snapshot is refused: " + config.rejection());
            }
            return config.value();
        } catch (InvalidProtocolBufferException e) {
            throw new InvalidSnapshotException("the configuration in the snapshot cannot be read: " + e.getMessage());
        }
    }

    private void add(StateRecord record) {
        entries.add(record);
        grow(record.entry().value());
    }

    private void addHash(StateRecord record, Definitions definitions) {
        Space space = Space.ofQualifiedName(record.space());
        long written = record.entry().version().block();
        Expiry.of(space, record.key(), written, definitions.blocksToLive(space)).ifPresent(expiries::add);
        add(record);
    }

    private void grow(ByteString added) {
        bytes += added.size() + 100;
        if (bytes > PART_BYTES) {
            flush();
        }
    }

    private void flush() {
        store.load(new SnapshotPart(entries, ids, collections, expiries));
        entries = new ArrayList<>();
        ids = new ArrayList<>();
        collections = new ArrayList<>();
        expiries = new ArrayList<>();
        bytes = 0;
    }
}
