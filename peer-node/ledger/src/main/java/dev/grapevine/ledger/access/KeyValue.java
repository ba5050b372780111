package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;

/**
 * A public key of a chaincode as it is now.
 *
 * @param value never empty
 * @param version the place of the transaction that wrote it last
 */
public record KeyValue(String key, ByteString value, Height version) {}
