package dev.grapevine.ledger.state;

import com.google.protobuf.ByteString;

/**
 * A key together with its space. Clients can choose keys whose hash codes are equal. A {@code HashMap} stays fast with such keys only if they are
 * comparable, which a {@code ByteString} is not.
 */
public record SpaceKey(Space space, ByteString key) implements Comparable<SpaceKey> {
    @Override
    public int compareTo(SpaceKey other) {
        int order = KeyOrder.BYTES.compare(key, other.key);
        return order == 0 ? space.compareTo(other.space) : order;
    }
}
