package dev.grapevine.cluster.admin;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Numbers that a request must be signed with to be good here, now and once. None is kept when it is given out, so strangers may ask for as many as
 * they like: each holds its time and a hash over that and a secret, which ends with this process. Safe from any thread.
 */
final class Challenges {
    static final Duration LIFE = Duration.ofMinutes(1);
    /** Used ones that are remembered at most; while so many are, nothing more is let in. */
    static final int MAX_USED = 4096;

    private static final int RANDOM_BYTES = 16;
    private static final int NUMBER_BYTES = Long.BYTES + RANDOM_BYTES;

    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    private final ByteString secret = randomBytes(Sha256.LENGTH);
    /** In the order of their use, with the time from which on they are too old anyway. */
    private final Map<ByteString, Instant> used = new LinkedHashMap<>();

    Challenges(Clock clock) {
        this.clock = clock;
    }

    private ByteString randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    ByteString next() {
        ByteBuffer time = ByteBuffer.allocate(Long.BYTES).putLong(0, clock.millis());
        ByteString number = ByteString.copyFrom(time).concat(randomBytes(RANDOM_BYTES));
        return number.concat(Sha256.of(secret, number));
    }

    /** Whether a challenge was given out by this very process, less than a minute ago. */
    boolean isGood(ByteString challenge) {
        if (challenge.size() != NUMBER_BYTES + Sha256.LENGTH) {
            return false;
        }
        ByteString number = challenge.substring(0, NUMBER_BYTES);
        boolean ours = MessageDigest.isEqual(
                Sha256.of(secret, number).toByteArray(),
                challenge.substring(NUMBER_BYTES).toByteArray());
        long age = clock.millis() - number.asReadOnlyByteBuffer().getLong();
        return ours && Math.abs(age) <= LIFE.toMillis();
    }

    /** Uses up a good challenge; false if it was used before, or too many were. */
    synchronized boolean use(ByteString challenge) {
        Instant now = clock.instant();
        used.values().removeIf(now::isAfter);
        return used.size() < MAX_USED && used.putIfAbsent(challenge, now.plus(LIFE.multipliedBy(2))) == null;
    }
}
