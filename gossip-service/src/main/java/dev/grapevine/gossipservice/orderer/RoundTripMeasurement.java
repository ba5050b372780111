package dev.grapevine.gossipservice.orderer;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.grpc.HealthCheck;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Times a few calls on a connection that carries nothing else, and closes it. The calls follow each other on the network's threads, so a busy loop
 * does not lengthen them.
 *
 * @param done gets the shortest time on the loop, or nothing if a call has had no response
 */
record RoundTripMeasurement(
        ManagedChannel channel, String service, Scheduler loop, Duration patience, Consumer<Optional<Duration>> done) {
    /** The first call includes the dial. */
    private static final int CALLS = 5;

    void start() {
        call(CALLS, Long.MAX_VALUE);
    }

    private void call(int left, long shortestSoFar) {
        long sentAt = loop.nanoTime();
        HealthCheck.sendUnlogged(channel, service, patience, status -> {
            long shortest = Math.min(shortestSoFar, loop.nanoTime() - sentAt);
            if (!HealthCheck.isResponse(status)) {
                end(Optional.empty());
            } else if (left > 1) {
                call(left - 1, shortest);
            } else {
                end(Optional.of(Duration.ofNanos(shortest)));
            }
        });
    }

    private void end(Optional<Duration> roundTrip) {
        channel.shutdownNow();
        loop.execute(() -> done.accept(roundTrip));
    }
}
