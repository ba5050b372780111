package dev.grapevine.channel;

import com.google.protobuf.ByteString;
import dev.grapevine.channel.spread.BlockName;
import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.proto.SignedGossipMessage;

/**
 * A block that a peer sent and nobody has verified.
 *
 * @param pushed whether the block goes on to other peers once verified; pulled blocks do not, as in Fabric
 * @param release lets the link it came on go on
 */
record ClaimedBlock(
        SignedGossipMessage message, ByteString headerHash, ConnectionInfo from, boolean pushed, Runnable release) {
    long number() {
        return message.message().getDataMsg().getPayload().getSeqNum();
    }

    ByteString bytes() {
        return message.message().getDataMsg().getPayload().getData();
    }

    BlockName name() {
        return new BlockName(number(), headerHash);
    }
}
