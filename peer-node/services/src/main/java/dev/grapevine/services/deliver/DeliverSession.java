package dev.grapevine.services.deliver;

import com.google.protobuf.MessageLite;
import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.ledger.archive.ArchiveUnavailableException;
import dev.grapevine.ledger.archive.BlockPendingException;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.large.LargeArrays;
import dev.grapevine.services.LargeResponses;
import dev.grapevine.services.deliver.SeekParser.RefusedSeek;
import dev.grapevine.services.deliver.SeekParser.Seek;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.SeekInfo.SeekContentType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One Deliver stream. Whatever may let it go on (a request, room in the client's window, a new block) schedules the pump, which
 * runs on one thread at a time and sends until it has to wait again.
 */
final class DeliverSession<R> implements StreamObserver<Envelope> {
    private static final Logger log = LoggerFactory.getLogger(DeliverSession.class);

    private final ServerCallStreamObserver<R> client;
    private final DeliverService.Responses<R> responses;
    private final SeekParser parser;
    private final Clock clock;
    private final Executor executor;
    private final AtomicInteger wakeUps = new AtomicInteger();
    private final AtomicReference<@Nullable Envelope> request = new AtomicReference<>();
    private final AtomicBoolean retrying = new AtomicBoolean();
    private volatile boolean cancelled;
    private volatile boolean noMoreRequests;

    // Only the pump touches these.
    private @Nullable Seek seek;
    private SeekRange range = new SeekRange(0, 0, false);
    private long next;
    private @Nullable AuthorisedReader reader;
    private @Nullable Runnable unsubscribe;
    private DeliverService.@Nullable Hold hold;
    private LargeResponses.@Nullable Turn turn;

    /** The size of the next response, if it has to wait for its turn; otherwise 0. */
    private int waitingBytes;

    private boolean ended;

    DeliverSession(
            ServerCallStreamObserver<R> client,
            DeliverService.Responses<R> responses,
            SeekParser parser,
            Clock clock,
            Executor executor) {
        this.client = client;
        this.responses = responses;
        this.parser = parser;
        this.clock = clock;
        this.executor = executor;
    }

    void begin() {
        client.disableAutoRequest();
        client.setOnReadyHandler(this::wake);
        client.setOnCancelHandler(this::cancel);
        client.request(1);
    }

    @Override
    public void onNext(Envelope envelope) {
        request.set(envelope);
        wake();
    }

    @Override
    public void onError(Throwable failure) {
        cancel();
    }

    /** The client sends no further request; the request being served goes on, as in Fabric. */
    @Override
    public void onCompleted() {
        noMoreRequests = true;
        wake();
    }

    private void cancel() {
        cancelled = true;
        wake();
    }

    private void wake() {
        if (wakeUps.getAndIncrement() == 0) {
            try {
                executor.execute(this::pump);
            } catch (RejectedExecutionException e) {
                log.debug("Closing a Deliver stream, because the server is stopping");
            }
        }
    }

    private void pump() {
        int seen = wakeUps.get();
        while (true) {
            try {
                advance();
            } catch (MemoryShortException e) {
                retryLater();
            } catch (BlockPendingException pending) {
                endTurn();
                pending.whenOver(this::wake);
            } catch (ArchiveUnavailableException e) {
                end(Status.SERVICE_UNAVAILABLE);
            } catch (RuntimeException e) {
                log.warn("A Deliver stream failed", e);
                end(Status.INTERNAL_SERVER_ERROR);
            }
            seen = wakeUps.addAndGet(-seen);
            if (seen == 0) {
                return;
            }
        }
    }

    private void retryLater() {
        if (!retrying.getAndSet(true)) {
            LargeArrays.retryLater(() -> {
                retrying.set(false);
                wake();
            });
        }
    }

    /** Whether a response of this size may be sent now. Otherwise the pump is woken again. */
    private boolean takeTurn(int bytes) {
        if (bytes >= LargeResponses.CHARGED && turn == null) {
            turn = LargeResponses.ofProcess()
                    .begin(bytes, LargeResponses.longestTurn(bytes))
                    .orElse(null);
            if (turn == null) {
                waitingBytes = bytes;
                retryLater();
                return false;
            }
        }
        return true;
    }

    private void endTurn() {
        if (turn != null) {
            turn.end();
            turn = null;
        }
    }

    private void advance() {
        if (turn != null && (cancelled || client.isReady())) {
            endTurn();
        }
        if (ended) {
            return;
        }
        if (cancelled) {
            close();
            ended = true;
            return;
        }
        Envelope envelope = request.getAndSet(null);
        if (envelope != null) {
            open(envelope);
        }
        Seek current = seek;
        while (current != null && client.isReady() && !cancelled && sendNext(current)) {
            current = seek;
        }
        if (seek == null && !ended && noMoreRequests && request.get() == null && (turn == null || client.isReady())) {
            endTurn();
            ended = true;
            client.onCompleted();
        }
    }

    private void open(Envelope envelope) {
        try {
            Seek opened = parser.parse(envelope);
            long height = opened.chain().height();
            long begin = opened.chain().first();
            Verdict<SeekRange> resolved = SeekRange.of(opened.info(), begin, height);
            if (!resolved.isAccepted()) {
                throw new RefusedSeek(Status.BAD_REQUEST, resolved.rejection().toString());
            }
            if (!SeekRange.isReachable(opened.info().getStart(), begin, height)) {
                throw new RefusedSeek(
                        Status.NOT_FOUND, "the start is not among the blocks from " + begin + " to " + height);
            }
            range = resolved.value();
            next = range.first();
            reader = new AuthorisedReader(opened.chain(), opened.signed(), clock);
            seek = opened;
            unsubscribe = opened.chain().onChange(this::wake);
        } catch (RefusedSeek refused) {
            log.debug("Refused a Deliver request: status={} reason={}", refused.status(), refused.getMessage());
            end(refused.status());
        }
    }

    /** Sends one block or ends the seek; false when it has to wait for the chain. */
    private boolean sendNext(Seek current) {
        DeliverChain chain = current.chain();
        if (chain.isClosed()) {
            end(Status.SERVICE_UNAVAILABLE);
            return false;
        }
        if (Long.compareUnsigned(next, chain.height()) >= 0) {
            if (range.failIfNotReady()) {
                end(Status.NOT_FOUND);
            }
            return false;
        }
        // A client that waits for blocks waits for their codes, too; a client that takes only the blocks at hand gets
        // them at once.
        if (!range.failIfNotReady() && Long.compareUnsigned(next, chain.settledHeight()) >= 0) {
            return false;
        }
        if (hold == null) {
            hold = responses.hold(next, chain, current.signed(), this::wake).orElse(null);
        }
        if (hold != null && !hold.isOver()) {
            return false;
        }
        endHold();
        if (reader == null || !reader.mayStay()) {
            end(Status.FORBIDDEN);
            return false;
        }
        endTurn();
        if (!takeTurn(waitingBytes)) {
            return false;
        }
        Optional<Block> block = unlessPruned(chain);
        if (block.isEmpty()) {
            end(Status.NOT_FOUND);
            return false;
        }
        R response =
                responses.block(SeekContent.of(block.get(), current.info().getContentType()), chain, current.signed());
        if (response instanceof MessageLite message && !takeTurn(message.getSerializedSize())) {
            return false;
        }
        waitingBytes = 0;
        client.onNext(response);
        next++;
        if (next == 0 || range.isBeyond(next)) {
            finishSeek();
        }
        return true;
    }

    /** A pruning may overtake a slow client at any moment, so the first block is looked at after the read. */
    private Optional<Block> unlessPruned(DeliverChain chain) {
        try {
            return Optional.of(chain.block(next));
        } catch (ReadRefusedException missing) {
            if (Long.compareUnsigned(next, chain.first()) >= 0) {
                throw missing;
            }
            return Optional.empty();
        }
    }

    private void finishSeek() {
        close();
        client.onNext(responses.status(Status.SUCCESS));
        client.request(1);
    }

    private void end(Status status) {
        if (ended) {
            return;
        }
        close();
        ended = true;
        if (!cancelled) {
            client.onNext(responses.status(status));
            client.onCompleted();
        }
        endTurn();
    }

    private void endHold() {
        if (hold != null) {
            hold.close();
            hold = null;
        }
    }

    private void close() {
        if (seek != null) {
            seek.chain().release();
        }
        seek = null;
        reader = null;
        endHold();
        Runnable subscription = unsubscribe;
        if (subscription != null) {
            unsubscribe = null;
            subscription.run();
        }
    }

    /**
     * The part of a block that a client wants. Fabric v3's fetchers ask for headers and signatures only where they merely watch that a
     * block is not withheld from them; configurations come whole even then, since the next signatures are judged by them.
     */
    private static final class SeekContent {
        private SeekContent() {}

        static Block of(Block block, SeekContentType wanted) {
            return wanted == SeekContentType.HEADER_WITH_SIG && !isConfiguration(block)
                    ? block.toBuilder().clearData().build()
                    : block;
        }

        private static boolean isConfiguration(Block block) {
            return block.getData().getDataCount() == 1
                    && TransactionHeader.of(block.getData().getData(0))
                            .filter(TransactionHeader::isChannelConfiguration)
                            .isPresent();
        }
    }
}
