package dev.grapevine.chaincode.conversation;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.Meters;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;

/**
 * The peer's end of the stream to one running chaincode package, which carries all transactions of the package at the same time. Safe from
 * any thread; the chaincode's messages have to come one after the other.
 */
public final class ChaincodeStream {
    /** The end of the answer to a transaction whose chaincode has gone: gateways look for these words and ask another peer. */
    public static final String TERMINATED = "chaincode stream terminated";

    /** The end of the answer to a transaction whose chaincode has taken too long. */
    public static final String TIMEOUT = "timeout expired while executing transaction";

    /** Messages outside of any transaction that a chaincode may send before the next transaction begins. */
    static final int MAX_STRAY_MESSAGES = 10_000;

    /**
     * The stream is closed when a message of up to this size finds no room. Thousands of concurrent transactions can each have one waiting
     * before that happens, so clients cannot close the stream of a chaincode that is merely slow.
     */
    private static final int SMALL_MESSAGE = 4 << 10;

    /** Characters of a chaincode's claimed id that get into messages and the log. */
    private static final int MAX_ID = 300;

    /** The way to the chaincode. */
    public interface Wire {
        /** Safe from any thread. */
        void send(ChaincodeMessage message);

        /** Sends a large message unless there is no room for it, which leaves the stream open. Safe from any thread. */
        default boolean offerLarge(ChaincodeMessage message) {
            send(message);
            return true;
        }

        /**
         * Returns nothing if the chaincode keeps up with its messages, and otherwise a future that completes when it has read most of them. Cancel
         * the future to stop waiting.
         */
        default Optional<CompletableFuture<?>> backlog() {
            return Optional.empty();
        }

        void close();
    }

    /** A transaction on the stream. */
    public interface Transaction {
        void receive(ChaincodeMessage message);

        /** The stream has ended. */
        void lost();
    }

    private record Key(String channel, String id) {}

    private final PackageId id;
    private final StreamSettings settings;
    private final Wire wire;
    private final CompletableFuture<ChaincodeStream> ready = new CompletableFuture<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private final Map<Key, Transaction> transactions = new ConcurrentHashMap<>();
    private final AtomicInteger stray = new AtomicInteger();
    private final LongQueries longQueries = new LongQueries(LongQueries.FREE_PLACES, System::nanoTime);
    private final FailureLog failures = new FailureLog(System::nanoTime);
    private volatile boolean stalled;

    /** @param id the package that should introduce itself */
    public ChaincodeStream(PackageId id, StreamSettings settings, Wire wire) {
        this.id = id;
        this.settings = settings;
        this.wire = wire;
    }

    PackageId id() {
        return id;
    }

    Meters meters() {
        return settings.meters();
    }

    LongQueries longQueries() {
        return longQueries;
    }

    FailureLog failures() {
        return failures;
    }

    Optional<CompletableFuture<?>> backlog() {
        return wire.backlog();
    }

    StreamListener listener() {
        return settings.listener();
    }

    /** A new account for what this chaincode makes the peer hold in one proposal. Close it. */
    public MemoryAccount newAccount() {
        return new MemoryAccount(settings.memory(), this);
    }

    /** Completes when the chaincode has registered; fails with an {@link EndorsementException} if the stream ends before. */
    public CompletableFuture<ChaincodeStream> ready() {
        return ready;
    }

    /** Completes with the reason when the stream has ended. */
    public CompletableFuture<String> ended() {
        return ended;
    }

    /** Takes a message of the chaincode. */
    public void receive(ChaincodeMessage message) {
        if (ended.isDone()) {
            return;
        }
        if (message.getType() == ChaincodeMessage.Type.KEEPALIVE) {
            countStray();
        } else if (!ready.isDone() && message.getType() == ChaincodeMessage.Type.REGISTER) {
            register(claimedId(message));
        } else if (ready.isDone() && settings.protocol().isOfTransaction(message.getType())) {
            listener().received(this, message);
            pass(message);
        } else {
            end("the chaincode has sent " + message.getType()
                    + " where the protocol does not allow it; check that it uses an official shim");
        }
    }

    private void register(String claimed) {
        if (!claimed.equals(id.text())) {
            end("the chaincode runs as '" + claimed.substring(0, Math.min(claimed.length(), MAX_ID))
                    + "', but was installed as '" + id + "'; start it with this package id");
            return;
        }
        send(ChaincodeMessage.newBuilder()
                .setType(ChaincodeMessage.Type.REGISTERED)
                .build());
        send(settings.protocol().ready());
        ready.complete(this);
    }

    /** The id in a REGISTER message; empty if the message is malformed. */
    public static String claimedId(ChaincodeMessage message) {
        try {
            return BoundedParser.parse(message.getPayload(), ChaincodeID.getDefaultInstance())
                    .getName();
        } catch (InvalidProtocolBufferException e) {
            return "";
        }
    }

    private void pass(ChaincodeMessage message) {
        Transaction transaction = transactions.get(new Key(message.getChannelId(), message.getTxid()));
        if (transaction != null) {
            transaction.receive(message);
            return;
        }
        if (settings.protocol().isRequest(message.getType())) {
            send(StateRequests.failure(message, "no ledger context"));
        }
        countStray();
    }

    private void countStray() {
        if (stray.incrementAndGet() > MAX_STRAY_MESSAGES) {
            end("the chaincode has sent more than " + MAX_STRAY_MESSAGES
                    + " messages outside of transactions; look for a loop that ignores errors");
        }
    }

    /**
     * Begins a transaction.
     *
     * @throws EndorsementException if the chaincode is at work in this transaction already, or has gone
     */
    public void begin(String channel, String transactionId, Transaction transaction) {
        Key key = new Key(channel, transactionId);
        if (transactions.putIfAbsent(key, transaction) != null) {
            throw new EndorsementException("error sending: txid: " + transactionId + "(" + channel + ") exists");
        }
        if (ended.isDone()) {
            transactions.remove(key);
            throw new EndorsementException("error sending: " + TERMINATED);
        }
        stray.set(0);
    }

    /** Ends a transaction; later messages of the transaction are stray. */
    public void finish(String channel, String transactionId) {
        transactions.remove(new Key(channel, transactionId));
    }

    /** Notes whether the chaincode has answered a transaction in time. */
    void answered(boolean inTime) {
        stalled = !inTime;
    }

    /** Whether the last transaction that has ended has run into its timeout. */
    public boolean isStalled() {
        return stalled;
    }

    /** Sends a message of a transaction; returns false if it is large, and the chaincode has not read enough of the earlier ones. */
    boolean offer(ChaincodeMessage message) {
        if (message.getSerializedSize() > SMALL_MESSAGE && !ended.isDone()) {
            listener().sending(this, message);
            return wire.offerLarge(message);
        }
        send(message);
        return true;
    }

    public void send(ChaincodeMessage message) {
        if (!ended.isDone()) {
            listener().sending(this, message);
            wire.send(message);
        }
    }

    /**
     * Ends the stream and the transactions on it.
     *
     * @param why for operators, with what to do
     */
    public void end(String why) {
        if (ended.complete(why)) {
            wire.close();
            ready.completeExceptionally(new EndorsementException(why));
            transactions.values().forEach(Transaction::lost);
        }
    }

    /** Whether transactions can be begun. */
    public boolean isOpen() {
        return ready.isDone() && !ended.isDone();
    }

    /** Whether no transaction is under way. */
    public boolean isIdle() {
        return transactions.isEmpty();
    }
}
