package dev.grapevine.state.deliver;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Status;
import org.jspecify.annotations.Nullable;

/**
 * Checks the orderers that have served a client and then failed, while another one serves it. The others are never checked, because the peer may
 * have no route to them by design. On the loop only.
 */
final class LostOrderers {
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(30));

    private final DeliverContext context;
    private final Duration patience;
    private final Supplier<SeekRequest> request;
    private final Map<OrdererEndpoint, Check> checks = new LinkedHashMap<>();

    LostOrderers(DeliverContext context, Duration connTimeout, Supplier<SeekRequest> request) {
        this.patience = connTimeout.dividedBy(2);
        this.context = context;
        this.request = request;
    }

    /** Ends the check of the orderer whose stream works, and begins those of its failed predecessors. */
    void served(OrdererEndpoint orderer) {
        checks.computeIfAbsent(orderer, Check::new).responded();
        checks.values().forEach(Check::resume);
    }

    /** Suspends all checks, because the client dials the orderers itself until one serves it. */
    void failed(OrdererEndpoint orderer, Failure failure) {
        checks.values().forEach(Check::suspend);
        if (failure.mayBeOutage()) {
            doubt(orderer);
        }
    }

    /** Has an orderer checked as soon as another one serves the client. */
    void doubt(OrdererEndpoint orderer) {
        Check check = checks.get(orderer);
        if (check != null) {
            check.isDue = true;
        }
    }

    /** Forgets all orderers but these. */
    void retain(List<OrdererEndpoint> orderers) {
        checks.values().stream()
                .filter(check -> !orderers.contains(check.orderer))
                .forEach(Check::suspend);
        checks.keySet().retainAll(orderers);
    }

    /** Names each orderer that has failed its last check, with the reason. */
    List<String> failures() {
        return checks.values().stream()
                .filter(check -> check.failures > 0 || check.isOverdue())
                .map(check -> OrdererReach.describe(
                        check.orderer, check.failures > 0 ? check.lastFailure : "no response so far"))
                .toList();
    }

    /** Opens streams from one orderer until it responds in any way. */
    private final class Check implements OrdererStream.Listener {
        private final OrdererEndpoint orderer;
        private final Alarm next = new Alarm(context.scheduler());
        private @Nullable SignedStream stream;
        private boolean isDue;
        private long openedAt;
        private int failures;
        private String lastFailure = "";

        Check(OrdererEndpoint orderer) {
            this.orderer = orderer;
        }

        /** A silent orderer has already had the whole timeout for the stream that failed. */
        boolean isOverdue() {
            return stream != null && context.scheduler().nanoTime() - openedAt >= patience.toNanos();
        }

        void resume() {
            if (isDue && stream == null && !next.isSet()) {
                openedAt = context.scheduler().nanoTime();
                stream = new SignedStream(context, orderer, request.get(), this);
            }
        }

        void suspend() {
            next.cancel();
            if (stream != null) {
                stream.cancel();
                stream = null;
            }
        }

        void responded() {
            suspend();
            isDue = false;
            failures = 0;
        }

        @Override
        public void onReached() {
            responded();
        }

        @Override
        public void onBlock(ByteString block) {
            responded();
        }

        @Override
        public void onStatus(Status status) {
            responded();
        }

        @Override
        public void onClosed(String reason) {
            suspend();
            lastFailure = reason;
            next.set(BACKOFF.after(++failures, context.scheduler().random()), this::resume);
        }
    }
}
