package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.StateNotes;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.simulator.PrivateValues;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.Expiry;
import dev.grapevine.ledger.store.Savepoint;
import dev.grapevine.ledger.store.SnapshotPart;
import dev.grapevine.ledger.store.StateStore;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.ledger.update.Updates;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The world state and its indexes in the database of the chain, so that a block, its verdict and all that follows from it are written
 * at once. A commit is not durable before {@link BlockStore#sync}.
 */
public final class RocksStateStore implements StateStore {
    private static final Logger LOG = LoggerFactory.getLogger(RocksStateStore.class);

    /** Enough of a value to hold its version. */
    private static final int VERSION_BYTES = 18;
    /** Behind every place. */
    private static final Height LAST = new Height(-1, -1);

    private final BlockStore chain;
    /** The folder that goes with it; null if it is the state of a ledger. */
    private final @Nullable Path folder;

    private final Set<ByteString> withMetadata = ConcurrentHashMap.newKeySet();
    /** Held while a block is worked in. */
    private final Lock commits = new ReentrantLock();

    private final SnapshotHeights snapshotHeights = new SnapshotHeights();
    private final Companion companion;

    private volatile LongConsumer onCommit = height -> {};
    private volatile Savepoint savepoint;
    private volatile Object build = new Object();

    /** Adds further effects of a block to the block's batch. */
    public interface Companion {
        void add(RocksTables open, WriteBatch batch, ValidatedBlock block) throws RocksDBException;
    }

    /** The state of a ledger that keeps its blocks. */
    public RocksStateStore(BlockStore chain, Companion companion) {
        this(chain, companion, null);
    }

    /** The state of a ledger that keeps no private data. */
    public RocksStateStore(BlockStore chain) {
        this(chain, (open, batch, block) -> {});
    }

    /** @param folder is removed with the state; null for the state of a ledger */
    public RocksStateStore(BlockStore chain, Companion companion, @Nullable Path folder) {
        this.chain = chain;
        this.companion = companion;
        this.folder = folder;
        this.savepoint = chain.use(open -> {
            withMetadata.addAll(StateNotes.metadataUsers(open));
            return StateNotes.savepoint(open);
        });
    }

    /**
     * A state by itself, whose blocks are kept elsewhere or not at all. The state lies in a new temporary folder, which closing removes, so its
     * memory does not grow with its size.
     */
    public static RocksStateStore temporary(ChannelId channel) throws IOException {
        Path folder = Files.createTempDirectory("grapevine-state");
        return new RocksStateStore(
                BlockStore.open(channel, folder.resolve("chain")), (open, batch, block) -> {}, folder);
    }

    @Override
    public Savepoint savepoint() {
        return savepoint;
    }

    @Override
    public @Nullable StateEntry get(Space space, ByteString key) {
        byte[] value = chain.use(open -> open.db().get(open.of(Table.STATE), StateKeys.entry(space, key)));
        return value == null ? null : StateKeys.entry(value);
    }

    @Override
    public @Nullable Height version(Space space, ByteString key) {
        byte[] start = new byte[VERSION_BYTES];
        int size = chain.use(open -> open.db().get(open.of(Table.STATE), StateKeys.entry(space, key), start));
        return size == RocksDB.NOT_FOUND ? null : StateKeys.version(start);
    }

    @Override
    public boolean hasMetadata(ByteString namespace) {
        return withMetadata.contains(namespace);
    }

    @Override
    public StateCursor scan(ByteString namespace, ByteString start, ByteString end) {
        return new StateCursor(chain.hold(), namespace, start, end);
    }

    @Override
    public boolean hasTransaction(ByteString id) {
        byte[] place = chain.use(open -> open.db().get(open.of(Table.IDS), Keys.transaction(id)));
        return place != null && ChainKeys.isBefore(place, savepoint.height());
    }

    @Override
    public List<Expiry> expiring(long block) {
        return chain.use(open -> {
            List<Expiry> due = new ArrayList<>();
            try (RocksIterator expiries = open.db().newIterator(open.of(Table.EXPIRIES))) {
                expiries.seek(Keys.number(block));
                while (expiries.isValid() && Keys.number(expiries.key()) == block) {
                    due.add(StateKeys.expiry(expiries.key()));
                    expiries.next();
                }
                expiries.status();
            }
            return due;
        });
    }

    /** Does something between two commits, so that the state is that after a certain block meanwhile. */
    public <T> T betweenCommits(Supplier<T> action) {
        commits.lock();
        try {
            return action.get();
        } finally {
            commits.unlock();
        }
    }

    /** Sets who is told after each commit, and before the next, how many blocks are worked in. */
    public void onCommit(LongConsumer listener) {
        this.onCommit = listener;
    }

    @Override
    public void commit(ValidatedBlock block) {
        commits.lock();
        try {
            work(block);
            onCommit.accept(block.number() + 1);
        } finally {
            commits.unlock();
        }
    }

    private void work(ValidatedBlock block) {
        List<Expiry> over = expiring(block.number());
        Set<ByteString> users = newMetadataUsers(block.updates());
        // Before the write, after which a snapshot may show the keys at any moment. A chaincode too many does no harm.
        withMetadata.addAll(users);
        chain.write(block.block(), folder == null, block.transactionIds(), (open, batch) -> {
            StateBatch changes = new StateBatch(open, batch);
            changes.add(block);
            for (Expiry expiry : over) {
                changes.remove(expiry);
            }
            for (ByteString user : users) {
                changes.addMetadataUser(user);
            }
            companion.add(open, batch, block);
        });
        savepoint = new Savepoint(block.number() + 1, block.commitHash());
    }

    private Set<ByteString> newMetadataUsers(Updates updates) {
        Set<ByteString> users = new HashSet<>();
        updates.spaces().forEach((space, entries) -> {
            if (!withMetadata.contains(space.namespace())
                    && entries.values().stream()
                            .anyMatch(entry -> !entry.metadata().isEmpty())) {
                users.add(ByteString.copyFrom(space.namespace().toByteArray()));
            }
        });
        return users;
    }

    @Override
    public void load(SnapshotPart part) {
        Set<ByteString> users = new HashSet<>();
        part.entries().stream()
                .filter(next -> !next.entry().metadata().isEmpty())
                .forEach(next -> users.add(Space.ofQualifiedName(next.space()).namespace()));
        chain.write((open, batch) -> {
            StateBatch changes = new StateBatch(open, batch);
            changes.add(part);
            for (ByteString user : users) {
                changes.addMetadataUser(user);
            }
        });
        withMetadata.addAll(users);
    }

    @Override
    public void finishLoading(Savepoint last) {
        chain.write((open, batch) -> new StateBatch(open, batch).set(last));
        savepoint = last;
    }

    /** The newest places where a public key was written, the newest first. */
    List<Height> history(Space space, ByteString key, int limit) {
        return chain.use(open -> {
            try (ReadOptions now = new ReadOptions()) {
                return places(open, now, space, key, limit);
            }
        });
    }

    /** As {@link #history}, at the moment that the options name. */
    static List<Height> places(RocksTables open, ReadOptions moment, Space space, ByteString key, int limit)
            throws RocksDBException {
        byte[] newest = StateKeys.history(space, key, LAST);
        List<Height> places = new ArrayList<>();
        try (RocksIterator rows = open.db().newIterator(open.of(Table.HISTORY), moment)) {
            rows.seekForPrev(newest);
            while (rows.isValid() && places.size() < limit && StateKeys.areOfOneKey(rows.key(), newest)) {
                places.add(StateKeys.place(rows.key()));
                rows.prev();
            }
            rows.status();
        }
        return places;
    }

    StateRevision revision() {
        return new StateRevision(build, savepoint.height());
    }

    /** The state as it is now, to simulate transactions on. Close it. */
    public LedgerMoment moment(PrivateValues privateValues, StateDatabase database) {
        return new RocksMoment(chain, build, snapshotHeights, this::hasMetadata, privateValues, database);
    }

    /**
     * Forgets everything that follows from blocks, so that they can be committed anew.
     *
     * @param from number of the first block whose verdict is not to be taken over
     */
    public void clear(long from) {
        chain.write((open, batch) -> {
            new StateBatch(open, batch).clear(withMetadata);
            batch.put(open.of(Table.NOTES), ChainKeys.JUDGED_ANEW_FROM, Keys.number(from));
        });
        withMetadata.clear();
        savepoint = Savepoint.NONE;
        build = new Object();
    }

    @Override
    public StoreView view() {
        return new RocksView(chain.hold());
    }

    /** Does nothing to the state of a ledger, which is closed with it. */
    @Override
    public void close() {
        if (folder == null) {
            return;
        }
        chain.close();
        try {
            ChannelFolders.delete(folder);
        } catch (IOException e) {
            LOG.warn("a temporary state is left in {}", folder, e);
        }
    }
}
