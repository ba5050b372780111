package dev.grapevine.ledger.access;

import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.archive.BlockPendingException;
import dev.grapevine.ledger.archive.BlockReader;
import dev.grapevine.ledger.blockstore.StoredBlock;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.explain.ContendedKeys;
import dev.grapevine.ledger.explain.Contention;
import dev.grapevine.ledger.explain.Explanation;
import dev.grapevine.ledger.explain.Explanations;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.ChannelState;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * Reads the ledger of one channel: its world state, transactions and events. All methods are thread-safe.
 *
 * <p>Queries return futures and never block. They read keys from the state after the last block. They fail with an
 * {@link IllegalStateException} that names the cause if the peer has no such state, because it cannot validate the
 * channel, has forked, or is catching up after a rebuild, a rollback or a restore.
 *
 * <p>A stream begins at any position of the chain and continues with later commits. It delivers every element in order,
 * and reads no faster than its subscriber requests. It fails if the peer has forked, and at the first block that the peer
 * cannot validate. A {@link Checkpoint} lets an application resume where it stopped:
 *
 * <pre>{@code
 * Checkpoint checkpoint = Checkpoint.open(Path.of("assets.checkpoint"), Height.ofBlock(0));
 * ledger.events("assets", checkpoint.next(), executor).subscribe(new Flow.Subscriber<>() {
 *     private Flow.Subscription subscription;
 *
 *     public void onSubscribe(Flow.Subscription begun) {
 *         subscription = begun;
 *         subscription.request(1);
 *     }
 *
 *     public void onNext(ChaincodeEvent event) {
 *         handle(event);
 *         checkpoint.acknowledge(event); // will not come again, whatever happens
 *         subscription.request(1);
 *     }
 *
 *     public void onError(Throwable why) {} // the stream cannot go on
 *
 *     public void onComplete() {} // the channel was left, or the peer stopped
 * });
 * }</pre>
 *
 * <p>A subscriber runs on its stream's executor, one call at a time, and may block there without delaying the peer.
 * That executor also reads the blocks. If the subscriber throws, the stream ends and {@code onError} gets the exception,
 * so that no element is skipped.
 */
@PublicApi
public final class ChannelLedger {
    /** No result is added to a page of this size. */
    static final long PAGE_BYTES = 2 << 20;

    private final RocksLedger ledger;
    private final Executor readers;
    private final TransactionWatch watch;
    private final EventDelivery delivery;

    /** A count of conflicts reads many rows without a pause, so all counts share one of the readers' threads. */
    private final Executor counts;

    /** @param readers where questions are answered; they wait for the disk */
    @Internal
    public ChannelLedger(RocksLedger ledger, Executor readers) {
        this.ledger = ledger;
        this.readers = readers;
        this.counts = MoreExecutors.newSequentialExecutor(readers);
        this.watch = new TransactionWatch(ledger, readers);
        this.delivery = EventDelivery.DIRECT;
    }

    /** Creates a view of a ledger that delivers its events in another way. */
    @Internal
    public ChannelLedger(ChannelLedger shared, EventDelivery delivery) {
        this.ledger = shared.ledger;
        this.readers = shared.readers;
        this.counts = shared.counts;
        this.watch = shared.watch;
        this.delivery = delivery;
    }

    /** Returns the number of blocks in the chain. */
    public long height() {
        return ledger.chain().height();
    }

    /** Reads the current value of a public key. The result is empty if the key does not exist. */
    public CompletableFuture<Optional<KeyValue>> get(String chaincode, String key) {
        return ask(() -> ledger.currentState()
                .get(Space.ofPublic(chaincode), ByteString.copyFromUtf8(key))
                .map(entry -> new KeyValue(key, entry.value(), entry.version())));
    }

    /**
     * Reads consecutive keys of a chaincode, in the order of their UTF-8 bytes.
     *
     * @param start the first key, or an empty string to start at the beginning
     * @param end the key before which the range ends, or an empty string for an open end
     * @param limit the maximum number of keys. To continue, start at the last key followed by {@code "\0"}
     */
    public CompletableFuture<List<KeyValue>> range(String chaincode, String start, String end, int limit) {
        return ask(() -> ledger
                .currentState()
                .range(
                        ByteString.copyFromUtf8(chaincode),
                        ByteString.copyFromUtf8(start),
                        ByteString.copyFromUtf8(end),
                        limit,
                        Long.MAX_VALUE)
                .stream()
                .map(found -> new KeyValue(
                        found.key().toStringUtf8(),
                        found.entry().value(),
                        found.entry().version()))
                .toList());
    }

