package dev.grapevine.ledger.forecast;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.crypto.msp.IdemixMsp;
import dev.grapevine.crypto.wire.GoProtobuf;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.BlockDataHashingStructure;
import org.hyperledger.fabric.protos.common.Capabilities;
import org.hyperledger.fabric.protos.common.Consortium;
import org.hyperledger.fabric.protos.common.HashingAlgorithm;
import org.hyperledger.fabric.protos.common.OrdererAddresses;
import org.hyperledger.fabric.protos.common.Orderers;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.orderer.BatchSize;
import org.hyperledger.fabric.protos.orderer.BatchTimeout;
import org.hyperledger.fabric.protos.orderer.ChannelRestrictions;
import org.hyperledger.fabric.protos.orderer.ConsensusType;
import org.hyperledger.fabric.protos.orderer.etcdraft.ConfigMetadata;
import org.hyperledger.fabric.protos.orderer.smartbft.Options;
import org.hyperledger.fabric.protos.peer.ACLs;
import org.hyperledger.fabric.protos.peer.AnchorPeers;

/** Takes a value of a configuration apart into its fields, including those of the messages that it holds as bytes. */
final class ValueFields {
    /** Stands for the fields that Fabric's definition of a message lacks. */
    static final String UNKNOWN = "unknown_field";

    private static final Map<String, Message> TYPES = Map.ofEntries(
            Map.entry("HashingAlgorithm", HashingAlgorithm.getDefaultInstance()),
            Map.entry("BlockDataHashingStructure", BlockDataHashingStructure.getDefaultInstance()),
            Map.entry("OrdererAddresses", OrdererAddresses.getDefaultInstance()),
            Map.entry("Endpoints", OrdererAddresses.getDefaultInstance()),
            Map.entry("Consortium", Consortium.getDefaultInstance()),
            Map.entry("Capabilities", Capabilities.getDefaultInstance()),
            Map.entry("ConsensusType", ConsensusType.getDefaultInstance()),
            Map.entry("BatchSize", BatchSize.getDefaultInstance()),
            Map.entry("BatchTimeout", BatchTimeout.getDefaultInstance()),
            // The deprecated list of brokers has the same form as a list of addresses.
            Map.entry("KafkaBrokers", OrdererAddresses.getDefaultInstance()),
            Map.entry("ChannelRestrictions", ChannelRestrictions.getDefaultInstance()),
            Map.entry("Orderers", Orderers.getDefaultInstance()),
            Map.entry("ACLs", ACLs.getDefaultInstance()),
            Map.entry("AnchorPeers", AnchorPeers.getDefaultInstance()),
            Map.entry("MSP", MSPConfig.getDefaultInstance()));

    private ValueFields() {}

    /**
     * Returns the content of every field by its name, such as "raft.options.tick_interval". A value of an unknown type, or one that does not
     * parse, has only the field {@link #UNKNOWN}.
     */
    static SortedMap<String, Object> of(String name, ByteString value) {
        SortedMap<String, Object> fields = new TreeMap<>();
        Message type = TYPES.get(name);
        try {
            if (type != null) {
                add(fields, "", GoProtobuf.parse(type, value));
                return fields;
            }
        } catch (InvalidProtocolBufferException malformed) {
            fields.clear();
        }
        fields.put(UNKNOWN, value);
        return fields;
    }

    /** Returns the full names of some fields of a value. */
    static List<String> names(String value, String... fields) {
        return Stream.of(fields).map(field -> value + "." + field).toList();
    }

    private static void add(Map<String, Object> fields, String prefix, Message message)
            throws InvalidProtocolBufferException {
        for (var field : message.getDescriptorForType().getFields()) {
            fields.put(prefix + field.getName(), message.getField(field));
        }
        if (!message.getUnknownFields().isEmpty()) {
            fields.put(prefix + UNKNOWN, message.getUnknownFields());
        }
        switch (message) {
            case MSPConfig msp
            when msp.getType() != IdemixMsp.TYPE -> {
                fields.remove("config");
                add(fields, "x509.", GoProtobuf.parse(FabricMSPConfig.getDefaultInstance(), msp.getConfig()));
            }
            case ConsensusType consensus
            when consensus.getType().equals(Transition.RAFT) -> {
                fields.remove("metadata");
                add(fields, "raft.", GoProtobuf.parse(ConfigMetadata.getDefaultInstance(), consensus.getMetadata()));
            }
            case ConsensusType consensus
            when consensus.getType().equals(Transition.BFT) -> {
                fields.remove("metadata");
                add(fields, "bft.", GoProtobuf.parse(Options.getDefaultInstance(), consensus.getMetadata()));
            }
            case ConfigMetadata raft -> {
                fields.remove("raft.options");
                add(fields, "raft.options.", raft.getOptions());
            }
            default -> {}
        }
    }
}
