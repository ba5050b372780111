package dev.grapevine.state.deliver;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Shares failed dials among the channels of a node. After a failed dial or a closed connection, one stream dials the endpoint at a time, and the others wait for the
 * result. An endpoint includes its TLS roots, so a channel that distrusts an orderer does not affect the others. On the loop only.
 */
public final class FailedDials {
    /** An endpoint that is not dialled for so long is forgotten when another one is noted. */
    private static final Duration RETENTION = Duration.ofMinutes(1);

    /** A dial that has failed at a {@linkplain Scheduler#nanoTime time}. */
    record Failed(long at, String reason) {}

    private static final class Outage {
        final long notedAt;
        final Optional<Failed> last;
        final Set<SignedStream> waiting = new LinkedHashSet<>();

        @Nullable
        SignedStream dialling;

        Outage(long notedAt, Optional<Failed> last) {
            this.notedAt = notedAt;
            this.last = last;
        }
    }

    private final Scheduler scheduler;
    private final Map<OrdererEndpoint, Outage> outages = new HashMap<>();

    public FailedDials(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Returns the endpoint's last dial, if that has failed. */
    Optional<Failed> last(OrdererEndpoint endpoint) {
        return Optional.ofNullable(outages.get(endpoint)).flatMap(outage -> outage.last);
    }

    /** Lets a stream dial now, or wait for the dial in flight. */
    void begin(OrdererEndpoint endpoint, SignedStream stream) {
        Outage outage = outages.get(endpoint);
        if (outage != null && outage.dialling != null) {
            outage.waiting.add(stream);
            return;
        }
        // If this throws, no other stream must wait for it.
        stream.dial();
        if (outage != null) {
            outage.dialling = stream;
        }
    }

    void failed(OrdererEndpoint endpoint, String reason) {
        long now = scheduler.nanoTime();
        release(
                outages.put(endpoint, new Outage(now, Optional.of(new Failed(now, reason)))),
                stream -> stream.fail(reason));
        forgetOld(now);
    }

    /** An orderer that stops closes the connections of all channels, which would all dial before the first dial has failed. */
    void disconnected(OrdererEndpoint endpoint) {
        long now = scheduler.nanoTime();
        forgetOld(now);
        outages.putIfAbsent(endpoint, new Outage(now, Optional.empty()));
    }

    private void forgetOld(long now) {
        outages.values().removeIf(outage -> outage.dialling == null && now - outage.notedAt > RETENTION.toNanos());
    }

    void connected(OrdererEndpoint endpoint) {
        release(outages.remove(endpoint), SignedStream::resume);
    }

    /** Notes that a stream will report no result. The streams that wait for it then dial for themselves. */
    void abandoned(OrdererEndpoint endpoint, SignedStream stream) {
        Outage outage = outages.get(endpoint);
        if (outage != null && !outage.waiting.remove(stream) && stream.equals(outage.dialling)) {
            release(outages.remove(endpoint), SignedStream::resume);
        }
    }

    private void release(@Nullable Outage outage, Consumer<SignedStream> action) {
        if (outage != null) {
            outage.waiting.forEach(stream -> scheduler.execute(() -> action.accept(stream)));
        }
    }
}