    /**
     * Reads the current value of a private key. The result is empty if the key does not exist. The read waits up to two
     * seconds for a value that is being pulled. If this peer lacks the value, the future fails with an
     * {@link IllegalStateException} that has Fabric's message, "private data matching public hash version is not
     * available".
     */
    public CompletableFuture<Optional<PrivateKeyValue>> getPrivate(String chaincode, String collection, String key) {
        Space space = space(chaincode, collection);
        ByteString plain = ByteString.copyFromUtf8(key);
        return MomentTask.start(() -> momentWith(space), readers, (moment, timeIsUp) -> {
            StateEntry value = moment.privateValue(space, plain);
            Height ofHash = value == null ? moment.version(space, Sha256.of(plain)) : null;
            if (ofHash != null) {
                throw new ReadRefusedException(Simulator.notAvailable(ofHash, null));
            }
            return Optional.ofNullable(value).map(found -> new PrivateKeyValue(key, found.value(), found.version()));
        });
    }

    /**
     * Reads consecutive keys of a collection, as {@link #range} reads public keys. While this peer lacks a current value
     * of the collection, the future fails as that of {@link #getPrivate} does, unless an administrator has accepted the loss.
     */
    public CompletableFuture<List<PrivateKeyValue>> rangePrivate(
            String chaincode, String collection, String start, String end, int limit) {
        return rangePrivate(chaincode, collection, start, end, limit, Long.MAX_VALUE);
    }

    /** Reads consecutive keys of a collection, and also stops once the keys and values reach {@code maxBytes}. */
    public CompletableFuture<List<PrivateKeyValue>> rangePrivate(
            String chaincode, String collection, String start, String end, int limit, long maxBytes) {
        Space space = space(chaincode, collection);
        return MomentTask.start(() -> momentWith(space), readers, (moment, timeIsUp) -> {
            try (KeyCursor keys =
                    moment.scanPrivate(space, ByteString.copyFromUtf8(start), ByteString.copyFromUtf8(end))) {
                return keys.take(limit, maxBytes).stream()
                        .map(found -> new PrivateKeyValue(
                                found.key().toStringUtf8(),
                                found.entry().value(),
                                found.entry().version()))
                        .toList();
            }
        });
    }

    /**
     * Runs a rich query over a chaincode's keys, and returns one page as chaincode would receive it. A page also ends
     * once its results reach 2 MiB. A query without an index reads all keys; complete or cancel the future to stop it.
     *
     * <p>The future fails with an {@link IllegalArgumentException} if the query is invalid, and with an
     * {@link IllegalStateException} unless the peer's state database is CouchDB.
     *
     * @param query a query in CouchDB's Mango language, such as {@code {"selector": {"owner": "tom"}}}
     * @param bookmark the previous page's bookmark, or an empty string for the first page
     */
    public CompletableFuture<QueryPage<KeyValue>> query(String chaincode, String query, int pageSize, String bookmark) {
        return MomentTask.start(
                ledger::moment,
                readers,
                new PageRead<>(Space.ofPublic(chaincode), query, pageSize, bookmark, KeyValue::new));
    }

    /** Runs a {@linkplain #query rich query} over a collection. It fails for a missing value as {@link #rangePrivate} does. */
    public CompletableFuture<QueryPage<PrivateKeyValue>> queryPrivate(
            String chaincode, String collection, String query, int pageSize, String bookmark) {
        Space space = space(chaincode, collection);
        return MomentTask.start(
                () -> momentWith(space),
                readers,
                new PageRead<>(space, query, pageSize, bookmark, PrivateKeyValue::new));
    }

    /** Reads the serialised {@code KVRWSet} that a transaction has written to a collection. The result is empty if this peer lacks it. */
    @Internal
    public CompletableFuture<Optional<ByteString>> privateWriteSet(Height place, String chaincode, String collection) {
        return askReader(reader -> {
            ledger.conditions().require(Operation.PRIVATE);
            reader.admit(place.block());
            return ledger.privateData().flatMap(data -> data.set(place, space(chaincode, collection)));
        });
    }

    private LedgerMoment momentWith(Space collection) {
        ChannelState unused = ledger.currentState();
        ChannelPrivateData data =
                ledger.privateData().orElseThrow(() -> new ReadRefusedException("this ledger stores no private data"));
        if (!data.exists(collection)) {
            throw new ReadRefusedException(
                    "chaincode '" + collection.namespace().toStringUtf8() + "' has no collection '"
                            + collection.collection().toStringUtf8() + "'");
        }
        return ledger.moment();
    }

