package dev.grapevine.chaincode.conversation;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.proto.Meters;
import java.time.Duration;

/**
 * The settings that the streams to all chaincodes of a peer share.
 *
 * @param memory the bytes that chaincodes can make the peer hold
 */
public record StreamSettings(Protocol protocol, Quota memory, Meters meters, Pings pings, StreamListener listener) {

    public StreamSettings(Protocol protocol, Quota memory, Meters meters) {
        this(protocol, memory, meters, Pings.outlasting(Duration.ZERO), StreamListener.NONE);
    }

    /** Returns settings with which one chaincode can take half of {@link Account#CHAINCODE}. */
    public static StreamSettings of(Protocol protocol, Meters meters) {
        return new StreamSettings(protocol, Account.CHAINCODE.quota(), meters);
    }

    public StreamSettings withPings(Pings changed) {
        return new StreamSettings(protocol, memory, meters, changed, listener);
    }

    public StreamSettings withListener(StreamListener changed) {
        return new StreamSettings(protocol, memory, meters, pings, changed);
    }
}
