package dev.grapevine.ledger.definition;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.proto.MspId;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;

/**
 * The definition of a chaincode in the state, as far as endorsement and validation go by it.
 *
 * @param version what peers announce that run it: the number of the definition or, of a legacy one, its version
 * @param plugin name of the validation plugin
 * @param policy what its transactions must satisfy: a serialised protos.ApplicationPolicy
 * @param legacy whether it was instantiated before there was a lifecycle; the collections of such have no policies
 * @param collections those of the definition, by name
 */
public record Definition(
        String version, ByteString plugin, ByteString policy, boolean legacy, Map<ByteString, Collection> collections) {
    /**
     * A collection.
     *
     * @param policy the endorsement policy for writes to the collection, in the form of the chaincode's policy
     * @param membership whose peers may have the data: those whose signature alone satisfies this
     * @param copies how many other peers an endorser gives the data to, at most
     * @param blocksToLive blocks after which a key is removed, unsigned; 0 for never
     * @param memberOnlyRead whether only clients that satisfy the member policy may read the data
     */
    public record Collection(
            ByteString policy,
            SignaturePolicyEnvelope membership,
            int copies,
            long blocksToLive,
            boolean memberOnlyRead) {

        /** Number of the block that removes a set of this block, unsigned; 0 for never. */
        public long expiry(long block) {
            long due = block + blocksToLive + 1;
            return blocksToLive != 0 && Long.compareUnsigned(due, block) > 0 ? due : 0;
        }

        /** The principals of the member policy; a peer that matches any of them is a member. */
        public List<MSPPrincipal> members() {
            return membership.getIdentitiesList();
        }

        /** Whether it names an organisation: then its peers keep the data. */
        public boolean names(MspId organisation) {
            return members().stream()
                    .anyMatch(principal -> SignaturePolicy.organisation(principal)
                            .filter(organisation::equals)
                            .isPresent());
        }
    }
}
