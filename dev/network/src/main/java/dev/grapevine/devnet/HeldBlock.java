package dev.grapevine.devnet;

import dev.grapevine.devnet.nodes.Nodes;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.api.PublicApi;
import java.io.IOException;

/** A block that the orderer holds back. It takes all transactions that are submitted until it is closed. */
@PublicApi
public final class HeldBlock implements AutoCloseable {
    private final Nodes nodes;
    private final ChannelId channel;
    private volatile boolean held = true;

    HeldBlock(Nodes nodes, ChannelId channel) throws IOException {
        this.nodes = nodes;
        this.channel = channel;
        Outcomes.await(nodes.orderer().hold(channel), "the orderer");
    }

    /** Returns whether the block is still held. Closing it, saving or restoring the ledgers, and reloading changed indexes or collections release it. */
    public boolean isHeld() {
        return held;
    }

    /** Cuts the block, and waits until all peers have committed it. A second call does nothing. */
    @Override
    public void close() throws IOException {
        if (held) {
            Outcomes.await(nodes.orderer().release(channel), "the orderer");
            held = false;
            nodes.awaitCommits(channel);
        }
    }
}
