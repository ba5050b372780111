package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;

/**
 * A key of a collection as it is now.
 *
 * @param value never empty
 * @param version the place of the transaction that wrote the key last
 */
public record PrivateKeyValue(String key, ByteString value, Height version) {

    /** Without key and value. */
    @Override
    public String toString() {
        return "a private value of " + version;
    }
}
