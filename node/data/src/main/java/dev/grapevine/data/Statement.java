package dev.grapevine.data;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Optional;

/**
 * A program's statement under a key.
 *
 * @param collection after the way it is read: {@code map/routes}
 * @param value empty: deleted
 * @param timeToLive after which the value counts as deleted; empty: never
 * @param overruled the words of others that it answers, where that matters
 */
public record Statement(
        String collection,
        String key,
        Optional<ByteString> value,
        Optional<Duration> timeToLive,
        VersionVector overruled) {
    public static Statement of(String collection, String key, ByteString value) {
        return new Statement(collection, key, Optional.of(value), Optional.empty(), VersionVector.NOTHING);
    }

    public static Statement deletion(String collection, String key) {
        return new Statement(collection, key, Optional.empty(), Optional.empty(), VersionVector.NOTHING);
    }

    public Statement withTimeToLive(Duration changed) {
        return new Statement(collection, key, value, Optional.of(changed), overruled);
    }

    /** The same as an answer to all that was said under its key. */
    public Statement answering(Slot said) {
        return new Statement(collection, key, value, timeToLive, VersionVector.by(said));
    }
}
