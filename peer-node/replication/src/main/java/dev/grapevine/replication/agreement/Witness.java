package dev.grapevine.replication.agreement;

import dev.grapevine.base.Printable;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;

/** A peer that this peer is compared with. The gossip handshake has authenticated its ID and organisation. */
record Witness(PkiId id, MspId organisation, String endpoint) {
    static Witness of(ChannelPeer peer) {
        return new Witness(
                peer.pkiId(), peer.organisation(), Printable.of(peer.member().preferredEndpoint()));
    }

    /** The peer's name in the log and in metrics. */
    String name() {
        return organisation + " " + endpoint;
    }
}
