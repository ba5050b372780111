package dev.grapevine.crypto.generate;

import static dev.grapevine.crypto.generate.ConfigEdits.all;
import static dev.grapevine.crypto.generate.ConfigEdits.in;
import static dev.grapevine.crypto.generate.ConfigEdits.value;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignaturePolicy;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.Orderers;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.orderer.ConsensusType;
import org.hyperledger.fabric.protos.orderer.etcdraft.ConfigMetadata;
import org.hyperledger.fabric.protos.orderer.smartbft.Options;

/** Changes of a channel group that concern BFT orderers, and the migration to them. */
public final class BftEdits {
    private BftEdits() {}

    /** Returns options with which SmartBFT works. */
    public static Options.Builder usualOptions() {
        return Options.newBuilder()
                .setRequestBatchMaxCount(100)
                .setRequestBatchMaxBytes(10 << 20)
                .setRequestBatchMaxInterval("50ms")
                .setIncomingMessageBufferSize(200)
                .setRequestPoolSize(1_000)
                .setRequestForwardTimeout("2s")
                .setRequestComplainTimeout("20s")
                .setRequestAutoRemoveTimeout("3m")
                .setViewChangeResendInterval("5s")
                .setViewChangeTimeout("20s")
                .setLeaderHeartbeatTimeout("1m")
                .setLeaderHeartbeatCount(10)
                .setCollectTimeout("1s");
    }

    /** The correct switch from Raft, for consenters that have these identities in their order. */
    public static UnaryOperator<ConfigGroup> switchFromRaft(String mspId, List<ByteString> identities) {
        return channel -> {
            ConsensusType raft = ConfigEdits.parse(
                    ConsensusType.parser(), channel.getGroupsOrThrow("Orderer").getValuesOrThrow("ConsensusType"));
            var consenters = ConfigEdits.parse(ConfigMetadata.parser(), raft.getMetadata())
                    .getConsentersList();
            return all(List.of(
                            consensus(type -> type.setType("BFT")
                                    .setMetadata(usualOptions().build().toByteString())),
                            consenters(mapping -> consenters.forEach(each -> mapping.addConsenterMappingBuilder()
                                    .setId(consenters.indexOf(each) + 1)
                                    .setHost(each.getHost())
                                    .setPort(each.getPort())
                                    .setMspId(mspId)
                                    .setIdentity(identities.get(consenters.indexOf(each)))
                                    .setClientTlsCert(each.getClientTlsCert())
                                    .setServerTlsCert(each.getServerTlsCert())))))
                    .apply(channel);
        };
    }

    public static UnaryOperator<ConfigGroup> consensus(Consumer<ConsensusType.Builder> edit) {
        return in("Orderer", value("ConsensusType", ConsensusType.parser(), old -> {
            ConsensusType.Builder changed = old.toBuilder();
            edit.accept(changed);
            return changed.build();
        }));
    }

    public static UnaryOperator<ConfigGroup> endOfMaintenance() {
        return consensus(type -> type.setState(ConsensusType.State.STATE_NORMAL));
    }

    public static UnaryOperator<ConfigGroup> options(Consumer<Options.Builder> edit) {
        return consensus(type -> {
            Options.Builder options = ConfigEdits.parse(Options.parser(), type.getMetadata()).toBuilder();
            edit.accept(options);
            type.setMetadata(options.build().toByteString());
        });
    }

    /** Changes the consenter mapping, and lets the policy BlockValidation follow it. */
    public static UnaryOperator<ConfigGroup> consenters(Consumer<Orderers.Builder> edit) {
        return all(List.of(
                in("Orderer", group -> {
                    Orderers.Builder mapping = mapping(group).toBuilder();
                    edit.accept(mapping);
                    return ConfigEdits.put(group, "Orderers", mapping.build());
                }),
                blockValidation()));
    }

    /** Sets the policy BlockValidation to a quorum of the consenter mapping. */
    public static UnaryOperator<ConfigGroup> blockValidation() {
        return channel -> {
            int all = mapping(channel.getGroupsOrThrow("Orderer")).getConsenterMappingCount();
            return blockValidation(Math.ceilDiv(all + (all - 1) / 3 + 1, 2)).apply(channel);
        };
    }

    /** Sets the policy BlockValidation to so many of the consenter mapping. */
    public static UnaryOperator<ConfigGroup> blockValidation(int needed) {
        return in(
                "Orderer",
                group -> ConfigEdits.policy(
                                "BlockValidation",
                                SignaturePolicy.outOf(
                                        needed,
                                        mapping(group).getConsenterMappingList().stream()
                                                .map(each -> MSPPrincipal.newBuilder()
                                                        .setPrincipalClassification(
                                                                MSPPrincipal.Classification.IDENTITY)
                                                        .setPrincipal(SerializedIdentity.newBuilder()
                                                                .setMspid(each.getMspId())
                                                                .setIdBytes(each.getIdentity())
                                                                .build()
                                                                .toByteString())
                                                        .build())
                                                .toList()))
                        .apply(group));
    }

    private static Orderers mapping(ConfigGroup orderer) {
        return ConfigEdits.parse(
                Orderers.parser(), orderer.getValuesOrDefault("Orderers", ConfigValue.getDefaultInstance()));
    }
}
