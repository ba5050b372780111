package dev.grapevine.gossipservice;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import dev.grapevine.state.deliver.DeliverContext;
import dev.grapevine.state.deliver.SeekRequest;
import dev.grapevine.state.deliver.SignedStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Status;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the validation codes for one follower, from one peer's Deliver service at a time. It runs on the event loop.
 *
 * <p>It asks for headers and metadata, to which Fabric v2 responds with whole blocks. Filtered blocks would not do: they
 * have no hash to compare, and a Go peer omits malformed transactions from them or ends the stream.
 */
final class CodeStream {
    private static final Logger log = LoggerFactory.getLogger(CodeStream.class);
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration LONG_WAIT = Duration.ofSeconds(10);
    private static final int MAX_DOUBLINGS = 5;

    private record Request(UnvalidatedBlock block, CompletableFuture<ValidatedBlock> result, long since) {}

    private final ChannelId channel;
    private final DeliverContext context;
    private final Scheduler loop;
    private final CodeSources sources;
    private final Supplier<List<ByteString>> tlsRoots;
    private final Alarm alarm;
    private @Nullable Request request;
    private @Nullable Attempt attempt;

    /** Each timeout doubles the next, so that a large block gets through a slow link in the end. */
    private int timeouts;

    /** @param tlsRoots returns the TLS CAs of this organisation, so that no other one can pose as its peer */
    CodeStream(ChannelId channel, DeliverContext context, CodeSources sources, Supplier<List<ByteString>> tlsRoots) {
        this.channel = channel;
        this.context = context;
        this.loop = context.scheduler();
        this.sources = sources;
        this.tlsRoots = tlsRoots;
        this.alarm = new Alarm(loop);
    }

    /** Completes the result once a peer has supplied the codes. The next call must then pass the next block. */
    void fetch(UnvalidatedBlock block, CompletableFuture<ValidatedBlock> result) {
        request = new Request(block, result, loop.nanoTime());
        if (attempt == null) {
            look();
        } else {
            attempt.stream.request();
        }
    }

    private void look() {
        alarm.set(LOOK, this::look);
        if (attempt != null) {
            attempt.review();
        } else if (request != null) {
            long number = request.block().number();
            attempt = sources.choose(number)
                    .map(peer -> new Attempt(peer, number))
                    .orElse(null);
        }
    }

    Optional<HealthFinding> finding() {
        return Optional.ofNullable(request)
                .filter(waiting -> loop.nanoTime() - waiting.since() >= LONG_WAIT.toNanos())
                .map(waiting -> Problem.VALIDATION_CODES_MISSING.in(
                        channel,
                        "waits for the validation codes of " + waiting.block() + ": "
                                + sources.explain(waiting.block().number())));
    }

    void close() {
        alarm.cancel();
        if (attempt != null) {
            attempt.stream.cancel();
        }
        if (request != null) {
            request.result().completeExceptionally(LedgerCalls.ended());
        }
    }

    /** The stream from one peer. */
    private final class Attempt implements OrdererStream.Listener {
        private final ChannelPeer peer;
        private final SignedStream stream;
        private final long first;
        private long next;
        private long checkedAt;

        /** The height that some peer had announced at the last check, and that this one should have by the next. */
        private long dueHeight;

        Attempt(ChannelPeer peer, long first) {
            this.peer = peer;
            this.first = first;
            this.next = first;
            this.checkedAt = loop.nanoTime();
            this.dueHeight = sources.highest(first);
            this.stream = new SignedStream(
                    context,
                    new OrdererEndpoint(peer.member().preferredEndpoint(), tlsRoots.get()),
                    SeekRequest.headers(channel, first),
                    this);
        }

        void review() {
            Optional<ChannelPeer> current = sources.find(peer.pkiId());
            if (current.isEmpty()) {
                fail("has left the channel");
            } else if (loop.nanoTime() - checkedAt >= (TIMEOUT.toNanos() << timeouts)) {
                checkProgress(current.get().ledgerHeight());
            }
        }

        private void checkProgress(long height) {
            if (request != null && next < dueHeight) {
                if (height < dueHeight) {
                    fail("has fallen behind");
                } else if (request.since() - checkedAt <= 0) {
                    timeouts = Math.min(timeouts + 1, MAX_DOUBLINGS);
                    fail("has not sent the block in time");
                }
            }
            checkedAt = loop.nanoTime();
            dueHeight = sources.highest(next);
        }

        @Override
        public void onBlock(ByteString response) {
            Request waiting = Objects.requireNonNull(request);
            Verdict<ValidatedBlock> matched = ValidatedBlock.match(waiting.block(), response);
            if (!matched.isAccepted()) {
                fail("has sent a block that " + matched.rejection().detail());
                return;
            }
            if (next == first) {
                log.info(
                        "Taking validation codes from a peer: channel={} block={} peer={}",
                        channel,
                        first,
                        Printable.of(peer.member().preferredEndpoint()));
            }
            next++;
            timeouts = 0;
            request = null;
            sources.succeeded(peer);
            waiting.result().complete(matched.value());
        }

        @Override
        public void onStatus(Status status) {
            fail(
                    switch (status) {
                        case FORBIDDEN -> "refuses this identity under the ACL event/Block";
                        case NOT_FOUND -> "does not have the block";
                        default -> "has responded with " + status;
                    });
        }

        @Override
        public void onClosed(String reason) {
            fail("has failed: " + reason);
        }

        private void fail(String reason) {
            stream.cancel();
            attempt = null;
            sources.failed(peer, reason);
            alarm.set(Duration.ZERO, CodeStream.this::look);
        }
    }
}
