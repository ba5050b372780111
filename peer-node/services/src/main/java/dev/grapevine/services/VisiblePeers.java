package dev.grapevine.services;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The peers that this node sees, itself included. Each method asks the node's loop once; its future completes on a service thread. */
public interface VisiblePeers {
    /** The peers that are alive, whatever their channels; without height and chaincodes. */
    CompletableFuture<List<VisiblePeer>> all();

    /** The peers that are alive and in a channel. */
    CompletableFuture<List<VisiblePeer>> inChannel(ChannelId channel);

    /** Selects the peers that still belong to a channel, alive or not. The others have left it, or were purged, revoked or removed. */
    CompletableFuture<Set<PkiId>> belonging(ChannelId channel, Set<PkiId> peers);
}
