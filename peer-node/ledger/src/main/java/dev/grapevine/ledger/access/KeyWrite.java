package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.api.PublicApi;

/**
 * A public key that a transaction wrote. The write counts only if the transaction is valid.
 *
 * @param value its new value; empty for a deletion
 */
@PublicApi
public record KeyWrite(String chaincode, String key, ByteString value) {
    /** Whether the write removes the key. No key has an empty value. */
    public boolean isDeletion() {
        return value.isEmpty();
    }
}
