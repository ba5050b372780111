package dev.grapevine.services.plan;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.definition.Definitions;
import java.util.function.Function;

/** A channel, as far as endorsement plans follow from it. */
public interface EndorsedChannel {
    /** The configuration in force. */
    ChannelConfig configuration();

    /**
     * Answers a question about the definitions of chaincodes, all of one moment.
     *
     * @throws IllegalStateException if this peer has no world state, saying why
     */
    <T> T ofDefinitions(Function<Definitions, T> question);
}
