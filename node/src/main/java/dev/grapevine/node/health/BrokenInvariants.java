package dev.grapevine.node.health;

import static dev.grapevine.proto.metrics.ProcessMetrics.NODE_BROKEN_INVARIANTS;

import dev.grapevine.proto.Meters;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes what a task of the node's loop has thrown, which is always a fault of this program. Safe from any thread. */
public final class BrokenInvariants implements Consumer<Throwable> {
    private static final Logger LOG = LoggerFactory.getLogger(BrokenInvariants.class);

    private final Clock clock;
    private final Meters.Counter count;
    private volatile @Nullable Broken last;

    /** A broken invariant, and when it was caught. */
    public record Broken(Instant at, String what) {}

    public BrokenInvariants(Clock clock, Meters meters) {
        this.clock = clock;
        this.count = NODE_BROKEN_INVARIANTS.in(meters);
    }

    @Override
    public void accept(Throwable failure) {
        LOG.error("Internal error on the event loop; please report this bug", failure);
        count.increment();
        last = new Broken(clock.instant(), failure.toString());
    }

    public Optional<Broken> last() {
        return Optional.ofNullable(last);
    }
}
