package dev.grapevine.crypto.config;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import dev.grapevine.base.GoDuration;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RefusedException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.OrdererAddresses;
import org.hyperledger.fabric.protos.common.Orderers;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.orderer.BatchSize;
import org.hyperledger.fabric.protos.orderer.BatchTimeout;
import org.hyperledger.fabric.protos.orderer.ChannelRestrictions;
import org.hyperledger.fabric.protos.orderer.ConsensusType;

/** Reads the orderer section. */
final class OrdererReader {
    private static final String PATH = "/Channel/Orderer";
    private static final String ENDPOINTS = "Endpoints";
    private static final List<String> VALUES = List.of(
            "ConsensusType",
            "BatchSize",
            "BatchTimeout",
            "KafkaBrokers",
            "ChannelRestrictions",
            "Orderers",
            ConfigReader.CAPABILITIES);

    private OrdererReader() {}

    static OrdererSection read(ConfigGroup group, Msps msps, Capabilities channel) throws RefusedException {
        GroupValues values = new GroupValues(PATH, group, VALUES);
        ConsensusType consensus = values.read("ConsensusType", ConsensusType.parser());
        values.read("ChannelRestrictions", ChannelRestrictions.parser());
        // The deprecated list of brokers has the same form as a list of addresses.
        values.read("KafkaBrokers", OrdererAddresses.parser());
        OrdererSection.BatchLimits batch = batch(values);
        SortedMap<String, OrdererSection.Organisation> organisations = new TreeMap<>();
        SortedMap<String, MspId> mspIds = new TreeMap<>();
        for (Map.Entry<String, ConfigGroup> entry : group.getGroupsMap().entrySet()) {
            String name = entry.getKey();
            String path = PATH + "/" + name;
            GroupValues own = GroupValues.ofOrganisation(path, entry.getValue(), List.of("MSP", ENDPOINTS));
            List<String> endpoints = endpoints(path, own, channel);
            MspId id = msps.setUp(path, own.read("MSP", MSPConfig.parser()));
            mspIds.put(name, id);
            msps.msp(id)
                    .ifPresent(msp -> organisations.put(name, new OrdererSection.Organisation(name, msp, endpoints)));
        }
        return new OrdererSection(
                Collections.unmodifiableSortedMap(organisations),
                Collections.unmodifiableSortedMap(mspIds),
                consensus.getType(),
                consensus.getState() == ConsensusType.State.STATE_MAINTENANCE,
                consensus.getMetadata(),
                batch,
                consenters(values.read("Orderers", Orderers.parser())),
                ConfigReader.readCapabilities(values));
    }

    private static OrdererSection.BatchLimits batch(GroupValues values) throws RefusedException {
        BatchSize size = values.read("BatchSize", BatchSize.parser());
        String timeout = values.read("BatchTimeout", BatchTimeout.parser()).getTimeout();
        Duration parsed = GoDuration.parse(timeout)
                .filter(duration -> !duration.isZero())
                .orElseThrow(() -> new RefusedException(
                        "illegal-batch-timeout", "'" + timeout + "'; a positive duration such as 2s is needed"));
        try {
            return new OrdererSection.BatchLimits(
                    Integer.toUnsignedLong(size.getMaxMessageCount()),
                    Integer.toUnsignedLong(size.getAbsoluteMaxBytes()),
                    Integer.toUnsignedLong(size.getPreferredMaxBytes()),
                    parsed);
        } catch (IllegalArgumentException e) {
            throw new RefusedException("illegal-batch-size", String.valueOf(e.getMessage()));
        }
    }

    private static List<String> endpoints(String path, GroupValues values, Capabilities channel)
            throws RefusedException {
        require(
                channel.isSince142() || !values.has(ENDPOINTS),
                "endpoints-without-capability",
                path + " holds endpoints, which need channel capability V1_4_2 or later");
        List<String> endpoints =
                values.read(ENDPOINTS, OrdererAddresses.parser()).getAddressesList();
        require(
                !channel.isBft() || !endpoints.isEmpty(),
                "no-orderer-endpoints",
                path + " has no endpoints, which capability V3_0 demands");
        return endpoints;
    }

    private static List<Consenter> consenters(Orderers orderers) {
        return orderers.getConsenterMappingList().stream()
                .map(consenter -> new Consenter(
                        consenter.getId(), consenter.getHost(), consenter.getPort(), identityOf(consenter)))
                .toList();
    }

    private static ByteString identityOf(org.hyperledger.fabric.protos.common.Consenter consenter) {
        return SerializedIdentity.newBuilder()
                .setMspid(consenter.getMspId())
                .setIdBytes(consenter.getIdentity())
                .build()
                .toByteString();
    }
}
