package dev.grapevine.services;

import dev.grapevine.proto.ChannelId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The peers that this node sees, itself included. Each method asks the node's loop once, and may complete there. */
public interface VisiblePeers {
    /** The peers that are alive, whatever their channels; without height and chaincodes. */
    CompletableFuture<List<VisiblePeer>> all();

    /** Waits for an answer, but not for ever: the threads of the services must outlast a loop that hangs. */
    static List<VisiblePeer> await(CompletableFuture<List<VisiblePeer>> peers) {
        return peers.orTimeout(1, TimeUnit.MINUTES).join();
    }

    /** The peers that are alive and in a channel. */
    CompletableFuture<List<VisiblePeer>> inChannel(ChannelId channel);
}
