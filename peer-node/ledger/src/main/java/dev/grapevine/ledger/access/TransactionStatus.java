package dev.grapevine.ledger.access;

import dev.grapevine.ledger.state.Height;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * The status of a committed transaction.
 *
 * @param place its block and its position there
 * @param code VALID if it has changed the state, else why not; NOT_VALIDATED in a channel that this peer cannot validate
 */
public record TransactionStatus(Height place, TxValidationCode code) {}
