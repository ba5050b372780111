package dev.grapevine.services.gateway;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.chain.ChannelState;
import dev.grapevine.services.deliver.DeliverChain;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A channel as the callers of one method find it.
 *
 * @param readers says who may use that method
 * @param config the configuration in force
 * @param state the world state; throws an {@link IllegalStateException} if there is none
 */
public record GatewayChannel(
        DeliverChain readers, ChannelLedger ledger, ChannelConfig config, Supplier<ChannelState> state) {
    /** Finds the channels of this node. */
    @FunctionalInterface
    public interface Source {
        /**
         * A joined channel.
         *
         * @param resource Fabric's name for what is asked of it, such as {@code gateway/CommitStatus}
         * @return empty if this node is not in that channel
         */
        Optional<GatewayChannel> find(String channel, String resource);
    }
}
