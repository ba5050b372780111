package dev.grapevine.ledger.state;

import com.google.protobuf.ByteString;

/**
 * One key space: the public keys of a chaincode, or the hashed ones of a collection of it. Ordered as their bytes are, the
 * chaincode's public keys first, then its collections.
 *
 * @param namespace name of the chaincode; empty for the channel's configuration
 * @param collection name of the collection; empty for the public keys
 */
public record Space(ByteString namespace, ByteString collection) implements Comparable<Space> {
    /** Where the channel's configuration lies. */
    public static final Space CHANNEL = ofPublic(ByteString.EMPTY);

    /** The key of the channel's configuration in that space. */
    public static final ByteString CONFIGURATION_KEY = ByteString.copyFromUtf8("CHANNEL_CONFIG_ENV_BYTES");

    private static final String HASHES_TEXT = "$$h";

    /** The separator between a chaincode's name and that of a collection in {@link #qualifiedName}. */
    public static final ByteString HASHES = ByteString.copyFromUtf8(HASHES_TEXT);

    public static Space ofPublic(ByteString namespace) {
        return new Space(namespace, ByteString.EMPTY);
    }

    /** The public keys of a chaincode with this name. */
    public static Space ofPublic(String chaincode) {
        return ofPublic(ByteString.copyFromUtf8(chaincode));
    }

    /** The space of this {@linkplain #qualifiedName qualified name}. */
    public static Space ofQualifiedName(ByteString name) {
        String text = name.toStringUtf8();
        int end = text.indexOf(HASHES_TEXT);
        return end < 0
                ? ofPublic(name)
                : new Space(
                        ByteString.copyFromUtf8(text.substring(0, end)),
                        ByteString.copyFromUtf8(text.substring(end + HASHES_TEXT.length())));
    }

    /** Whether the keys are public; those of a collection are hashes, and so are the values. */
    public boolean isPublic() {
        return collection.isEmpty();
    }

    /** Its name in Fabric's state database and snapshots: {@code assets}, or {@code assets$$hshared} for hashes. */
    public ByteString qualifiedName() {
        return isPublic() ? namespace : namespace.concat(HASHES).concat(collection);
    }

    @Override
    public int compareTo(Space other) {
        int order = KeyOrder.BYTES.compare(namespace, other.namespace);
        return order == 0 ? KeyOrder.BYTES.compare(collection, other.collection) : order;
    }

    @Override
    public String toString() {
        return qualifiedName().toStringUtf8();
    }
}
