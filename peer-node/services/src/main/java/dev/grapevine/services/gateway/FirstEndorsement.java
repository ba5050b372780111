package dev.grapevine.services.gateway;

import dev.grapevine.services.VisiblePeer;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;
import org.hyperledger.fabric.protos.peer.ProposalResponse;

/**
 * The endorsement that shows what a transaction touches, and so whose endorsements it needs.
 *
 * @param endorser the peer that gave the endorsement
 */
record FirstEndorsement(VisiblePeer endorser, ProposalResponse response) {

    static final String FAILED = "failed to endorse transaction, see attached details for more info";

    /** The chaincodes and collections that the transaction touches; if the endorser does not say, no more than the chaincode itself. */
    ChaincodeInterest interest(String chaincode) {
        return response.getInterest().getChaincodesCount() > 0 ? response.getInterest() : interestIn(chaincode);
    }

    static ChaincodeInterest interestIn(String chaincode) {
        ChaincodeInterest.Builder interest = ChaincodeInterest.newBuilder();
        interest.addChaincodesBuilder().setName(chaincode);
        return interest.build();
    }
}
