package dev.grapevine.crypto.config;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.PolicyTree;
import dev.grapevine.crypto.policy.SignatureSet;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.release.AnyRelease;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigEnvelope;
import org.hyperledger.fabric.protos.common.ConfigUpdate;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;

/**
 * One configuration of a channel, complete and consistent (Fabric's bundle).
 *
 * @param message the configuration as a message
 * @param capabilities of the channel section
 * @param ordererAddresses of orderers for the whole channel, "host:port"; used where organisations give no endpoints
 * @param application peers and what they may do
 * @param orderer the ordering service; a channel without one accepts no blocks
 * @param msps of all organisations of the channel
 * @param policies all of them; the root is the channel group
 * @param provider what the MSPs verify signatures with
 * @param rules of the release of Fabric as which it reads identities and policies
 */
public record ChannelConfig(
        ChannelId channel,
        Config message,
        Capabilities capabilities,
        List<String> ordererAddresses,
        ApplicationSection application,
        Optional<OrdererSection> orderer,
        Msps msps,
        PolicyTree policies,
        SignatureProvider provider,
        FabricRules rules) {
    /** The policy that a block's signatures must satisfy. */
    public static final String BLOCK_VALIDATION = "/Channel/Orderer/BlockValidation";

    /** The policy of whoever may read the channel, peers among them. */
    public static final String READERS = "/Channel/Application/Readers";

    /**
     * Reads a configuration as it stands, without asking how it came about: right for a genesis block, and for a block that
     * was committed before.
     *
     * @param provider what the channel's MSPs will verify signatures with
     */
    public static Verdict<ChannelConfig> ofBlock(Block block, SignatureProvider provider, FabricRules rules) {
        return ConfigBlock.read(block)
                .then(found -> of(found.channel(), found.envelope().getConfig(), provider, rules));
    }

    /** Reads a block's configuration as the newest release of Fabric does that accepts it. */
    public static Verdict<ChannelConfig> ofBlock(Block block, SignatureProvider provider) {
        return AnyRelease.read(FabricRules.NEWEST, rules -> ofBlock(block, provider, rules));
    }

    /** As {@link #ofBlock}, but returns this instance instead of an equal one, which would take as much time and memory again. */
    public Verdict<ChannelConfig> orOfBlock(Block block) {
        return ConfigBlock.read(block)
                .then(found -> found.channel().equals(channel)
                                && found.envelope().getConfig().equals(message)
                        ? Verdict.accepted(this)
                        : of(found.channel(), found.envelope().getConfig(), provider, rules));
    }

    /** Returns the signatures of the update that a configuration block carries. A genesis block has none. */
    public static List<SignedData> updateSignatures(Block block) {
        return ConfigBlock.read(block)
                .then(found -> SignedUpdate.read(found.envelope().getLastUpdate()))
                .accepted()
                .map(SignedUpdate::signatures)
                .orElse(List.of());
    }

    /** Parses a serialised common.ConfigEnvelope if Go does. Java's own parser refuses some unknown fields that an administrator can put into an update. */
    public static ConfigEnvelope parseEnvelope(ByteString bytes) throws InvalidProtocolBufferException {
        return GoProtobuf.parseComparable(ConfigEnvelope.getDefaultInstance(), bytes);
    }

    /** Reads a configuration as it stands. */
    public static Verdict<ChannelConfig> of(
            ChannelId channel, Config config, SignatureProvider provider, FabricRules rules) {
        return Verdict.of(() -> new ConfigReader(provider, rules).read(channel, config));
    }

    /** Reads a configuration as the newest release of Fabric does that accepts it. */
    public static Verdict<ChannelConfig> of(ChannelId channel, Config config, SignatureProvider provider) {
        return AnyRelease.read(FabricRules.NEWEST, rules -> of(channel, config, provider, rules));
    }

    /** Returns this configuration as another release of Fabric reads it. */
    public Verdict<ChannelConfig> under(FabricRules other) {
        return other == rules ? Verdict.accepted(this) : of(channel, message, provider, other);
    }

    /** Whether two releases of Fabric may read a CA, an administrator, an Idemix issuer or a policy of this configuration differently. */
    public boolean dependsOnRelease() {
        return msps.dependOnRelease() || policies.dependsOnRelease();
    }

    /** Refuses a configuration with an {@linkplain Msps#unusable unusable MSP}, as Go does. That is right unless a ledger has stored it already. */
    public Verdict<ChannelConfig> usable() {
        return msps.unusable().<Verdict<ChannelConfig>>map(Verdict::rejected).orElseGet(() -> Verdict.accepted(this));
    }

    /**
     * Validates the next configuration against this one: the update in it must be authorised by this configuration's policies
     * and result in exactly the configuration that is proposed.
     *
     * @return the next configuration
     */
    public Verdict<ChannelConfig> next(Block block) {
        return ConfigBlock.read(block).then(found -> {
            if (!found.channel().equals(channel)) {
                return Verdict.rejected(
                        "wrong-channel",
                        "the configuration belongs to channel " + found.channel() + ", not to " + channel);
            }
            return next(found.envelope());
        });
    }

    /** As {@link #next(Block)}, of the envelope in the block. */
    public Verdict<ChannelConfig> next(ConfigEnvelope envelope) {
        return Verdict.of(() -> {
            new ConfigUpdateCheck(this).check(envelope);
            return followedBy(envelope.getConfig()).demand();
        });
    }

    /** Reads the next configuration and checks that it may follow this one, without asking who has authorised it. */
    public Verdict<ChannelConfig> followedBy(Config config) {
        return Verdict.of(() -> {
            ChannelConfig next = of(channel, config, provider, rules)
                    .then(ChannelConfig::usable)
                    .demand();
            Succession.check(this, next);
            return next;
        });
    }

    /**
     * Applies an update to this configuration, if it is authorised: the result is what an orderer puts into a configuration block. Whether
     * the result may follow is for {@link #next(ConfigEnvelope)} to say.
     *
     * @param configUpdate a signed envelope of type CONFIG_UPDATE
     */
    public Verdict<ConfigEnvelope> propose(Envelope configUpdate) {
        return Verdict.of(() -> ConfigEnvelope.newBuilder()
                .setConfig(Config.newBuilder()
                        .setSequence(sequence() + 1)
                        .setChannelGroup(new ConfigUpdateCheck(this).result(configUpdate)))
                .setLastUpdate(configUpdate)
                .build());
    }

    /** As {@link #propose}, but the policies that must authorise the update are returned instead of evaluated. */
    public Verdict<UpdatePreview> preview(ConfigUpdate update) {
        return Verdict.of(() -> new ConfigUpdateCheck(this).preview(update));
    }

    /** Returns the mod_policy of each group, value and policy. */
    public List<ModPolicy> modPolicies() {
        return Verdict.of(new ConfigUpdateCheck(this)::modPolicies).value();
    }

    /** How many updates have led to this configuration; an unsigned 64-bit value. */
    public long sequence() {
        return message.getSequence();
    }

    /** The policy at an absolute path or one relative to the channel group; one that nothing satisfies if there is none. */
    public Policy policy(String path) {
        return policies.policy(path);
    }

    /** Finds out who really signed. */
    public SignatureSet signatures(List<SignedData> signatures) {
        return SignatureSet.of(signatures, msps::deserializeAny);
    }

    /** Finds out which nodes really signed. Idemix identities do not count. */
    public SignatureSet nodeSignatures(List<SignedData> signatures) {
        return SignatureSet.of(signatures, msps::deserialize);
    }

    /** The content of a configuration block: a single transaction of type CONFIG. */
    private record ConfigBlock(ChannelId channel, ConfigEnvelope envelope) {
        static Verdict<ConfigBlock> read(Block block) {
            if (block.getData().getDataCount() != 1) {
                return Verdict.rejected(
                        "not-a-config-block",
                        "the block holds " + block.getData().getDataCount() + " transactions instead of one");
            }
            try {
                Envelope envelope = GoProtobuf.parse(
                        Envelope.getDefaultInstance(), block.getData().getData(0));
                Payload payload = GoProtobuf.parse(Payload.getDefaultInstance(), envelope.getPayload());
                ChannelHeader header = GoProtobuf.parse(
                        ChannelHeader.getDefaultInstance(), payload.getHeader().getChannelHeader());
                if (header.getType() != HeaderType.CONFIG_VALUE) {
                    return Verdict.rejected("not-a-config-block", "its transaction is of type " + header.getType());
                }
                if (!ChannelId.isLegal(header.getChannelId())) {
                    return Verdict.rejected("illegal-channel-name", "'" + header.getChannelId() + "'");
                }
                return Verdict.accepted(
                        new ConfigBlock(new ChannelId(header.getChannelId()), parseEnvelope(payload.getData())));
            } catch (InvalidProtocolBufferException e) {
                return Verdict.rejected("malformed-config-block", String.valueOf(e.getMessage()));
            }
        }
    }

    /** Checks the parts that may not change from one configuration to the next, whatever signatures the change has. */
    private static final class Succession {
        private Succession() {}

        static void check(ChannelConfig current, ChannelConfig next) throws RefusedException {
            if (current.orderer().isPresent()) {
                OrdererSection before = current.orderer().get();
                OrdererSection after = next.orderer()
                        .orElseThrow(() -> new RefusedException(
                                "orderer-section-removed", "the current configuration has one, the next does not"));
                require(
                        current.capabilities().isSince142()
                                || before.consensusType().equals(after.consensusType()),
                        "consensus-type-changed",
                        "from " + before.consensusType() + " to " + after.consensusType()
                                + ", which needs channel capability V1_4_2 or later");
                checkMspIds("orderer", before.mspIds(), after.mspIds());
            }
            checkMspIds(
                    "application",
                    current.application().mspIds(),
                    next.application().mspIds());
            require(
                    hasConsortiums(current) == hasConsortiums(next),
                    "consortiums-section-changed",
                    "only one of the current and the next configuration has a consortiums section");
            checkMspIds("consortium", consortiums(current), consortiums(next));
        }

        private static boolean hasConsortiums(ChannelConfig config) {
            return config.message().getChannelGroup().containsGroups(ConsortiumsReader.CONSORTIUMS);
        }

        private static Map<String, MspId> consortiums(ChannelConfig config) throws RefusedException {
            return ConsortiumsReader.read(
                    config.message().getChannelGroup(),
                    new Msps(config.capabilities().mspVersion(), config.provider(), config.rules()));
        }

        private static void checkMspIds(String section, Map<String, MspId> before, Map<String, MspId> after)
                throws RefusedException {
            for (Map.Entry<String, MspId> entry : before.entrySet()) {
                MspId was = entry.getValue();
                MspId now = after.getOrDefault(entry.getKey(), was);
                require(
                        now.equals(was),
                        "msp-id-changed",
                        section + " organisation " + entry.getKey() + " would change its MSP ID from " + was + " to "
                                + now);
            }
        }
    }
}
