package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.gossipservice.replication.ChannelSettings;
import dev.grapevine.gossipservice.replication.ChannelTrust;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;

/** Takes every signature for good: a fuzzer cannot make any, and a member who lies can. */
final class Gullible implements ChannelTrust, MessageCrypto {
    private final ModelledCrypto modelled = new ModelledCrypto(GossipSeeds.ORGANISATION);

    @Override
    public MessageCrypto crypto() {
        return this;
    }

    @Override
    public Verdict<ValidIdentity> validate(ByteString identity) {
        return modelled.validate(identity);
    }

    @Override
    public Optional<MspId> organisationOf(ByteString identity) {
        return modelled.organisationOf(identity);
    }

    @Override
    public boolean verify(ByteString identity, ByteString signature, ByteString payload) {
        return validate(identity).isAccepted();
    }

    @Override
    public boolean verifyByChannel(ChannelId channel, ByteString identity, ByteString signature, ByteString payload) {
        return validate(identity).isAccepted();
    }

    @Override
    public Verdict<Boolean> verifyHeader(ChannelId channel, ByteString block) {
        return modelled.verifyHeader(channel, block);
    }

    @Override
    public BlockVerdict verifyBlock(ChannelId channel, long number, ByteString block) {
        return modelled.verifyBlock(channel, number, block);
    }

    @Override
    public Verdict<ChannelSettings> open(ChannelId channel, ByteString configBlock) {
        modelled.join(channel, GossipSeeds.ORGANISATION);
        try {
            return Verdict.accepted(
                    settings(channel, Block.parseFrom(configBlock).getHeader().getNumber()));
        } catch (InvalidProtocolBufferException e) {
            return Verdict.rejected("malformed-block", String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Verdict<ChannelSettings> succeed(VerifiedBlock configBlock) {
        return Verdict.accepted(settings(configBlock.channel(), configBlock.number()));
    }

    private ChannelSettings settings(ChannelId channel, long block) {
        modelled.configure(channel, block);
        return new ChannelSettings(
                channel, block, block, Map.of(GossipSeeds.ORGANISATION, List.of()), List.of(), 0, false, List.of());
    }

    @Override
    public void close(ChannelId channel) {
        // Nothing is held for it.
    }
}
