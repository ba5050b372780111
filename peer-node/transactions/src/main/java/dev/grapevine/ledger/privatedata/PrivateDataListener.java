package dev.grapevine.ledger.privatedata;

import com.google.protobuf.ByteString;
import java.util.List;

/** Hears of changes to a channel's missing sets. Called on the ledger's threads, which must not be held up. */
public interface PrivateDataListener {

    /** A block is committed without these sets. */
    default void missing(List<MissingSet> sets) {}

    /**
     * A set is no longer missing.
     *
     * @param keys the plain keys whose values have become readable
     */
    default void arrived(SetId set, List<ByteString> keys) {}

    /** Older sets have been found missing, or the members of collections have changed. */
    default void listChanged() {}
}
