package dev.grapevine.cluster.admin;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;

/** Whether the client of a stream is still an administrator, as its certificate may expire meanwhile. For one thread at a time. */
final class StreamPermit implements BooleanSupplier {
    /** A check verifies a signature, which would be too much for each message. */
    private static final Duration VALID_FOR = Duration.ofSeconds(1);

    private final BooleanSupplier check;
    private final InstantSource clock;
    private Instant granted = Instant.MIN;

    StreamPermit(BooleanSupplier check, InstantSource clock) {
        this.check = check;
        this.clock = clock;
    }

    @Override
    public boolean getAsBoolean() {
        Instant now = clock.instant();
        if (now.isBefore(granted) || !now.isBefore(granted.plus(VALID_FOR))) {
            if (!check.getAsBoolean()) {
                return false;
            }
            granted = now;
        }
        return true;
    }
}
