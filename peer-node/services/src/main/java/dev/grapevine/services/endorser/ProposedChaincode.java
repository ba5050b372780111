package dev.grapevine.services.endorser;

import com.google.common.base.Ascii;
import dev.grapevine.chaincode.proposal.ProposalException;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import java.util.Optional;
import org.hyperledger.fabric.protos.gateway.EndorseRequest;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/** Groups the requests of the endorser and the gateway by their channel and chaincode, for the concurrency limits. */
public final class ProposedChaincode {
    /** The names are unchecked, and are held while their call lasts. */
    private static final int LONGEST_NAME = 250;

    private ProposedChaincode() {}

    /** Returns nothing for a request that has no readable proposal. */
    public static Optional<String> of(Object request) {
        if (request instanceof EndorseRequest endorsement) {
            return named(endorsement.getProposedTransaction());
        }
        if (request instanceof EvaluateRequest evaluation) {
            return named(evaluation.getProposedTransaction());
        }
        return request instanceof SignedProposal proposal ? named(proposal) : Optional.empty();
    }

    static String of(String channel, String name) {
        return Ascii.truncate(channel, LONGEST_NAME, "") + "/" + Ascii.truncate(name, LONGEST_NAME, "");
    }

    private static Optional<String> named(SignedProposal proposal) {
        try {
            return Optional.of(UnpackedProposal.chaincodeOf(proposal, ProposedChaincode::of));
        } catch (ProposalException malformed) {
            return Optional.empty();
        }
    }
}
