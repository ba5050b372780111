package dev.grapevine.gossipservice.assembly;

import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.node.NodeParts;
import dev.grapevine.proto.ChannelId;
import java.util.List;

/** The parts of a node that replicates channels. */
public interface ChannelParts extends NodeParts {
    Replication replication();

    /** Returns the open channels, sorted by name. Any thread may call it. */
    List<ChannelId> channelIds();

    @Override
    default PeerNode member() {
        return replication().node();
    }

    @Override
    default void handOver() {
        member().handOver();
    }

    @Override
    default void withdraw() {
        member().withdrawChaincodes();
    }

    @Override
    default boolean announceStop() {
        return member().announceStop();
    }
}
