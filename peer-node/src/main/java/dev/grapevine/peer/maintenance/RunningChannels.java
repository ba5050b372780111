package dev.grapevine.peer.maintenance;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.services.ServedChannels;
import java.io.IOException;

/** What maintenance needs from the channels of a running peer. */
public interface RunningChannels {
    /** Works on the files of a ledger. */
    interface Repair<T> {
        T run() throws IOException;
    }

    ServedChannels open();

    /** Closes a channel for a repair on the calling thread, and then opens it again unless it is paused. */
    <T> T whileClosed(ChannelId channel, Repair<T> repair) throws IOException;
}