    private static Space space(String chaincode, String collection) {
        return new Space(ByteString.copyFromUtf8(chaincode), ByteString.copyFromUtf8(collection));
    }

    /**
     * Registers a listener for private values that become readable after their block was committed, until the channel is left.
     *
     * @param executor runs the listener, in order and one event at a time
     * @return a task that ends the subscription
     */
    public Runnable onLatePrivateData(Executor executor, Consumer<LatePrivateData> listener) {
        return onLatePrivateData(executor, listener, missed -> {});
    }

    /** Also tells {@code onLoss} how many events the listener has missed because it fell too far behind. */
    public Runnable onLatePrivateData(Executor executor, Consumer<LatePrivateData> listener, LongConsumer onLoss) {
        return delivery.subscribe(
                this::listenForLateData,
                late -> late.keys().stream().mapToLong(String::length).sum(),
                executor,
                listener,
                onLoss);
    }

    private Runnable listenForLateData(Consumer<LatePrivateData> receiver) {
        PrivateDataListener adapter = new PrivateDataListener() {
            @Override
            public void arrived(SetId set, List<ByteString> keys) {
                LatePrivateData late = new LatePrivateData(
                        set.collection().namespace().toStringUtf8(),
                        set.collection().collection().toStringUtf8(),
                        set.place(),
                        keys.stream().map(ByteString::toStringUtf8).toList());
                if (!keys.isEmpty()) {
                    receiver.accept(late);
                }
            }
        };
        return ledger.privateData().map(data -> data.listen(adapter)).orElse(() -> {});
    }

    /**
     * Reads the changes that valid transactions have made to a key, newest first. The future fails if the peer has joined from a
     * snapshot, unless the chaincode is in {@code ledger.history.acceptIncomplete}.
     *
     * @param limit the maximum number of changes
     */
    public CompletableFuture<List<KeyModification>> history(String chaincode, String key, int limit) {
        return ask(() -> ledger.currentState()
                .history(ByteString.copyFromUtf8(chaincode), ByteString.copyFromUtf8(key), limit, Long.MAX_VALUE));
    }

    /** Reads the changes of a key that precede a position, newest first, and also stops once their values reach 2 MiB. */
    @Internal
    public CompletableFuture<List<KeyModification>> historyBefore(String chaincode, String key, Height end, int limit) {
        if (end.equals(Height.ofBlock(0))) {
            return CompletableFuture.completedFuture(List.of());
        }
        // The index is unsigned, so -1 is the end of a block.
        Height newest = new Height(end.transaction() == 0 ? end.block() - 1 : end.block(), end.transaction() - 1);
        return ask(() -> ledger.currentState()
                .history(ByteString.copyFromUtf8(chaincode), ByteString.copyFromUtf8(key), newest, limit, PAGE_BYTES));
    }

    /** Reads a block. The result is empty if the block is not committed yet. The future fails if it precedes the first stored or archived block. */
    public CompletableFuture<Optional<CommittedBlock>> block(long number) {
        return askReader(reader -> reader.blockOrRefuse(number).map(stored -> {
            try {
                return CommittedBlock.of(StoredBlock.parse(stored));
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("block " + number + " does not parse", e);
            }
        }));
    }

    /** Repeats a read while other large blocks occupy the memory, and when its block is validated or has come from the archive. */
    private <T> CompletableFuture<T> askReader(Function<BlockReader, T> read) {
        BlockReader reader = ledger.blocks().reader();
        return MemoryShortException.retrying(() -> BlockPendingException.awaitingOn(readers, () -> read.apply(reader)));
    }

    /** Reads the first transaction with this ID. The result is empty if there is none. The future fails if this peer lacks its block. */
    public CompletableFuture<Optional<CommittedTransaction>> transaction(String id) {
        return askReader(reader -> reader.transaction(id)
                .or(() -> {
                    if (ledger.chain().isBeforeFirst(id)) {
                        throw beforeFirst(id);
                    }
                    return Optional.empty();
                })
                .map(stored -> TransactionReader.read(
                        stored.envelope(),
                        new Height(stored.block(), stored.index()),
                        TxValidationCode.forNumber(stored.code()))));
    }

    /**
     * Explains the validation code of the first transaction with this ID. The result is empty if there is none. The
     * future fails with an {@link IllegalStateException} if the transaction's block is pruned, precedes the ledger's
     * snapshot, or is not validated.
     */
    public CompletableFuture<Optional<Explanation>> explain(String id) {
        return askReader(reader -> {
            ledger.chain().position(id).ifPresent(position -> reader.admit(position.block()));
            return new Explanations(ledger.chain()).of(id);
        });
    }

