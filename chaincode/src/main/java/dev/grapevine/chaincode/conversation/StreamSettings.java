package dev.grapevine.chaincode.conversation;

import dev.grapevine.proto.Meters;

/**
 * The settings that the streams to all chaincodes of a peer share.
 *
 * @param memory the bytes that chaincodes can make the peer hold
 */
public record StreamSettings(Protocol protocol, FairLimit memory, Meters meters) {
    private static final int SHARE_OF_HEAP = 4;

    /** A quarter of the heap for all chaincodes, of which one chaincode can take half. */
    public static StreamSettings of(Protocol protocol, Meters meters) {
        return new StreamSettings(protocol, new FairLimit(Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP, 1), meters);
    }
}
