package dev.grapevine.ledger.access;

import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.api.PublicApi;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * The status of a committed transaction.
 *
 * @param place the block number, and the index in that block
 * @param code the validation code, or NOT_VALIDATED in a channel that this peer cannot validate and is configured only to replicate
 */
@PublicApi
public record TransactionStatus(Height place, TxValidationCode code) {}
