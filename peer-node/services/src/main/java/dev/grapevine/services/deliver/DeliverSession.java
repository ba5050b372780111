package dev.grapevine.services.deliver;

import com.google.protobuf.Message;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.deliver.SeekParser.RefusedSeek;
import dev.grapevine.services.deliver.SeekParser.Seek;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Clock;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One Deliver stream, which serves its client's requests one after the other. */
final class DeliverSession<R extends Message> implements StreamObserver<Envelope>, StreamPump.Source {
    private static final Logger log = LoggerFactory.getLogger(DeliverSession.class);

    private final ServerCallStreamObserver<R> client;
    private final DeliverService.Responses<R> responses;
    private final SeekParser parser;
    private final Clock clock;
    private final StreamPump<R> pump;
    private final DeliverMetrics metrics;
    private final AtomicReference<@Nullable Envelope> request = new AtomicReference<>();
    private volatile boolean cancelled;
    private volatile boolean noMoreRequests;

    // Only the pump touches these.
    private @Nullable Serving<R> serving;
    private DeliverService.@Nullable Hold hold;
    private DeliverMetrics.@Nullable Request counted;
    private boolean ended;

    /** A request that has been accepted. */
    private record Serving<R>(
            Seek seek,
            SeekRange range,
            AuthorisedReader reader,
            SharedResponses.Cursor<R> cursor,
            Runnable unsubscribe) {}

    DeliverSession(
            ServerCallStreamObserver<R> client,
            DeliverService.Responses<R> responses,
            SeekParser parser,
            Clock clock,
            Executor executor,
            DeliverMetrics metrics) {
        this.metrics = metrics;
        this.client = client;
        this.responses = responses;
        this.parser = parser;
        this.clock = clock;
        this.pump = new StreamPump<>(client, this, executor);
    }

    void begin() {
        metrics.opened();
        client.disableAutoRequest();
        client.setOnReadyHandler(pump::wake);
        client.setOnCancelHandler(this::cancel);
        client.request(1);
    }

    @Override
    public void onNext(Envelope envelope) {
        request.set(envelope);
        pump.wake();
    }

    @Override
    public void onError(Throwable failure) {
        cancel();
    }

    /** The client sends no further request; the request being served goes on, as in Fabric. */
    @Override
    public void onCompleted() {
        noMoreRequests = true;
        pump.wake();
    }

    private void cancel() {
        cancelled = true;
        pump.wake();
    }

    @Override
    public OptionalLong backlog() {
        return serving == null
                ? OptionalLong.empty()
                : OptionalLong.of(serving.cursor().backlog());
    }

    @Override
    public void fail(RuntimeException failure) {
        if (failure instanceof ReadRefusedException) {
            log.debug("Ended a Deliver stream: reason={}", failure.getMessage());
            end(Status.SERVICE_UNAVAILABLE);
        } else {
            log.warn("A Deliver stream failed", failure);
            end(Status.INTERNAL_SERVER_ERROR);
        }
    }

    @Override
    public boolean step() {
        if (ended || cancelled) {
            close();
            markEnded();
            return false;
        }
        if (serving != null) {
            return pump.maySend() && sendNext(serving);
        }
        // A call that has ended leaves its client little time to read, so the last block goes first.
        if (!client.isReady()) {
            return false;
        }
        boolean isLast = noMoreRequests;
        Envelope envelope = request.getAndSet(null);
        if (envelope != null) {
            open(envelope);
        } else if (isLast) {
            markEnded();
            client.onCompleted();
        }
        return serving != null;
    }

    private void open(Envelope envelope) {
        try {
            Seek opened = parser.parse(envelope, channel -> counted = metrics.received(channel));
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
            SeekRange range = resolved.value();
            BlockView<R> view = new BlockView<>(responses, opened.info().getContentType());
            serving = new Serving<>(
                    opened,
                    range,
                    new AuthorisedReader(opened.chain(), opened.signed(), clock),
                    SharedResponses.ofProcess().open(opened.chain(), view, range.first()),
                    opened.chain().onChange(pump::wake));
        } catch (RefusedSeek refused) {
            log.debug("Refused a Deliver request: status={} reason={}", refused.status(), refused.getMessage());
            end(refused.status());
        }
    }

    /** Sends one block or ends the seek; false when it has to wait. */
    private boolean sendNext(Serving<R> current) {
        DeliverChain chain = current.seek().chain();
        SignedData signed = current.seek().signed();
        SeekRange range = current.range();
        long next = current.cursor().number();
        if (chain.isClosed()) {
            end(Status.SERVICE_UNAVAILABLE);
            return false;
        }
        // The height comes first, because a block may be committed between the two calls.
        boolean isStored = Long.compareUnsigned(next, chain.height()) < 0;
        if (!chain.serves(next)) {
            if (range.failIfNotReady()) {
                end(isStored ? Status.SERVICE_UNAVAILABLE : Status.NOT_FOUND);
            }
            return false;
        }
        if (hold == null) {
            hold = responses.hold(next, chain, signed, pump::wake).orElse(null);
        }
        if (hold != null && !hold.isOver()) {
            return false;
        }
        endHold();
        if (!current.reader().mayStay()) {
            end(Status.FORBIDDEN);
            return false;
        }
        Optional<R> common = unlessPruned(chain, current.cursor());
        if (common.isEmpty()) {
            end(Status.NOT_FOUND);
            return false;
        }
        if (!pump.trySend(responses.forClient(common.get(), next, chain, signed))) {
            return false;
        }
        Objects.requireNonNull(counted).blocks().increment();
        current.cursor().advance();
        if (range.isBeyond(next + 1)) {
            finishSeek();
        }
        return true;
    }

    /** A pruning may overtake a slow client at any moment, so the first block is looked at after the read. */
    private Optional<R> unlessPruned(DeliverChain chain, SharedResponses.Cursor<R> cursor) {
        try {
            return Optional.of(cursor.read());
        } catch (ReadRefusedException missing) {
            if (Long.compareUnsigned(cursor.number(), chain.first()) >= 0) {
                throw missing;
            }
            return Optional.empty();
        }
    }

    private void finishSeek() {
        Objects.requireNonNull(counted).successes().increment();
        counted = null;
        close();
        client.onNext(responses.status(Status.SUCCESS));
        client.request(1);
    }

    private void end(Status status) {
        if (ended) {
            return;
        }
        close();
        markEnded();
        if (!cancelled) {
            client.onNext(responses.status(status));
            client.onCompleted();
        }
    }

    private void markEnded() {
        if (!ended) {
            ended = true;
            metrics.closed();
            if (counted != null) {
                counted.failures().increment();
            }
        }
    }

    private void endHold() {
        if (hold != null) {
            hold.close();
            hold = null;
        }
    }

    private void close() {
        endHold();
        if (serving != null) {
            serving.cursor().close();
            serving.unsubscribe().run();
            serving = null;
        }
    }
}
