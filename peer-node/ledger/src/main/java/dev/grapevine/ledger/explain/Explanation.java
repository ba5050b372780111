package dev.grapevine.ledger.explain;

import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.state.TransactionExplanation;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * The reason for a transaction's validation code.
 *
 * @param transactionId the transaction's ID, escaped like all client text; empty if it has no readable ID
 * @param place the block number, and the index in that block
 * @param reason whole sentences on one line. Their wording is for people, and may change
 * @param winner the position of the transaction that caused a conflict, if it is known
 */
@PublicApi
public record Explanation(
        String transactionId, Height place, TxValidationCode code, String reason, Optional<Height> winner) {
    /** Returns the message that the system chaincode responds with. */
    @Internal
    public TransactionExplanation toMessage() {
        return TransactionExplanation.newBuilder()
                .setTransactionId(transactionId)
                .setBlock(place.block())
                .setTransaction(place.transaction())
                .setCode(code.name())
                .setReason(reason)
                .setWinner(winner.map(Height::toString).orElse(""))
                .build();
    }
}
