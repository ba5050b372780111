package dev.grapevine.channel;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.SignedGossipMessage;
import org.hyperledger.fabric.protos.gossip.DataMessage;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;

/** The gossip message that carries a block. */
final class BlockMessage {
    /** Bytes that an honest sender needs around a block: channel name, numbers, lengths. */
    private static final int MAX_OVERHEAD_BYTES = 512;

    private BlockMessage() {}

    static SignedGossipMessage of(VerifiedBlock block) {
        return of(block.channel(), block.number(), block.bytes());
    }

    static SignedGossipMessage of(ChannelId channel, long number, ByteString block) {
        return SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setChannel(channel.bytes())
                .setTag(GossipMessage.Tag.CHAN_AND_ORG)
                .setDataMsg(DataMessage.newBuilder()
                        .setPayload(Payload.newBuilder().setSeqNum(number).setData(block)))
                .build());
    }

    /**
     * The message in which a received block is kept and passed on: the very one that came, without its route, unless it carries
     * other bytes than those that were verified, or anything beside the block. Nobody vouches for what is around a block, and
     * garbage in {@code private_data} stalls a Fabric peer.
     */
    static SignedGossipMessage forwardable(SignedGossipMessage received, VerifiedBlock block) {
        Payload payload = received.message().getDataMsg().getPayload();
        SignedGossipMessage message = received.withoutRoute();
        boolean bare = payload.getData().equals(block.bytes())
                && payload.getPrivateDataCount() == 0
                && message.size() <= block.bytes().size() + MAX_OVERHEAD_BYTES;
        return bare ? message : of(block);
    }
}
