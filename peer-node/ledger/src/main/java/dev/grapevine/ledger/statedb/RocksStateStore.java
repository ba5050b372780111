package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.StateNotes;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The world state and its indexes in the database of the chain, so that a block, its verdict and all that follows from it are written
 * at once. A commit is not durable before {@link BlockStore#sync}.
 *
 * <p>A channel has one such object for as long as its ledger is open. It survives a {@linkplain #reopen reopening} of the database, so its
 * users may hold it.
 */
public final class RocksStateStore implements StateStore {
    private static final Logger LOG = LoggerFactory.getLogger(RocksStateStore.class);

    /** Enough of a value to hold its version. */
    private static final int VERSION_BYTES = 18;

    /** The namespaces of definitions and approvals. */
    private static final Set<ByteString> DEFINING = Set.of(DefinitionKeys.NAMESPACE, DefinitionKeys.LEGACY);

    private final BlockStore chain;
    /** The folder that goes with it; null if it is the state of a ledger. */
    private final @Nullable Path folder;

    private final HistoryIndex history;
    private final Set<ByteString> withMetadata = ConcurrentHashMap.newKeySet();
    /** Held while a block is worked in. */
    private final Lock commits = new ReentrantLock();

    /** Keeps new snapshots away while a block is written in several batches. It is taken after a hold on the database. */
    private final ReadWriteLock wholeBlocks = new ReentrantReadWriteLock();

    private final SnapshotHeights snapshotHeights = new SnapshotHeights();
    private final SharedDefinitions definitions = new SharedDefinitions();
    private final List<StateParticipant> participants = new CopyOnWriteArrayList<>();

    private volatile LongConsumer onCommit = height -> {};
    private volatile Savepoint savepoint = Savepoint.NONE;
    private volatile Object build = new Object();

    /** No block from this height on has changed a definition or an approval. It is raised before such a block is written. */
    private volatile long definedAt;

    /** The state of a ledger that keeps its blocks. */
    public RocksStateStore(BlockStore chain) {
        this(chain, HistoryMode.ENABLED);
    }

    public RocksStateStore(BlockStore chain, HistoryMode history) {
        this(chain, history, null);
    }

    private RocksStateStore(BlockStore chain, HistoryMode history, @Nullable Path folder) {
        this.chain = chain;
        this.history = new HistoryIndex(chain, history);
        this.folder = folder;
        readNotes();
    }

    private void readNotes() {
        Set<ByteString> users = chain.use(StateNotes::metadataUsers);
        // A user whose note was lost must go, or the block that is committed again would not write the note.
        withMetadata.retainAll(users);
        withMetadata.addAll(users);
        savepoint = chain.use(StateNotes::savepoint);
        definedAt = savepoint.height();
    }

    /**
     * A state by itself, whose blocks are kept elsewhere or not at all. The state lies in a new temporary folder, which closing removes, so its
     * memory does not grow with its size.
     */
    public static RocksStateStore temporary(ChannelId channel) throws IOException {
        Path folder = PrivateFiles.createTemporary("grapevine-state");
        return new RocksStateStore(BlockStore.open(channel, folder.resolve("chain")), HistoryMode.ENABLED, folder);
    }

    /** The block store, whose database holds this state too. */
    public BlockStore chain() {
        return chain;
    }

    HistoryIndex history() {
        return history;
    }

    /** Adds a participant behind those that are there. Call this before the first write. */
    public void register(StateParticipant participant) {
        participants.add(participant);
    }

    /** Runs the reopening of the database and resumes with what is on the disk. No write comes between the two. */
    public void reopen(Runnable reopening) {
        exclusively(() -> {
            reopening.run();
            readNotes();
            build = new Object();
            participants.forEach(StateParticipant::reopened);
            onCommit.accept(savepoint.height());
        });
    }

    @Override
    public Savepoint savepoint() {
        return savepoint;
    }

    @Override
    public @Nullable StateEntry get(Space space, ByteString key) {
        return chain.get(Table.STATE, StateKeys.entry(space, key))
                .map(StateKeys::entry)
                .orElse(null);
    }

    @Override
    public @Nullable Height version(Space space, ByteString key) {
        byte[] start = new byte[VERSION_BYTES];
        int size = chain.use(open -> open.db().get(open.of(Table.STATE), StateKeys.entry(space, key), start));
        return size == RocksDB.NOT_FOUND ? null : StateKeys.version(start);
    }

    @Override
    public boolean hasHistory() {
        return history.isComplete();
    }

    @Override
    public @Nullable Height lastWrite(Space space, ByteString key) {
        return chain.use(open -> KeyHistory.newest(open, space, key)).orElse(null);
    }

    @Override
    public boolean hasMetadata(ByteString namespace) {
        return withMetadata.contains(namespace);
    }

    /** Returns the chaincodes that have, or had, keys with metadata. */
    public Set<ByteString> namespacesWithMetadata() {
        return Set.copyOf(withMetadata);
    }

    /** Whether any chaincode has, or had, keys with metadata. */
    public boolean hasAnyMetadata() {
        return !withMetadata.isEmpty();
    }

    @Override
    public StateCursor scan(ByteString namespace, ByteString start, ByteString end) {
        return new StateCursor(chain.hold(), new ReadOptions(), namespace, start, end);
    }

    @Override
    public boolean hasTransaction(ByteString id) {
        return chain.get(Table.IDS, Keys.transaction(id))
                .filter(place -> ChainKeys.isBefore(place, savepoint.height()))
                .isPresent();
    }

    @Override
    public List<Expiry> expiring(long block) {
        return chain.use(open -> TableRows.keys(open, Table.EXPIRIES, Keys.number(block))).stream()
                .map(StateKeys::expiry)
                .toList();
    }

    /** Answers a question about the definitions of chaincodes from one snapshot, so that it neither waits for a commit nor delays one. */
    public <T> T ofDefinitions(ChannelConfig config, Function<Definitions, T> question) {
        // The database is held open, because a reopening would end the snapshot.
        return chain.use(open -> {
            Object current = build;
            try (StateSnapshot snapshot = snapshot()) {
                return question.apply(definitions.in(snapshot, revision(current, snapshot.height()), config));
            }
        });
    }

    /**
     * Does something between two commits, so that the state is that after a certain block meanwhile. The next commit waits behind all callers,
     * so a client's read uses a {@link #snapshot} instead.
     */
    public <T> T betweenCommits(Supplier<T> action) {
        commits.lock();
        try {
            return action.get();
        } finally {
            commits.unlock();
        }
    }

    /** As {@link #betweenCommits}, for an action without a result. */
    public void exclusively(Runnable action) {
        betweenCommits(() -> {
            action.run();
            return true;
        });
    }

    /** Sets the listener that gets the state's height after each commit and each reopening, before the next commit. */
    public void onCommit(LongConsumer listener) {
        this.onCommit = listener;
    }

    @Override
    public void commit(ValidatedBlock block) {
        exclusively(() -> {
            participants.forEach(participant -> participant.prepare(block));
            chain.run(open -> work(block));
            onCommit.accept(block.number() + 1);
        });
    }

    /** Writes a change that belongs to no block, such as late private data, between two commits. It is not durable before a sync. */
    public void write(StateParticipant author) {
        exclusively(() -> chain.write((open, batch) -> withParticipants(new StateWrite(open, batch), author)));
    }

    /** Every write of the state goes through here. */
    private void withParticipants(StateWrite write, StateParticipant author) throws RocksDBException {
        author.follow(write);
        for (StateParticipant participant : participants) {
            participant.follow(write);
        }
    }

    private void work(ValidatedBlock block) {
        List<Expiry> over = expiring(block.number());
        Set<ByteString> users = newMetadataUsers(block.updates());
        // Before the write, after which a snapshot may show the keys at any moment. A chaincode too many does no harm.
        withMetadata.addAll(users);
        if (block.updates().spaces().keySet().stream().map(Space::namespace).anyMatch(DEFINING::contains)) {
            definedAt = block.number() + 1;
        }
        writeBlock(block, write -> {
            StateBatch changes = new StateBatch(write);
            changes.add(block, history);
            for (Expiry expiry : over) {
                changes.remove(expiry);
            }
            for (ByteString user : users) {
                changes.addMetadataUser(user);
            }
        });
    }

    private void writeBlock(ValidatedBlock block, StateParticipant author) {
        List<Runnable> rest = new ArrayList<>();
        try {
            chain.write(block.block(), folder == null, block.transactionIds(), block::hasNewId, (open, batch) -> {
                StateWrite write = new StateWrite(open, batch);
                withParticipants(write, author);
                if (rest.addAll(write.continuations())) {
                    wholeBlocks.writeLock().lock();
                }
            });
            rest.forEach(Runnable::run);
            savepoint = new Savepoint(block.number() + 1, block.commitHash());
        } finally {
            if (!rest.isEmpty()) {
                wholeBlocks.writeLock().unlock();
            }
        }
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
        write(write -> {
            StateBatch changes = new StateBatch(write);
            changes.add(part);
            for (ByteString user : users) {
                changes.addMetadataUser(user);
            }
        });
        withMetadata.addAll(users);
    }

    @Override
    public void finishLoading(Savepoint last) {
        definedAt = last.height();
        write(write -> new StateBatch(write).set(last));
        savepoint = last;
    }

    /** Another object after each rebuild and each reopening. */
    Object build() {
        return build;
    }

    StateRevision revision() {
        return revision(build, savepoint.height());
    }

    /** A state from before the last change is named by its own height, because the change before that one is not remembered. */
    private StateRevision revision(Object ofBuild, long height) {
        return new StateRevision(ofBuild, Math.min(height, definedAt));
    }

    /** The tables as they are now. Close it. */
    public StateSnapshot snapshot() {
        return chain.use(open -> {
            Lock shared = wholeBlocks.readLock();
            shared.lock();
            try {
                return new StateSnapshot(chain, snapshotHeights);
            } finally {
                shared.unlock();
            }
        });
    }

    /** The state as it is now, to simulate transactions on. Close it. */
    public LedgerMoment moment(Function<StateSnapshot, SnapshotReaders> readers) {
        Object current = build;
        StateSnapshot snapshot = snapshot();
        try {
            StateRevision revision = revision(current, snapshot.height());
            return new RocksMoment(this, snapshot, revision, readers.apply(snapshot));
        } catch (RuntimeException e) {
            snapshot.close();
            throw e;
        }
    }

    /**
     * Forgets everything that follows from blocks, so that they can be committed anew.
     *
     * @param from number of the first block whose verdict is not to be taken over
     */
    public void clear(long from) {
        exclusively(() -> {
            write(write -> new StateBatch(write).clear(withMetadata, from));
            withMetadata.clear();
            savepoint = Savepoint.NONE;
            build = new Object();
        });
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
            LOG.warn("Cannot delete a temporary state database: {}", folder, e);
        }
    }
}
