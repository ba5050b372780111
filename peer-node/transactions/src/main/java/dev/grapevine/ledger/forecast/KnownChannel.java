package dev.grapevine.ledger.forecast;

import dev.grapevine.crypto.config.ChannelConfig;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionsResult.ChaincodeDefinition;

/**
 * A channel before an update, as far as a block or a peer shows it.
 *
 * @param gaps the reason for each part that could not be read
 */
public record KnownChannel(
        ChannelConfig config,
        long configBlock,
        List<KnownMember> members,
        Map<String, ChaincodeDefinition> chaincodes,
        Map<Gap, String> gaps) {

    /** A part of the channel that is not in its configuration. */
    public enum Gap {
        LATER_CONFIGURATIONS("whether the configuration is still the newest"),
        ORDERERS("the orderers"),
        PEERS("the peers"),
        HIDDEN_PEERS("the peers without an external endpoint"),
        CHAINCODES("the chaincodes");

        private final String subject;

        Gap(String subject) {
            this.subject = subject;
        }

        String subject() {
            return subject;
        }
    }

    boolean lacks(Gap gap) {
        return gaps.containsKey(gap);
    }
}
