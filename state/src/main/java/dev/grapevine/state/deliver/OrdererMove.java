package dev.grapevine.state.deliver;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a working stream from a far orderer to a near one. While the stream's orderer is local, no other one is dialled and no timer runs. A near
 * orderer may respond to measurements and still not serve the channel, so the working stream stays until a {@link TrialStream} is served, and each
 * attempt doubles the pause before the next. On the loop only.
 */
final class OrdererMove {
    private static final Logger log = LoggerFactory.getLogger(OrdererMove.class);

    private static final Duration PERIOD = Duration.ofSeconds(10);
    private static final Duration WHILE_MEASURING = Duration.ofMillis(250);
    private static final Backoff PAUSE = Backoff.doubling(PERIOD, Duration.ofMinutes(10));

    /** The pause is short again after this time without a move. */
    private static final Duration SETTLED = Duration.ofHours(1);

    private final ChannelId channel;
    private final DeliverContext context;
    private final Scheduler scheduler;
    private final OrdererDistances distances;
    private final OrdererChoice choice;
    private final LongSupplier nextBlock;
    private final Consumer<TrialStream> move;
    private final Alarm next;
    private @Nullable TrialStream trial;
    private boolean isWatching;
    private int moves;
    private long movedAt;

    /** @param move replaces the stream with the given one */
    OrdererMove(
            ChannelId channel,
            DeliverContext context,
            OrdererChoice choice,
            LongSupplier nextBlock,
            Consumer<TrialStream> move) {
        this.context = context;
        this.nextBlock = nextBlock;
        this.channel = channel;
        this.scheduler = context.scheduler();
        this.distances = context.distances();
        this.choice = choice;
        this.move = move;
        this.next = new Alarm(scheduler);
    }

    /** Watches a stream that works, unless it does so already. */
    void watch(OrdererEndpoint source, List<OrdererEndpoint> orderers) {
        if (!isWatching && orderers.size() > 1) {
            isWatching = true;
            next.set(Duration.ZERO, () -> look(source, orderers));
        }
    }

    void stop() {
        isWatching = false;
        next.cancel();
        endTrial();
    }

    private void endTrial() {
        if (trial != null) {
            trial.cancel();
            trial = null;
        }
    }

    private void look(OrdererEndpoint source, List<OrdererEndpoint> orderers) {
        // An orderer that has not responded for a whole period is not near.
        endTrial();
        if (distances.isLocal(source)) {
            return;
        }
        next.set(PERIOD, () -> look(source, orderers));
        distances.measure(source);
        if (distances.responds(source) || distances.hasMissed(source)) {
            orderers.forEach(distances::measure);
        }
        // Otherwise all channels would move to the orderer whose result comes first.
        if (orderers.stream().anyMatch(distances::isMeasuring)) {
            next.set(WHILE_MEASURING, () -> look(source, orderers));
        } else if (scheduler.nanoTime() - movedAt >= PAUSE.after(moves).toNanos() || moves == 0) {
            moveIfFar(source, orderers);
        }
    }

    private void moveIfFar(OrdererEndpoint source, List<OrdererEndpoint> orderers) {
        long now = scheduler.nanoTime();
        List<OrdererEndpoint> usable = orderers.stream()
                .filter(one -> one.equals(source) || (distances.responds(one) && choice.isForgiven(one, now)))
                .toList();
        // On a full line, the source misses its measurement. Only a local orderer is then known to be no farther.
        List<OrdererEndpoint> near = distances.hasMissed(source)
                ? usable.stream().filter(distances::isLocal).toList()
                : distances.withoutFar(usable);
        if (near.isEmpty() || near.contains(source)) {
            return;
        }
        OrdererEndpoint target = near.get(scheduler.random().nextInt(near.size()));
        moves = now - movedAt < SETTLED.toNanos() ? moves + 1 : 1;
        movedAt = now;
        trial = new TrialStream(
                channel,
                context,
                target,
                nextBlock.getAsLong(),
                served -> change(source, served),
                failure -> stay(target, failure));
    }

    private void change(OrdererEndpoint source, TrialStream served) {
        trial = null;
        log.info(
                "Changing to a nearer orderer: channel={} from={} ({}) to={} ({})",
                channel,
                source,
                roundTrip(source),
                served.endpoint(),
                roundTrip(served.endpoint()));
        move.accept(served);
    }

    private String roundTrip(OrdererEndpoint orderer) {
        return distances.of(orderer).map(time -> time.toMillis() + " ms").orElse("not measured");
    }

    private void stay(OrdererEndpoint target, Failure failure) {
        trial = null;
        log.info(
                "A nearer orderer does not serve the channel: channel={} orderer={} reason={}",
                channel,
                target,
                failure.why());
        // An orderer without room for this channel is still near for the others.
        if (failure.kind() == Failure.Kind.TROUBLE) {
            distances.streamFailed(target);
        }
    }
}
