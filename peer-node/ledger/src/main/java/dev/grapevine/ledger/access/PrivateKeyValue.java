package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.api.PublicApi;

/**
 * A key of a private data collection with its current value.
 *
 * @param value the value, which is never empty
 * @param version the position of the transaction that last wrote the key
 */
@PublicApi
public record PrivateKeyValue(String key, ByteString value, Height version) {

    /** Omits the key and the value, so that they stay out of logs. */
    @Override
    public String toString() {
        return "a private value of " + version;
    }
}
