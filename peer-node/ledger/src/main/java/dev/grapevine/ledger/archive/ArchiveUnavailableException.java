package dev.grapevine.ledger.archive;

import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.proto.ChannelId;

/** A block is archived, and the archive cannot give it back at present. The message may be shown to a client, so the cause is only in the log. */
public final class ArchiveUnavailableException extends ReadRefusedException {
    private static final long serialVersionUID = 1;

    ArchiveUnavailableException(ChannelId channel, long block) {
        super("the archive with block " + block + " of channel " + channel
                + " is unavailable; try again later, or ask another peer");
    }
}
