package dev.grapevine.gossipservice.trust;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.BlockVerifier;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.release.AnyRelease;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.gossipservice.replication.ChannelSettings;
import dev.grapevine.gossipservice.replication.ChannelTrust;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.util.Optional;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Config;

/** Trust by the local MSP and the configurations of the joined channels. */
public final class ConfiguredTrust implements ChannelTrust {
    private final NetworkTrust trust;
    private final SignatureProvider provider;

    /**
     * Trusts nobody but our own organisation until a channel is opened.
     *
     * @param local the MSP of our own organisation, from its directory
     */
    public ConfiguredTrust(Msp local, SignatureProvider provider) {
        this.trust = new NetworkTrust(local);
        this.provider = provider;
    }

    @Override
    public NetworkTrust crypto() {
        return trust;
    }

    /** The configuration of a channel that is in force. */
    public Optional<ChannelConfig> config(ChannelId channel) {
        return trust.config(channel);
    }

    /** The reason that keeps an identity out of a channel: it is of no organisation there, or revoked. Takes some signature checks. */
    public Optional<Rejection> exclusion(ChannelId channel, ByteString identity) {
        return trust.config(channel).flatMap(config -> {
            Verdict<Identity> there = config.msps().deserialize(identity);
            return there.isAccepted() ? there.value().validate() : Optional.of(there.rejection());
        });
    }

    @Override
    public Verdict<ChannelSettings> open(ChannelId channel, ByteString configBlock) {
        return open(
                channel,
                configBlock,
                block -> AnyRelease.read(FabricRules.NEWEST, rules -> ChannelConfig.ofBlock(block, provider, rules)));
    }

    /**
     * As {@link #open(ChannelId, ByteString)}, for a block in a peer's ledger, whose validation decides whether the configuration is acceptable.
     *
     * @param known is shared if the block holds the same configuration
     */
    public Verdict<ChannelSettings> open(
            ChannelId channel, ByteString configBlock, ChannelConfig known, FabricRules rules) {
        return open(
                channel,
                configBlock,
                block -> AnyRelease.read(
                        rules,
                        release -> known.provider().equals(provider) && known.rules() == release
                                ? known.orOfBlock(block)
                                : ChannelConfig.ofBlock(block, provider, release)));
    }

    private Verdict<ChannelSettings> open(
            ChannelId channel, ByteString configBlock, Function<Block, Verdict<ChannelConfig>> reader) {
        Block block;
        try {
            block = Block.parseFrom(configBlock);
        } catch (InvalidProtocolBufferException e) {
            return Verdict.rejected("malformed-block", "not a block: " + e.getMessage());
        }
        return reader.apply(block)
                .then(config -> config.channel().equals(channel)
                        ? Verdict.accepted(config)
                        : Verdict.rejected(
                                "wrong-channel", "this configuration belongs to channel " + config.channel()))
                .map(config -> enforce(config, block.getHeader().getNumber()));
    }

    /**
     * Puts the configuration of a snapshot in force.
     *
     * @param envelope a serialised common.ConfigEnvelope
     * @param block number of the last block of the snapshot: no later one is worked in
     */
    public Verdict<ChannelSettings> open(ChannelId channel, ByteString envelope, long block, FabricRules rules) {
        try {
            Config message = ChannelConfig.parseEnvelope(envelope).getConfig();
            return AnyRelease.read(rules, release -> ChannelConfig.of(channel, message, provider, release))
                    .map(config -> enforce(config, block));
        } catch (InvalidProtocolBufferException e) {
            return Verdict.rejected("malformed-config", "not a configuration: " + e.getMessage());
        }
    }

    @Override
    public Verdict<ChannelSettings> succeed(VerifiedBlock configBlock) {
        Optional<ChannelConfig> current = trust.config(configBlock.channel());
        if (current.isEmpty()) {
            return Verdict.rejected("unknown-channel", configBlock.channel() + " is not open");
        }
        if (trust.configBlock(configBlock.channel()).equals(Optional.of(configBlock.number()))) {
            // The configuration was put in force before, and the caller missed the answer.
            return Verdict.accepted(ConfiguredSettings.of(current.get(), configBlock.number()));
        }
        return new BlockVerifier(current.get(), configBlock.verifiedUnder())
                .after(configBlock.block())
                .map(next -> enforce(next.config(), next.configBlock()));
    }

    private ChannelSettings enforce(ChannelConfig config, long block) {
        trust.apply(config.channel(), config, block);
        return ConfiguredSettings.of(config, block);
    }

    @Override
    public void close(ChannelId channel) {
        trust.leave(channel);
    }
}
