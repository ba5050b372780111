package dev.grapevine.gossipservice.replication;

/**
 * Says who has brought a block to this peer.
 *
 * @param name the PKI-ID of a peer in hexadecimal, or the address of an ordering node
 */
public record BlockOrigin(Way way, String name) {
    /** The ways on which blocks come as soon as there are any. Blocks that these ways miss are fetched by state transfer. */
    public enum Way {
        GOSSIP,
        ORDERING_SERVICE
    }
}
