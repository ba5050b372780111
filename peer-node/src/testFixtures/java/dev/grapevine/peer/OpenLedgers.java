package dev.grapevine.peer;

import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.proto.ChannelId;

/** Gives the tests of other modules the ledgers of a running peer. */
public final class OpenLedgers {
    private OpenLedgers() {}

    public static RocksLedger of(GossipPeer peer, ChannelId channel) {
        return peer.parts().channels().open().require(channel.name()).ledger();
    }
}
