package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.blockstore.StoredBlock;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.ledger.commit.RocksLedger;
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
import dev.grapevine.proto.Sha256;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * The ledger of one channel, to be read by programs: its keys, its transactions, and what comes.
 *
 * <p>Questions never wait; they return futures. Those about keys are answered from the state after the last block. Questions fail with an
 * {@link IllegalStateException} that names the cause if this peer has no such state: the channel needs a validation that this peer lacks, or
 * the state is being computed from stored blocks.
 *
 * <p>Streams begin at any place of the chain and go on with what is committed later. They deliver in order, leave nothing out, and read
 * no faster than their subscriber asks for more. A {@link Checkpoint} takes a program on where it ended:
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
 * <p>Subscribers run on the executor that the stream was asked for with, one call at a time. Callers' code may block there without holding up
 * the node. The
 * blocks are read there as well, so it must not be one that runs tasks at once on the calling thread.
 *
 * <p>Safe from any thread.
 */
public final class ChannelLedger {
    /** No result is added to a page of this size. */
    static final long PAGE_BYTES = 2 << 20;

    private final RocksLedger ledger;
    private final Executor readers;
    private final TransactionWatch watch;

    /** @param readers where questions are answered; they wait for the disk */
    public ChannelLedger(RocksLedger ledger, Executor readers) {
        this.ledger = ledger;
        this.readers = readers;
        this.watch = new TransactionWatch(ledger);
    }

    /** Number of blocks. */
    public long height() {
        return ledger.chain().height();
    }

    /** A key of a chaincode as it is now; empty if there is none. */
    public CompletableFuture<Optional<KeyValue>> get(String chaincode, String key) {
        return ask(() -> ledger.currentState()
                .get(Space.ofPublic(chaincode), ByteString.copyFromUtf8(key))
                .map(entry -> new KeyValue(key, entry.value(), entry.version())));
    }

    /**
     * Consecutive keys of a chaincode, in the order of their UTF-8 bytes.
     *
     * @param start the first key; empty for the first of all
     * @param end the key before which to stop; empty for no end
     * @param limit most keys that are wanted at once. To read on, begin with the last key followed by {@code "\0"}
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
     * A key of a collection as it is now; empty if there is none. The read waits up to two seconds for a value that is being pulled. If this peer
     * lacks the value, the future fails with an {@link IllegalStateException} in Fabric's words, "private data matching public hash version is
     * not available".
     */
    public CompletableFuture<Optional<PrivateKeyValue>> getPrivate(String chaincode, String collection, String key) {
        Space space = space(chaincode, collection);
        ByteString plain = ByteString.copyFromUtf8(key);
        return MomentTask.start(() -> momentWith(space), readers, (moment, timeIsUp) -> {
            StateEntry value = moment.privateValue(space, plain);
            Height ofHash = value == null ? moment.version(space, Sha256.of(plain)) : null;
            if (ofHash != null) {
                throw new IllegalStateException(Simulator.notAvailable(ofHash, null));
            }
            return Optional.ofNullable(value).map(found -> new PrivateKeyValue(key, found.value(), found.version()));
        });
    }

    /**
     * Consecutive keys of a collection, as {@link #range} gives public ones. Keys whose values this peer lacks are left out, since it knows only
     * their hashes. While a write set has been missing for less than {@code pullRetryThreshold}, the future fails instead, in the words of
     * {@link #getPrivate}.
     */
    public CompletableFuture<List<PrivateKeyValue>> rangePrivate(
            String chaincode, String collection, String start, String end, int limit) {
        return rangePrivate(chaincode, collection, start, end, limit, Long.MAX_VALUE);
    }

    /** The same with a limit of size: no key is added once the keys and values have {@code maxBytes}. */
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
     * A page of a rich query over the keys of a chaincode, as chaincode gets it. A page also ends once its results have 2 MiB. The future fails
     * with an {@link IllegalArgumentException} if the query is invalid, and with an {@link IllegalStateException} unless the peer's state
     * database is CouchDB. A query without an index reads all keys; complete or cancel the future to stop it.
     *
     * @param query in CouchDB's Mango language, such as {@code {"selector": {"owner": "tom"}}}
     * @param bookmark that of the page before; empty for the first page
     */
    public CompletableFuture<QueryPage<KeyValue>> query(String chaincode, String query, int pageSize, String bookmark) {
        return MomentTask.start(
                ledger::moment,
                readers,
                new PageRead<>(Space.ofPublic(chaincode), query, pageSize, bookmark, KeyValue::new));
    }

    /** As {@link #query}, over the values of a collection that this peer has. */
    public CompletableFuture<QueryPage<PrivateKeyValue>> queryPrivate(
            String chaincode, String collection, String query, int pageSize, String bookmark) {
        Space space = space(chaincode, collection);
        return MomentTask.start(
                () -> momentWith(space),
                readers,
                new PageRead<>(space, query, pageSize, bookmark, PrivateKeyValue::new));
    }

