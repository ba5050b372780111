package dev.grapevine.services.plan;

import dev.grapevine.crypto.policy.Policy;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.gossip.Chaincode;

/**
 * The requirements that the endorsers of a transaction must meet.
 *
 * @param chaincodes the version of each chaincode that an endorser has to run, by name
 * @param readers the members of each collection that is read: an endorser must be a member of all these collections
 * @param policies what the endorsers' signatures have to satisfy, all of them
 */
record Requirements(Map<String, String> chaincodes, List<List<MSPPrincipal>> readers, List<Policy> policies) {

    /** Whether a peer may have the private data that is read. */
    boolean mayRead(Candidate candidate) {
        return readers.stream().allMatch(members -> members.stream().anyMatch(candidate::satisfies));
    }

    boolean isInstalledOn(Candidate candidate) {
        List<Chaincode> announced = candidate.peer().chaincodes();
        return chaincodes.entrySet().stream()
                .allMatch(needed -> announced.stream()
                        .anyMatch(has -> has.getName().equals(needed.getKey())
                                && has.getVersion().equals(needed.getValue())));
    }
}
