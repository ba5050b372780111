package dev.grapevine.chaincode.conversation;

import dev.grapevine.proto.Meters;
import java.time.Duration;

/**
 * The settings that the streams to all chaincodes of a peer share.
 *
 * @param memory the bytes that chaincodes can make the peer hold
 */
public record StreamSettings(Protocol protocol, FairLimit memory, Meters meters, Pings pings) {
    private static final int SHARE_OF_HEAP = 4;

    public StreamSettings(Protocol protocol, FairLimit memory, Meters meters) {
        this(protocol, memory, meters, Pings.outlasting(Duration.ZERO));
    }

    /** A quarter of the heap for all chaincodes, of which one chaincode can take half. */
    public static StreamSettings of(Protocol protocol, Meters meters) {
        return new StreamSettings(protocol, new FairLimit(Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP, 1), meters);
    }

    public StreamSettings withPings(Pings changed) {
        return new StreamSettings(protocol, memory, meters, changed);
    }
}