    /** Explains the transaction at a position, such as one that repeats an ID or has none. */
    public CompletableFuture<Optional<Explanation>> explain(Height place) {
        return askReader(reader -> {
            reader.admit(place.block());
            return new Explanations(ledger.chain()).at(place);
        });
    }

    /**
     * Lists the keys that have caused the most conflicts. The count covers the blocks of the newest 100,000 invalid
     * transactions at most. Counts run one at a time, and one that is cancelled before its turn is skipped.
     *
     * @param fromBlock the first block to count
     * @param limit the maximum number of keys of each chaincode, from 1 to 100
     */
    public CompletableFuture<Contention> conflicts(long fromBlock, int limit) {
        return CompletableFuture.supplyAsync(
                () -> {
                    ledger.conditions().require(Operation.ENDORSE);
                    return ContendedKeys.of(ledger.chain(), fromBlock, limit);
                },
                counts);
    }

    /**
     * Returns a transaction's status as soon as the transaction is committed.
     *
     * @return a future without a timeout of its own, so use {@link CompletableFuture#orTimeout}. It fails if the peer
     *     stops, leaves the channel, has forked or no longer validates it, or if the transaction precedes the snapshot with which
     *     the ledger begins
     */
    public CompletableFuture<TransactionStatus> committed(String id) {
        CompletableFuture<TransactionStatus> status = watch.await(id);
        // Looked up after it is watched for, so that it cannot slip through between the two.
        readers.execute(() -> {
            try {
                ledger.chain()
                        .position(id)
                        .filter(found -> ledger.serves(found.block()))
                        .ifPresent(found -> status.complete(new TransactionStatus(
                                new Height(found.block(), found.index()),
                                TxValidationCode.forNumber(ledger.chain().code(found)))));
                if (!status.isDone() && ledger.chain().isBeforeFirst(id)) {
                    throw beforeFirst(id);
                }
                watch.giveUp();
            } catch (RuntimeException e) {
                status.completeExceptionally(e);
            }
        });
        return status;
    }

    /**
     * Streams the blocks that begin at or after a position.
     *
     * @param executor runs the subscribers
     */
    public Flow.Publisher<CommittedBlock> blocks(Height from, Executor executor) {
        return new LedgerStream<>(
                ledger,
                from,
                (block, first) -> first == 0 ? List.of(CommittedBlock.of(block)) : List.of(),
                executor,
                delivery);
    }

    /** Returns the height that the peer reports, which follows {@link #height} after a moment. */
    @Internal
    public long reportedHeight() {
        return ledger.height();
    }

    /** Returns an object that changes if the results of earlier blocks may have changed. It is empty while the peer has no current state. */
    @Internal
    public Optional<Object> revision() {
        return ledger.conditions().rule(Operation.ENDORSE).refuses()
                ? Optional.empty()
                : Optional.of(ledger.state().revision());
    }

    /** Returns the number of the first block that is stored or archived. */
    @Internal
    public long firstBlock() {
        return ledger.blocks().first();
    }

    /** Streams the blocks as they are stored, with this peer's validation codes. */
    @Internal
    public Flow.Publisher<Block> storedBlocks(long from, Executor executor) {
        return new LedgerStream<>(
                ledger, Height.ofBlock(from), (block, first) -> List.of(block), executor, EventDelivery.DIRECT);
    }

    /**
     * Streams the transactions from a position on, including invalid transactions and configuration updates.
     *
     * @param executor runs the subscribers
     */
    public Flow.Publisher<CommittedTransaction> transactions(Height from, Executor executor) {
        return new LedgerStream<>(
                ledger, from, (block, first) -> CommittedBlock.of(block).from(first), executor, delivery);
    }

    /**
     * Streams the events that a chaincode has set in valid transactions, from a position on.
     *
     * @param executor runs the subscribers
     */
    public Flow.Publisher<ChaincodeEvent> events(String chaincode, Height from, Executor executor) {
        return new LedgerStream<>(
                ledger,
                from,
                (block, first) -> CommittedBlock.of(block).events(first).stream()
                        .filter(event -> event.chaincode().equals(chaincode))
                        .toList(),
                executor,
                delivery);
    }

    private ReadRefusedException beforeFirst(String id) {
        return new ReadRefusedException("transaction " + id + " was committed before block "
                + ledger.chain().first()
                + ", with which this peer's ledger begins: ask a peer that has the whole chain");
    }

    private <T> CompletableFuture<T> ask(Supplier<T> question) {
        return CompletableFuture.supplyAsync(question, readers);
    }
}
