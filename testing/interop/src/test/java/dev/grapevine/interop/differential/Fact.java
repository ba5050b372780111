package dev.grapevine.interop.differential;

import dev.grapevine.ledger.state.Height;

/**
 * Names one thing that a client can learn from a peer.
 *
 * @param place the block or transaction; {@link #NOW} for the current state
 */
record Fact(Kind kind, Height place, String collection, String key) {
    static final Height NOW = Height.ofBlock(0);

    enum Kind {
        /** A block's hash, validation codes and commit hash in Deliver. */
        BLOCK,
        /** One write of a valid transaction's private data in Deliver. */
        WRITE,
        /** The same for an invalid transaction. */
        INVALID_WRITE,
        /** One entry in the history of a public key. */
        HISTORY,
        /** The result of reading a key. */
        READ,
        /** A key's value in a range query. */
        RANGE,
        HASH,
        POLICY
    }

    static Fact ofKey(Kind kind, String collection, String key) {
        return new Fact(kind, NOW, collection, key);
    }

    boolean isPrivateValue() {
        return (kind == Kind.READ || kind == Kind.RANGE) && !collection.isEmpty();
    }

    /** Returns another fact about the same key. */
    Fact as(Kind other) {
        return new Fact(other, place, collection, key);
    }

    @Override
    public String toString() {
        return kind + (place.equals(NOW) ? "" : " " + place) + (key.isEmpty() ? "" : " " + collection + "/" + key);
    }
}
