package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.SigningIdentity;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TransactionAction;

/** Makes transactions out of the endorsements of one peer, without a gateway. */
public record EndorserClient(Connection connection, String channel) {
    /**
     * Has the peer endorse a call.
     *
     * @param second endorses the peer's result too, without running the chaincode
     * @return the transaction, ready for the ordering service
     */
    public Envelope transaction(SigningIdentity second, String chaincode, String function, ByteString... arguments) {
        PeerClient peer = new PeerClient(connection);
        Proposal proposal = connection.requests().proposal(channel, chaincode, function, arguments);
        ProposalResponse answer = peer.send(proposal);
        PeerClient.requireSuccess(answer.getResponse());
        return assemble(connection.identity(), second, proposal, answer);
    }

    /** Returns the client's transaction for an endorsed proposal, with the endorsement of {@code second} added. */
    public static Envelope assemble(
            SigningIdentity client, SigningIdentity second, Proposal proposal, ProposalResponse answer) {
        Header header = PeerClient.parse(proposal.getHeader(), Header.parser());
        ChaincodeActionPayload action = ChaincodeActionPayload.newBuilder()
                .setChaincodeProposalPayload(proposal.getPayload())
                .setAction(ChaincodeEndorsedAction.newBuilder()
                        .setProposalResponsePayload(answer.getPayload())
                        .addEndorsements(answer.getEndorsement())
                        .addEndorsements(Endorsement.newBuilder()
                                .setEndorser(second.serialized())
                                .setSignature(second.sign(answer.getPayload().concat(second.serialized())))))
                .build();
        Transaction transaction = Transaction.newBuilder()
                .addActions(TransactionAction.newBuilder()
                        .setHeader(header.getSignatureHeader())
                        .setPayload(action.toByteString()))
                .build();
        return client.envelope(header, transaction.toByteString());
    }
}
