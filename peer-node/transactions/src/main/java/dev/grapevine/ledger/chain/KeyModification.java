package dev.grapevine.ledger.chain;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.api.PublicApi;
import java.time.Instant;

/**
 * A change that a valid transaction has made to a public key.
 *
 * @param version the transaction's position
 * @param timestamp the time of creation that the client claims
 * @param value the written value, which is usually empty for a deletion
 */
@PublicApi
public record KeyModification(
        Height version, String transactionId, Instant timestamp, ByteString value, boolean isDeletion) {}
