package dev.grapevine.gossip.pull;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.DataDigest;
import org.hyperledger.fabric.protos.gossip.DataRequest;
import org.hyperledger.fabric.protos.gossip.DataUpdate;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipHello;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.GossipMessage.Tag;
import org.hyperledger.fabric.protos.gossip.PullMsgType;

/** The four messages of a pull, unsigned: the outer nonce is 0, the inner one names the exchange. */
public record PullFrames(PullMsgType type, Tag tag, ByteString channel) {

    public static PullFrames ofBlocks(ChannelId channel) {
        return new PullFrames(PullMsgType.BLOCK_MSG, Tag.CHAN_AND_ORG, channel.bytes());
    }

    public static PullFrames ofIdentities() {
        return new PullFrames(PullMsgType.IDENTITY_MSG, Tag.EMPTY, ByteString.EMPTY);
    }

    /** Opens an exchange. */
    public SignedGossipMessage hello(long nonce) {
        return frame(frame().setHello(GossipHello.newBuilder().setNonce(nonce).setMsgType(type)));
    }

    /** Offers items. */
    public SignedGossipMessage digest(long nonce, List<ByteString> ids) {
        return frame(frame().setDataDig(
                        DataDigest.newBuilder().setNonce(nonce).setMsgType(type).addAllDigests(ids)));
    }

    /** Asks for items. */
    public SignedGossipMessage request(long nonce, List<ByteString> ids) {
        return frame(frame().setDataReq(DataRequest.newBuilder()
                .setNonce(nonce)
                .setMsgType(type)
                .addAllDigests(ids)));
    }

    public SignedGossipMessage update(long nonce, List<Envelope> items) {
        return frame(frame().setDataUpdate(
                        DataUpdate.newBuilder().setNonce(nonce).setMsgType(type).addAllData(items)));
    }

    private GossipMessage.Builder frame() {
        return GossipMessage.newBuilder().setTag(tag).setChannel(channel);
    }

    private static SignedGossipMessage frame(GossipMessage.Builder message) {
        return SignedGossipMessage.unsigned(message.build());
    }
}
