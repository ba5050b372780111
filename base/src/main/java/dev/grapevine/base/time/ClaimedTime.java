package dev.grapevine.base.time;

import com.google.protobuf.Timestamp;
import java.time.Instant;

/** The time in a transaction's header. Nobody checks the claim, which need not even be a valid time. */
public final class ClaimedTime {
    private static final long FIRST = Instant.MIN.getEpochSecond() + 10;
    private static final long LAST = Instant.MAX.getEpochSecond() - 10;

    private ClaimedTime() {}

    public static Timestamp toMessage(Instant time) {
        return Timestamp.newBuilder()
                .setSeconds(time.getEpochSecond())
                .setNanos(time.getNano())
                .build();
    }

    /** The nearest time that Java knows. */
    public static Instant of(Timestamp claimed) {
        return Instant.ofEpochSecond(Math.max(FIRST, Math.min(LAST, claimed.getSeconds())), claimed.getNanos());
    }
}
