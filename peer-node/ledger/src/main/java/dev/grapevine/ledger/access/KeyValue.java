package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.api.PublicApi;

/**
 * A public key with its current value.
 *
 * @param value the value, which is never empty
 * @param version the position of the transaction that last wrote the key
 */
@PublicApi
public record KeyValue(String key, ByteString value, Height version) {}
