package dev.grapevine.services;

import dev.grapevine.proto.ChannelId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The peers that this node sees, itself included. Each method asks the node's loop once; its future completes on a service thread. */
public interface VisiblePeers {
    /** The peers that are alive, whatever their channels; without height and chaincodes. */
    CompletableFuture<List<VisiblePeer>> all();

    /** The peers that are alive and in a channel. */
    CompletableFuture<List<VisiblePeer>> inChannel(ChannelId channel);
}