    private LedgerMoment momentWith(Space collection) {
        ChannelState unused = ledger.currentState();
        ChannelPrivateData data =
                ledger.privateData().orElseThrow(() -> new IllegalStateException("this ledger stores no private data"));
        if (!data.exists(collection)) {
            throw new IllegalStateException(
                    "chaincode '" + collection.namespace().toStringUtf8() + "' has no collection '"
                            + collection.collection().toStringUtf8() + "'");
        }
        return ledger.moment();
    }

    private static Space space(String chaincode, String collection) {
        return new Space(ByteString.copyFromUtf8(chaincode), ByteString.copyFromUtf8(collection));
    }

    /**
     * Tells of private data that makes values readable after its block was committed, from now on.
     *
     * @param executor where the listener runs; it must not run tasks on the calling thread
     * @return ends the subscription
     */
    public Runnable onLatePrivateData(Executor executor, Consumer<LatePrivateData> listener) {
        PrivateDataListener adapter = new PrivateDataListener() {
            @Override
            public void arrived(SetId set, List<ByteString> keys) {
                LatePrivateData late = new LatePrivateData(
                        set.collection().namespace().toStringUtf8(),
                        set.collection().collection().toStringUtf8(),
                        set.place(),
                        keys.stream().map(ByteString::toStringUtf8).toList());
                if (!keys.isEmpty()) {
                    executor.execute(() -> listener.accept(late));
                }
            }
        };
        return ledger.privateData().map(data -> data.listen(adapter)).orElse(() -> {});
    }

    /**
     * The changes that valid transactions have made to a key, the newest first.
     *
     * @param limit most changes that are wanted
     */
    public CompletableFuture<List<KeyModification>> history(String chaincode, String key, int limit) {
        return ask(() -> ledger.currentState()
                .history(ByteString.copyFromUtf8(chaincode), ByteString.copyFromUtf8(key), limit, Long.MAX_VALUE));
    }

    /** A block; empty if there is none of that number yet, or if it lies before the first stored block. */
    public CompletableFuture<Optional<CommittedBlock>> block(long number) {
        return askForBlock(() -> ledger.chain().block(number).map(stored -> {
            try {
                return CommittedBlock.of(StoredBlock.parse(stored));
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("block " + number + " does not parse", e);
            }
        }));
    }

    /** Repeats a read while other large blocks occupy the memory. */
    private <T> CompletableFuture<T> askForBlock(Supplier<T> read) {
        return MemoryShortException.retrying(() -> ask(read));
    }

    /** The first transaction with this id; empty if there is none. */
    public CompletableFuture<Optional<CommittedTransaction>> transaction(String id) {
        return askForBlock(() -> ledger.chain()
                .transaction(id)
                .map(stored -> TransactionReader.read(
                        stored.envelope(),
                        new Height(stored.block(), stored.index()),
                        TxValidationCode.forNumber(stored.code()))));
    }

    /**
     * The fate of a transaction, once it is committed: at once, if it is there already.
     *
     * @return never done if the transaction never comes: give up with {@link CompletableFuture#orTimeout}. Fails if the peer stops,
     *     leaves the channel, or no longer validates it, or if the transaction came before the snapshot that the ledger begins with
     */
    public CompletableFuture<TransactionStatus> committed(String id) {
        CompletableFuture<TransactionStatus> status = watch.await(id);
        // Looked up after it is watched for, so that it cannot slip through between the two.
        readers.execute(() -> {
            try {
                ledger.chain()
                        .position(id)
                        .filter(found -> found.block() < ledger.settledHeight())
                        .ifPresent(found -> status.complete(new TransactionStatus(
                                new Height(found.block(), found.index()),
                                TxValidationCode.forNumber(ledger.chain().code(found)))));
                if (!status.isDone() && ledger.chain().isBeforeFirst(id)) {
                    throw new IllegalStateException("transaction " + id + " was committed before block "
                            + ledger.chain().first()
                            + ", with which this peer's ledger begins: ask a peer that has the whole chain");
                }
                watch.giveUp();
            } catch (RuntimeException e) {
                status.completeExceptionally(e);
            }
        });
        return status;
    }

    /**
     * The blocks from some place on. One that lies partly before it is left out.
     *
     * @param executor where the subscribers run
     */
    public Flow.Publisher<CommittedBlock> blocks(Height from, Executor executor) {
        return new LedgerStream<>(ledger, from, (block, first) -> first == 0 ? List.of(block) : List.of(), executor);
    }

    /**
     * The transactions from some place on, invalid ones and configurations included.
     *
     * @param executor where the subscribers run
     */
    public Flow.Publisher<CommittedTransaction> transactions(Height from, Executor executor) {
        return new LedgerStream<>(ledger, from, CommittedBlock::from, executor);
    }

    /**
     * The events of a chaincode from some place on, those of valid transactions only. Ends with an error at the first block that this
     * peer cannot validate.
     *
     * @param executor where the subscribers run
     */
    public Flow.Publisher<ChaincodeEvent> events(String chaincode, Height from, Executor executor) {
        return new LedgerStream<>(
                ledger,
                from,
                (block, first) -> block.events(first).stream()
                        .filter(event -> event.chaincode().equals(chaincode))
                        .toList(),
                executor);
    }

    private <T> CompletableFuture<T> ask(Supplier<T> question) {
        return CompletableFuture.supplyAsync(question, readers);
    }
}
