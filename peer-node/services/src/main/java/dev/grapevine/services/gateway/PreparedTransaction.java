package dev.grapevine.services.gateway;

import dev.grapevine.chaincode.proposal.UnpackedProposal;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TransactionAction;

/** Puts a transaction together for its creator to sign. */
public final class PreparedTransaction {
    private PreparedTransaction() {}

    public static Envelope of(UnpackedProposal proposal, ChaincodeEndorsedAction action) {
        ChaincodeActionPayload payload = ChaincodeActionPayload.newBuilder()
                .setChaincodeProposalPayload(proposal.payload())
                .setAction(action)
                .build();
        Transaction transaction = Transaction.newBuilder()
                .addActions(TransactionAction.newBuilder()
                        .setHeader(proposal.headers().getSignatureHeader())
                        .setPayload(payload.toByteString()))
                .build();
        return Envelope.newBuilder()
                .setPayload(Payload.newBuilder()
                        .setHeader(proposal.headers())
                        .setData(transaction.toByteString())
                        .build()
                        .toByteString())
                .build();
    }
}
