package dev.grapevine.interop.release;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.generate.SignedEnvelope;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.Policies;
import dev.grapevine.proto.ChannelId;
import java.util.List;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigEnvelope;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.Policy;

/** Puts recorded configurations into blocks, and adds what a lone peer needs in order to follow them. */
final class Configurations {
    static final String APPLICATION = "Application";
    static final String ORDERER = "Orderer";

    /** A policy that needs no signature. */
    static final ConfigPolicy ANYBODY = ConfigPolicy.newBuilder()
            .setModPolicy("Admins")
            .setPolicy(Policy.newBuilder()
                    .setType(Policy.PolicyType.SIGNATURE_VALUE)
                    .setValue(Policies.outOf(0).toByteString()))
            .build();

    static final Block HANDMADE = HandmadeChannel.genesisOf(HandmadeChannel.NAME);

    private Configurations() {}

    static Config of(Block block) throws InvalidProtocolBufferException {
        return ConfigEnvelope.parseFrom(Payload.parseFrom(
                                Envelope.parseFrom(block.getData().getData(0)).getPayload())
                        .getData())
                .getConfig();
    }

    /** @param envelope a serialised ConfigEnvelope */
    static ByteString transaction(String channel, ByteString envelope) {
        return SignedEnvelope.of(new ChannelId(channel), HeaderType.CONFIG, envelope, HandmadeChannel.ORDERER)
                .toByteString();
    }

    /** @param config a serialised Config */
    static Block genesis(String channel, ByteString config) {
        ByteString transaction = transaction(channel, Fields.serialise(ConfigEnvelope.CONFIG_FIELD_NUMBER, config));
        return new BlockSigner(HandmadeChannel.ORDERER).make(0, ByteString.EMPTY, List.of(transaction), 0);
    }

    static ConfigValue value(Message content) {
        return ConfigValue.newBuilder()
                .setValue(content.toByteString())
                .setModPolicy("Admins")
                .build();
    }

    /** Changes a section, or adds it. */
    static Config change(Config config, String section, Consumer<ConfigGroup.Builder> change) {
        ConfigGroup.Builder group =
                config.getChannelGroup().getGroupsOrDefault(section, ConfigGroup.getDefaultInstance()).toBuilder();
        change.accept(group);
        return config.toBuilder()
                .setChannelGroup(config.getChannelGroup().toBuilder().putGroups(section, group.build()))
                .build();
    }

    /** Adds the organisation and the address of the handmade orderer, and accepts its blocks. */
    static Config withOurOrderer(Config config) throws InvalidProtocolBufferException {
        ConfigGroup ours = of(HANDMADE).getChannelGroup().getGroupsOrThrow(ORDERER);
        return change(config, ORDERER, orderer -> {
            if (orderer.getValuesCount() == 0) {
                orderer.putAllValues(ours.getValuesMap());
            }
            orderer.putAllGroups(ours.getGroupsMap()).putPolicies("BlockValidation", ANYBODY);
        });
    }
}
