package dev.grapevine.ledger.chain;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;
import java.time.Instant;

/**
 * A change that a valid transaction made to a public key.
 *
 * @param version the place of the transaction
 * @param timestamp when it was made, as its creator says
 * @param value as it was written; often empty if the key was deleted
 */
public record KeyModification(
        Height version, String transactionId, Instant timestamp, ByteString value, boolean isDeletion) {}
