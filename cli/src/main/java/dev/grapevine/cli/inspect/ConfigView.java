package dev.grapevine.cli.inspect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.IdemixMsp;
import java.nio.file.Path;
import java.util.Map;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockDataHashingStructure;
import org.hyperledger.fabric.protos.common.Capabilities;
import org.hyperledger.fabric.protos.common.ConfigEnvelope;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.Consortium;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HashingAlgorithm;
import org.hyperledger.fabric.protos.common.ImplicitMetaPolicy;
import org.hyperledger.fabric.protos.common.OrdererAddresses;
import org.hyperledger.fabric.protos.common.Orderers;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.Policy;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.IdemixMSPConfig;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.orderer.BatchSize;
import org.hyperledger.fabric.protos.orderer.BatchTimeout;
import org.hyperledger.fabric.protos.orderer.ChannelRestrictions;
import org.hyperledger.fabric.protos.orderer.ConsensusType;
import org.hyperledger.fabric.protos.peer.ACLs;
import org.hyperledger.fabric.protos.peer.AnchorPeers;

/** The channel configuration a block carries: the tree of groups, values and policies. */
final class ConfigView {
    private static final Map<String, Parser<? extends Message>> TYPES = Map.ofEntries(
            Map.entry("HashingAlgorithm", HashingAlgorithm.parser()),
            Map.entry("BlockDataHashingStructure", BlockDataHashingStructure.parser()),
            Map.entry("OrdererAddresses", OrdererAddresses.parser()),
            Map.entry("Endpoints", OrdererAddresses.parser()),
            Map.entry("Consortium", Consortium.parser()),
            Map.entry("Capabilities", Capabilities.parser()),
            Map.entry("ACLs", ACLs.parser()),
            Map.entry("AnchorPeers", AnchorPeers.parser()),
            Map.entry("ConsensusType", ConsensusType.parser()),
            Map.entry("BatchSize", BatchSize.parser()),
            Map.entry("BatchTimeout", BatchTimeout.parser()),
            Map.entry("ChannelRestrictions", ChannelRestrictions.parser()),
            Map.entry("Orderers", Orderers.parser()));

    private ConfigView() {}

    static ObjectNode of(Path file, Block block) {
        if (block.getData().getDataCount() != 1
                || BlockView.header(block.getData().getData(0)).isEmpty()) {
            throw new CommandFailure(file + " is not a configuration block: it must hold exactly one transaction");
        }
        try {
            Payload payload = Payload.parseFrom(
                    Envelope.parseFrom(block.getData().getData(0)).getPayload());
            ConfigEnvelope envelope = ChannelConfig.parseEnvelope(payload.getData());
            if (!envelope.hasConfig()) {
                throw new CommandFailure(file + " is not a configuration block: its transaction has no configuration");
            }
            ObjectNode view = Json.object();
            view.put("sequence", envelope.getConfig().getSequence());
            view.set("channel_group", group(envelope.getConfig().getChannelGroup()));
            return view;
        } catch (InvalidProtocolBufferException e) {
            throw new CommandFailure(file + " is not a configuration block", e);
        }
    }

    private static ObjectNode group(ConfigGroup group) throws InvalidProtocolBufferException {
        ObjectNode view = Json.object();
        view.put("version", group.getVersion());
        view.put("mod_policy", group.getModPolicy());
        ObjectNode values = view.putObject("values");
        for (Map.Entry<String, ConfigValue> value : group.getValuesMap().entrySet()) {
            values.set(value.getKey(), value(value.getKey(), value.getValue()));
        }
        ObjectNode policies = view.putObject("policies");
        group.getPoliciesMap().forEach((name, policy) -> policies.set(name, policy(policy)));
        ObjectNode groups = view.putObject("groups");
        for (Map.Entry<String, ConfigGroup> child : group.getGroupsMap().entrySet()) {
            groups.set(child.getKey(), group(child.getValue()));
        }
        return view;
    }

    private static ObjectNode value(String name, ConfigValue value) throws InvalidProtocolBufferException {
        ObjectNode view = Json.object();
        view.put("version", value.getVersion());
        view.put("mod_policy", value.getModPolicy());
        view.set("value", Json.of(decode(name, value.getValue())));
        return view;
    }

    private static Message decode(String name, ByteString value) throws InvalidProtocolBufferException {
        if (name.equals("MSP")) {
            MSPConfig msp = MSPConfig.parseFrom(value);
            return msp.getType() == IdemixMsp.TYPE
                    ? IdemixMSPConfig.parseFrom(msp.getConfig())
                    : FabricMSPConfig.parseFrom(msp.getConfig());
        }
        Parser<? extends Message> parser = TYPES.get(name);
        return parser == null ? BytesValue.of(value) : parser.parseFrom(value);
    }

    private static ObjectNode policy(ConfigPolicy policy) {
        ObjectNode view = Json.object();
        view.put("version", policy.getVersion());
        view.put("mod_policy", policy.getModPolicy());
        Policy.PolicyType type = Policy.PolicyType.forNumber(policy.getPolicy().getType());
        view.put("type", type == null ? String.valueOf(policy.getPolicy().getType()) : type.name());
        try {
            if (type == Policy.PolicyType.SIGNATURE) {
                view.set(
                        "value",
                        Json.of(SignaturePolicyEnvelope.parseFrom(
                                policy.getPolicy().getValue())));
            } else if (type == Policy.PolicyType.IMPLICIT_META) {
                view.set(
                        "value",
                        Json.of(ImplicitMetaPolicy.parseFrom(policy.getPolicy().getValue())));
            }
        } catch (InvalidProtocolBufferException e) {
            view.put("error", "the policy does not parse: " + e.getMessage());
        }
        return view;
    }
}
