package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;

/**
 * A public key that a transaction wrote. The write counts only if the transaction is valid.
 *
 * @param value its new value; empty for a deletion
 */
public record KeyWrite(String chaincode, String key, ByteString value) {
    /** Whether the write removes the key. No key has an empty value. */
    public boolean isDeletion() {
        return value.isEmpty();
    }
}
