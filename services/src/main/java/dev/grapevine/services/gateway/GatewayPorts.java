package dev.grapevine.services.gateway;

import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.services.endorser.EndorserService;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The services that a gateway stands on.
 *
 * @param connections to other nodes; closed by whoever made them
 * @param endorser runs the chaincodes that are part of this node
 * @param organisation this node's own
 * @param address how clients are told of this node
 * @param executor where ledgers are read and answers are handled; its tasks may wait
 */
public record GatewayPorts(
        GatewayChannel.Source channels,
        Peers peers,
        PlanSource plans,
        Connections connections,
        EndorserService endorser,
        MspId organisation,
        String address,
        Executor executor,
        Clock clock) {
    /** Tells who else is in a channel. Safe from any thread. */
    @FunctionalInterface
    public interface Peers {
        /** The other peers that are alive and in the channel; completed on any thread, the node's loop included. */
        CompletableFuture<List<ChannelPeer>> of(ChannelId channel);
    }

    /** This node beside the others. */
    RemoteNode self() {
        return new RemoteNode(address, address, organisation, List.of());
    }
}
