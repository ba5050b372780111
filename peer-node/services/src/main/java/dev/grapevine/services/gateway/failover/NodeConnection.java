package dev.grapevine.services.gateway.failover;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.comm.grpc.HealthCheck;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The gateway's connection to one node, which is watched while calls wait on it. If nothing arrives for half a second, the node gets a
 * {@link HealthCheck}. If that has no response for another second, the calls are told that they have stalled, and a spare connection is dialled every second.
 * The first is replaced only if a spare works, so a node that has merely paused gets no request twice. Safe from any thread.
 */
public final class NodeConnection {
    /** Silence is counted in ticks, so that a pause of this process does not count against the node. */
    private static final Duration TICK = Duration.ofMillis(250);

    private static final int TICKS_UNTIL_CHECK = 2;
    private static final int TICKS_UNTIL_STALLED = 6;

    /** A health check may wait behind a large request, which is given the time that it takes at 1 Mbit/s. */
    private static final int BYTES_PER_TICK = 32 << 10;

    /** A response that took this long shows that the node has a backlog, and works through it. */
    private static final Duration QUEUED = Duration.ofSeconds(1);

    private static final Duration BACKLOG_MEMORY = Duration.ofMillis(500);

    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(1);

    /** Dials overlap, so that a slow handshake can finish, and a node's return is not left to TCP's backoff. */
    private static final int TICKS_BETWEEN_SPARES = 4;

    private static final Duration SPARE_TIMEOUT = Duration.ofSeconds(4);

    /** Smaller requests are bounded by the gateway's concurrency limit. */
    private static final int LARGE_REQUEST = 64 << 10;

    private final Supplier<ManagedChannel> dial;
    private final Executor afterTick;
    private final GatewayClock clock;
    private final Consumer<String> failed;
    private final Set<Use> uses = new LinkedHashSet<>();
    private @Nullable ManagedChannel channel;
    private final List<Spare> spares = new ArrayList<>();
    private int stalledTicks;
    private int silentTicks;
    private long backlogUntil;
    private boolean ticking;
    private volatile boolean heard;
    private volatile long heardAt;

