package dev.grapevine.services.plan;

import dev.grapevine.crypto.policy.Policy;
import java.util.List;
import java.util.Set;
import org.hyperledger.fabric.protos.common.MSPPrincipal;

/**
 * The requirements that the endorsers of a transaction must meet.
 *
 * @param chaincodes those that they have to run
 * @param readers for each collection that is read, its members: an endorser is one of each
 * @param policies what their signatures have to satisfy, all of them
 */
record Requirements(Set<Endorser.Installed> chaincodes, List<List<MSPPrincipal>> readers, List<Policy> policies) {
    /** Whether a peer may have the private data that is read. */
    boolean mayRead(Endorser endorser) {
        return readers.stream().allMatch(members -> members.stream().anyMatch(endorser::satisfies));
    }

    boolean isInstalledOn(Endorser endorser) {
        return endorser.chaincodes().containsAll(chaincodes);
    }
}
