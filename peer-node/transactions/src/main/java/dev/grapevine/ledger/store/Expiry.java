package dev.grapevine.ledger.store;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Space;
import java.util.Optional;

/**
 * A hashed key that is to be removed some day.
 *
 * @param space its collection
 * @param key the hash of the key
 * @param written number of the block that wrote it; if a later one has written it again, this expiry is void
 * @param due number of the block with which it goes
 */
public record Expiry(Space space, ByteString key, long written, long due) {
    /**
     * The expiry of a key that was written; none if it lives for ever.
     *
     * @param blocksToLive as the collection has it, unsigned; 0 for ever
     */
    public static Optional<Expiry> of(Space space, ByteString key, long written, long blocksToLive) {
        long due = written + blocksToLive + 1;
        boolean ends = blocksToLive != 0 && Long.compareUnsigned(due, written) > 0;
        return ends ? Optional.of(new Expiry(space, key, written, due)) : Optional.empty();
    }
}