    private final ClientStreamTracer.Factory tracer = new ClientStreamTracer.Factory() {
        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void inboundWireSize(long bytes) {
                    hear();
                }

                @Override
                public void inboundTrailers(Metadata trailers) {
                    hear();
                }
            };
        }
    };

    /** A second connection, with whether the node has responded on it. The first connection has one more tick after that. */
    private record Spare(ManagedChannel channel, CompletableFuture<Boolean> works) {}

    /** @param failed told why the node should be avoided */
    public NodeConnection(
            Supplier<ManagedChannel> dial, Executor executor, GatewayClock clock, Consumer<String> failed) {
        this.dial = dial;
        this.afterTick = clock.delayed(TICK, executor);
        this.clock = clock;
        this.backlogUntil = clock.nanoTime();
        this.heardAt = clock.nanoTime() - CHECK_TIMEOUT.toNanos();
        this.failed = failed;
    }

    /** One call on the connection. */
    public final class Use {
        private final ManagedChannel used;
        private final int bytes;
        private final Charge copy;
        private final long began = clock.nanoTime();
        private final long overdueAt;
        private final Runnable stalled;
        private boolean told;

        private Use(ManagedChannel used, int bytes, Charge copy, Duration overdue, Runnable stalled) {
            this.used = used;
            this.bytes = bytes;
            this.copy = copy;
            this.overdueAt = began + overdue.toNanos();
            this.stalled = stalled;
        }

        public ManagedChannel channel() {
            return used;
        }

        /** Returns the tracer that the call must have, so that its response counts as a sign of life. */
        public ClientStreamTracer.Factory tracer() {
            return tracer;
        }

        /** Ends the watch. A channel that is unavailable is given up, so that the next call need not wait for gRPC's own backoff. */
        @SuppressWarnings("ReferenceEquality")
        public void end(Status status) {
            copy.close();
            synchronized (NodeConnection.this) {
                uses.remove(this);
                long now = clock.nanoTime();
                if (status.isOk() && now - began >= QUEUED.toNanos()) {
                    backlogUntil = now + BACKLOG_MEMORY.toNanos();
                }
                if (status.getCode() == Status.Code.UNAVAILABLE && used == channel) {
                    release();
                }
            }
        }
    }

    private void hear() {
        heardAt = clock.nanoTime();
        heard = true;
    }

    public synchronized boolean isConnected() {
        return channel != null && channel.getState(false) == ConnectivityState.READY;
    }

    /** Whether the node has left a health check unanswered, and has been silent since. */
    public synchronized boolean isSilent() {
        return stalledTicks > 0 && !heard;
    }

    /** Whether the node is connected, and has sent something within the given time. */
    public boolean wasHeardWithin(Duration time) {
        return clock.nanoTime() - heardAt < time.toNanos() && isConnected();
    }

    /** Returns the channel, which need not be connected yet. */
    private ManagedChannel channel() {
        if (channel == null) {
            channel = dial.get();
        }
        return channel;
    }

    /**
     * Begins to watch a call.
     *
     * @param bytes the size of the request. An empty request is a check, which keeps no silent connection open
     * @param overdue the time after which the call has stalled even if the node is alive, unless an upload or a backlog explains the delay
     * @param stalled run at most once, when another node should be tried. The call continues
     * @throws IllegalArgumentException if the node cannot be dialled, or if there is no memory for the request
     */
    public synchronized Use use(int bytes, Duration overdue, Runnable stalled) {
        Use use = new Use(channel(), bytes, charge(bytes), overdue, stalled);
        uses.add(use);
        if (!ticking) {
            ticking = true;
            heard = false;
            afterTick.execute(this::tick);
        }
        return use;
    }

    /** gRPC keeps a copy of a request for each node until that node has read it. A node that has no other always gets one, as a quorum needs. */
    private Charge charge(int bytes) {
        Quota account = Account.GATEWAY_RESPONSES.quota();
        Charge copy = account.open(this);
        if (bytes >= LARGE_REQUEST && account.usedBy(this) == 0) {
            copy.add(bytes);
        } else if (bytes >= LARGE_REQUEST && !copy.tryAdd(bytes)) {
            throw new IllegalArgumentException(
                    "too many large requests wait for this node (account gateway_responses); try again");
        }
        return copy;
    }

    private void tick() {
        List<Runnable> effects = new ArrayList<>();
        try {
            examine(effects);
        } finally {
            scheduleTick();
        }
        effects.forEach(Runnable::run);
    }

    /** A silence is followed up even if its clients have given up, or short deadlines would keep a dead connection for ever. */
    private synchronized void scheduleTick() {
        ticking = !uses.isEmpty() || silentTicks > 0;
        if (ticking) {
            afterTick.execute(this::tick);
        }
    }

    /** Collects what calls other code in {@code effects}, which run without the lock. */
    private synchronized void examine(List<Runnable> effects) {
        ManagedChannel current = channel;
        if (heard || current == null) {
            heard = false;
            endSilence();
        } else if (++silentTicks == TICKS_UNTIL_CHECK) {
            effects.add(() -> HealthCheck.send(current, CHECK_TIMEOUT, status -> {
                if (HealthCheck.isResponse(status)) {
                    hear();
                }
            }));
        } else if (silentTicks >= TICKS_UNTIL_STALLED + largestRequest() / BYTES_PER_TICK) {
            failed.accept("no response to a health check");
            effects.addAll(stall(use -> true));
            trySpare(current, effects);
        }
        long now = clock.nanoTime();
        List<Runnable> overdue = stall(use -> now - use.overdueAt >= 0 && !isOnlySlow(use, now));
        if (!overdue.isEmpty()) {
            failed.accept("no response within half of the call's time");
            effects.addAll(overdue);
        }
    }

    /** A second copy would share the link with an upload, or add to an overload, and both copies would be processed. */
    private boolean isOnlySlow(Use use, long now) {
        boolean mayBeUploading = now - use.began < TICK.toNanos() * (use.bytes / BYTES_PER_TICK);
        return silentTicks < TICKS_UNTIL_STALLED && (mayBeUploading || now - backlogUntil < 0);
    }

    private int largestRequest() {
        return uses.stream().mapToInt(use -> use.bytes).max().orElse(0);
    }

    private synchronized List<Runnable> stall(Predicate<Use> which) {
        List<Use> stalled =
                uses.stream().filter(use -> !use.told && which.test(use)).toList();
        stalled.forEach(use -> use.told = true);
        return stalled.stream().map(use -> use.stalled).toList();
    }

    private void trySpare(ManagedChannel current, List<Runnable> effects) {
        Spare working = spares.stream()
                .filter(spare -> spare.works().getNow(false))
                .findFirst()
                .orElse(null);
        closeSpares(spare -> !spare.works().getNow(true));
        if (working != null) {
            channel = working.channel();
            spares.remove(working);
            endSilence();
            // Its calls fail as unavailable, and may be repeated on the new channel.
            effects.add(current::shutdownNow);
        } else if (uses.isEmpty() || (largestRequest() == 0 && isConnected())) {
            // The socket may hold requests that have since taken another route.
            release();
            effects.add(current::shutdownNow);
        } else if (stalledTicks++ % TICKS_BETWEEN_SPARES == 0) {
            Spare next = new Spare(dial.get(), new CompletableFuture<>());
            spares.add(next);
            effects.add(() -> HealthCheck.send(
                    next.channel(),
                    SPARE_TIMEOUT,
                    status -> afterTick.execute(() -> next.works().complete(HealthCheck.isResponse(status)))));
        }
    }

    private void endSilence() {
        silentTicks = 0;
        stalledTicks = 0;
        closeSpares(spare -> true);
    }

    private void closeSpares(Predicate<Spare> which) {
        List<Spare> closing = spares.stream().filter(which).toList();
        spares.removeAll(closing);
        closing.forEach(spare -> spare.channel().shutdownNow());
    }

    /** Tells all waiting calls that they have stalled. */
    public void stallAll() {
        stall(use -> true).forEach(Runnable::run);
    }

    /** Makes the next call dial again, unless calls are waiting. Those find out whether the connection still works. */
    public synchronized void releaseIfIdle() {
        if (uses.isEmpty()) {
            release();
        }
    }

    /** Closes the channel once its calls have ended. */
    public synchronized void release() {
        ManagedChannel last = channel;
        channel = null;
        endSilence();
        if (last != null) {
            last.shutdown();
        }
    }

    /** Closes the channel, and fails its calls. */
    public void close() {
        ManagedChannel last;
        synchronized (this) {
            last = channel;
            release();
        }
        if (last != null) {
            last.shutdownNow();
        }
    }
}
