package dev.grapevine.state;

import static dev.grapevine.proto.metrics.BlockMetrics.GOSSIP_STATE_COMMIT_DURATION;
import static dev.grapevine.proto.metrics.BlockMetrics.GOSSIP_STATE_HEIGHT;

import com.google.protobuf.ByteString;
import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.large.HeapNeed;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.base.time.Call;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Rejection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes blocks from the buffer to the ledger, strictly in order (Fabric's deliverPayloads and the block store's rules).
 *
 * <p>Several appends are under way at once, so that the ledger can cover them with one sync. A configuration block goes alone: it is applied
 * once all earlier blocks are durable, then appended, and the next block waits until it is durable too. A block that was
 * verified under an older configuration than the one in force is verified again first.
 *
 * <p>After a failed append, the pipeline waits until the ledger has answered all other appends, and then for a growing backoff. It retries the
 * blocks that are not durable before it takes new ones, so the ledger never gets a block out of order or twice. The ledger's height decides
 * whether a block is durable, not the answer to one call.
 */
final class CommitPipeline {
    private static final int MAX_IN_FLIGHT = 1024;
    private static final long MAX_BYTES_IN_FLIGHT = 32L << 20;
    private static final Backoff RETRIES = Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(64));
    private static final Duration HANGING = Duration.ofSeconds(30);

    /** The number of appended blocks whose arrival is remembered. */
    private static final int REMEMBERED = 64;

    private record Given(VerifiedBlock block, Ledger.Arrival arrival, long since) {}

    private final StateContext context;
    private final Ledger ledger;
    private final PayloadBuffer buffer;
    private final ConfigurationGate gate;
    private final ChannelHalt halt;
    private final Meters.Gauge heightGauge;
    private final Meters.Histogram duration;
    private final List<Consumer<VerifiedBlock>> listeners = new ArrayList<>();
    private final Deque<Given> inFlight = new ArrayDeque<>();
    private final Map<Long, Ledger.Arrival> arrivals = new HashMap<>();
    private final Map<Long, Ledger.Arrival> appended = BoundedMap.ofLastPut(REMEMBERED);
    private final Alarm again;
    private final List<Runnable> onLost = new ArrayList<>();
    private final List<Runnable> onProgress = new ArrayList<>();
    private ByteString tip;
    private long bytesInFlight;
    private long committedAt;
    private int failures;
    private boolean waiting;

    /** The number of appends that the ledger has not answered yet. */
    private int unanswered;

    /** Whether an append has failed and has not been retried yet. */
    private boolean mustRetry;

    CommitPipeline(
            StateContext context, Ledger ledger, PayloadBuffer buffer, ConfigurationGate gate, ChannelHalt halt) {

        this.context = context;
        this.ledger = ledger;
        this.buffer = buffer;
        this.gate = gate;

        this.halt = halt;
        this.again = new Alarm(context.scheduler());
        this.tip = ledger.lastHash();
        this.committedAt = context.scheduler().nanoTime();
        String channel = context.channel().name();
        this.heightGauge = GOSSIP_STATE_HEIGHT.in(context.meters(), channel);
        this.duration = GOSSIP_STATE_COMMIT_DURATION.in(context.meters(), channel);
        heightGauge.set((double) ledger.height());
    }

    /** Adds a listener for every block that has become durable, in order. */
    void onCommit(Consumer<VerifiedBlock> listener) {
        listeners.add(listener);
    }

    /** Adds a listener that is told when a block of the buffer had to be given up. */
    void onLost(Runnable listener) {
        onLost.add(listener);
    }

    /** A block of the buffer had to be given up. */
    void lost() {
        onLost.forEach(Runnable::run);
    }

    /** Adds a listener that is told when blocks have left the buffer or become durable. */
    void onProgress(Runnable listener) {
        onProgress.add(listener);
    }

    /** Notes how a block of the buffer has arrived. A later copy replaces one that had to be given up. */
    void arrived(long number, Ledger.Arrival arrival) {
        arrivals.put(number, arrival);
    }

    Map<Long, Ledger.Arrival> newestArrivals() {
        return Map.copyOf(appended);
    }

    /** Moves on as far as possible. Call it after anything was added to the buffer; at other times it does no harm. */
    void advance() {
        while (canTake()) {
            VerifiedBlock block = buffer.peek();
            if (block == null) {
                return;
            }
            if (gate.inForce() == block.number()) {
                append(block);
            } else if (Long.compareUnsigned(block.verifiedUnder(), gate.inForce()) < 0) {
                verifyAgain(block);
            } else if (!block.previousHash().equals(tip)) {
                halt.because("block " + block
                        + " is signed by the orderers but does not continue this peer's chain: its previous hash"
                        + " differs from the hash of the last block. Compare this ledger with other peers': if it"
                        + " differs, fetch it again; if not, the ordering service has forked");
            } else if (block.bytes().size() > context.waiting().largestBlock()) {
                halt.because(HeapNeed.tooLarge(
                        block.number(), block.bytes().size(), context.waiting().largestBlock()));
            } else if (!block.isConfig()) {
                append(block);
            } else if (inFlight.isEmpty()) {
                waiting = true;
                gate.apply(block, rejection -> applied(block, rejection));
            } else {
                return;
            }
        }
    }

    /** Whether the ledger has no block that is not durable yet. */
    boolean isIdle() {
        return inFlight.isEmpty();
    }

    /** Returns a block that the ledger is still appending. */
    Optional<VerifiedBlock> appending(long number) {
        return inFlight.stream()
                .map(Given::block)
                .filter(block -> block.number() == number)
                .findAny();
    }

    /** Whether the ledger has long had blocks, and has stored none. */
    boolean isHanging() {
        Given first = inFlight.peek();
        return first != null
                && context.scheduler().nanoTime() - Math.max(first.since(), committedAt) >= HANGING.toNanos();
    }

    private boolean canTake() {
        Given last = inFlight.peekLast();
        return !waiting
                && !mustRetry
                && !halt.isHalted()
                && (last == null || !last.block().isConfig())
                && (last == null || hasRoom());
    }

    private boolean hasRoom() {
        return inFlight.size() < MAX_IN_FLIGHT
                && bytesInFlight
                        < Math.min(MAX_BYTES_IN_FLIGHT, context.waiting().limit(bytesInFlight));
    }

    private void verifyAgain(VerifiedBlock block) {
        waiting = true;
        context.blocks().verify(context.channel(), gate.inForce(), block.number(), block.bytes(), verdict -> {
            waiting = false;
            if (verdict instanceof BlockVerdict.Verified verified) {
                buffer.replaceNext(verified.block());
                advance();
            } else {
                buffer.dropNext();
                context.rejections().report(context.channel(), verdict.result().rejection());
                lost();
            }
        });
    }

    /** A configuration is in force, or must not be. Its block is taken next, which {@link #advance} knows by its number. */
    private void applied(VerifiedBlock config, Optional<Rejection> rejection) {
        waiting = false;
        if (rejection.isPresent()) {
            halt.because("configuration block " + config
                    + " is signed by the orderers but cannot be applied; contact the channel's administrators: "
                    + rejection.get());
        } else {
            advance();
        }
    }

    private void append(VerifiedBlock block) {
        // The clock is read before anything changes, so that an exception leaves the block ready for the next attempt.
        long now = context.scheduler().nanoTime();
        Ledger.Arrival arrival = Objects.requireNonNull(arrivals.remove(block.number()));
        appended.put(block.number(), arrival);
        Given given = new Given(block, arrival, now);
        buffer.pop();
        inFlight.add(given);
        tip = block.headerHash();
        bytesInFlight += block.bytes().size();
        context.waiting().take(block.bytes().size());
        give(given);
    }

    private void give(Given given) {
        VerifiedBlock block = given.block();
        unanswered++;
        Call.<Boolean>make(
                context.scheduler()::execute,
                answer -> ledger.append(block, given.arrival(), failure -> answer.accept(true, failure)),
                (done, failure) -> answered(block, failure));
    }

    private void answered(VerifiedBlock block, @Nullable Throwable failure) {
        unanswered--;
        if (failure != null && !mustRetry && !halt.isHalted()) {
            mustRetry = true;
            halt.meanwhile("block " + block + " could not be stored: " + failure);
        }
        if (mustRetry && unanswered == 0) {
            failures++;
            again.set(RETRIES.after(failures), this::giveAgain);
        }
        if (failure == null) {
            settle();
        }
    }

    /** Tells of all blocks that have become durable, and goes on with the next ones. */
    void settle() {
        long height = ledger.height();
        for (Given first = inFlight.peek();
                first != null && Long.compareUnsigned(first.block().number(), height) < 0;
                first = inFlight.peek()) {
            inFlight.remove();
            committed(first);
        }
        advance();
        onProgress.forEach(Runnable::run);
    }

    private void committed(Given done) {
        VerifiedBlock block = done.block();
        release(Math.min(bytesInFlight, block.bytes().size()));
        failures = 0;
        halt.over();
        listeners.forEach(listener -> context.scheduler().attempt(() -> listener.accept(block)));
        heightGauge.set((double) ledger.height());
        committedAt = context.scheduler().nanoTime();
        duration.observe((committedAt - done.since()) / 1e9);
    }

    /** Returns the memory of the unfinished appends, because a ledger that is being closed may never finish them. */
    void stop() {
        release(bytesInFlight);
    }

    private void release(long bytes) {
        bytesInFlight -= bytes;
        context.waiting().release(bytes);
    }

    private void giveAgain() {
        settle();
        if (!halt.isHalted()) {
            mustRetry = false;
            List.copyOf(inFlight).forEach(this::give);
            settle();
        }
    }
}
