package dev.grapevine.crypto.config;

import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MspId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The application section of a channel's configuration.
 *
 * @param organisations the organisations with X.509 MSPs, by their names in the configuration
 * @param mspIds the MSP IDs of all organisations by their names, including the Idemix organisations, which have no peers
 * @param acls the policy that a resource ("qscc/GetChainInfo") demands instead of its default
 */
public record ApplicationSection(
        SortedMap<String, Organisation> organisations,
        SortedMap<String, MspId> mspIds,
        Map<String, String> acls,
        Capabilities capabilities) {

    /**
     * An organisation whose peers are of the channel.
     *
     * @param name its name within the configuration, which need not be its MSP ID
     */
    public record Organisation(String name, Msp msp, List<Endpoint> anchorPeers) {
        public Organisation {
            anchorPeers = List.copyOf(anchorPeers);
        }
    }

    public Optional<Organisation> organisation(MspId mspId) {
        return organisations.values().stream()
                .filter(organisation -> organisation.msp().id().equals(mspId))
                .findFirst();
    }
}
