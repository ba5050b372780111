package dev.grapevine.ledger.configuration;

import dev.grapevine.crypto.config.ChannelConfig;
import java.util.Set;

/** The resources of a channel, such as "qscc/GetChainInfo", and the policies that guard them. */
public final class Resources {
    private static final String APPLICATION = "/Channel/Application/";
    public static final String WRITERS = APPLICATION + "Writers";

    /**
     * The resources that a Go peer does not have. A channel's ACLs were written without them in mind, so they default to the policy for block
     * events, which disclose the same data.
     */
    private static final String OWN = "grapevine/";

    private static final Set<String> OF_WRITERS = Set.of(
            "discovery",
            "gateway/Submit",
            "peer/Propose",
            "peer/ChaincodeToChaincode",
            "_lifecycle/CheckCommitReadiness",
            "_lifecycle/CommitChaincodeDefinition",
            "_lifecycle/QueryChaincodeDefinition",
            "_lifecycle/QueryChaincodeDefinitions");

    private static final Set<String> OF_READERS = Set.of(
            "cscc/GetChannelConfig",
            "cscc/GetConfigBlock",
            "event/Block",
            "event/FilteredBlock",
            "gateway/ChaincodeEvents",
            "gateway/CommitStatus",
            "lscc/ChaincodeExists",
            "lscc/GetChaincodeData",
            "lscc/GetCollectionsConfig",
            "lscc/GetDeploymentSpec",
            "lscc/GetInstantiatedChaincodes",
            "qscc/GetBlockByHash",
            "qscc/GetBlockByNumber",
            "qscc/GetBlockByTxID",
            "qscc/GetChainInfo",
            "qscc/GetTransactionByID");

    private Resources() {}

    /** Whether peers have this resource, and take its policy from the channel. The local MSP guards others, such as an installation. */
    public static boolean followsAcl(String resource) {
        return OF_WRITERS.contains(resource) || OF_READERS.contains(resource) || resource.startsWith(OWN);
    }

    /** Returns the absolute path of a resource's policy. */
    public static String policy(ChannelConfig config, String resource) {
        String named = config.application().acls().get(resource);
        if (named != null) {
            return named.startsWith("/") ? named : APPLICATION + named;
        }
        if (resource.startsWith(OWN)) {
            return policy(config, "event/Block");
        }
        return OF_WRITERS.contains(resource) ? WRITERS : ChannelConfig.READERS;
    }
}
