package dev.grapevine.gossipservice.replication;

import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.state.BlockAttachments;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/** The work in a channel that depends on what a member's ledger holds beside blocks, such as private data. On the loop only. */
public interface ChannelExtension {
    /** Creates the extension while its channel is being joined. */
    @FunctionalInterface
    interface Factory {
        ChannelExtension create(ChannelContext channel);
    }

    default BlockAttachments attachments() {
        return BlockAttachments.NONE;
    }

    /** Handles a state message if it is meant for this extension, and returns whether it was. */
    default boolean handleState(PkiId sender, GossipMessage message) {
        return false;
    }

    default List<HealthFinding> findings() {
        return List.of();
    }

    default void start() {}

    default void stop() {}
}
