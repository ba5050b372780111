package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.grapevine.crypto.policy.SignaturePolicy;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Capabilities;
import org.hyperledger.fabric.protos.common.Capability;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.ImplicitMetaPolicy;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.OrdererAddresses;
import org.hyperledger.fabric.protos.common.Policy;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.orderer.BatchSize;
import org.hyperledger.fabric.protos.orderer.ConsensusType;
import org.hyperledger.fabric.protos.orderer.etcdraft.ConfigMetadata;
import org.hyperledger.fabric.protos.peer.ACLs;
import org.hyperledger.fabric.protos.peer.APIResource;
import org.hyperledger.fabric.protos.peer.AnchorPeer;
import org.hyperledger.fabric.protos.peer.AnchorPeers;

/** Changes of a channel group. Organisations are named as in the configuration: {@code Org1}. */
public final class ConfigEdits {
    private static final String APPLICATION = "Application";
    private static final String ORDERER = "Orderer";

    private ConfigEdits() {}

    /** At most so many transactions in a block. */
    public static UnaryOperator<ConfigGroup> batchCount(int count) {
        return in(ORDERER, group -> {
            BatchSize size = parse(BatchSize.parser(), group.getValuesOrThrow("BatchSize"));
            return put(
                    group,
                    "BatchSize",
                    size.toBuilder().setMaxMessageCount(count).build());
        });
    }

    /** The anchor peers of an organisation, on localhost. */
    public static UnaryOperator<ConfigGroup> anchors(String organisation, List<Integer> ports) {
        AnchorPeers.Builder anchors = AnchorPeers.newBuilder();
        ports.forEach(port -> anchors.addAnchorPeers(
                AnchorPeer.newBuilder().setHost("localhost").setPort(port)));
        return in(APPLICATION, in(organisation, group -> put(group, "AnchorPeers", anchors.build())));
    }

    /** The policy of one resource. */
    public static UnaryOperator<ConfigGroup> acl(String resource, String policy) {
        ACLs acls = ACLs.newBuilder()
                .putAcls(resource, APIResource.newBuilder().setPolicyRef(policy).build())
                .build();
        return in(APPLICATION, group -> put(group, "ACLs", acls));
    }

    /** How many organisations must endorse transactions of chaincodes that have no policy of their own. */
    public static UnaryOperator<ConfigGroup> endorsement(ImplicitMetaPolicy.Rule rule) {
        ImplicitMetaPolicy organisations = ImplicitMetaPolicy.newBuilder()
                .setRule(rule)
                .setSubPolicy("Endorsement")
                .build();
        return in(APPLICATION, group -> {
            ConfigPolicy old = group.getPoliciesOrThrow("Endorsement");
            Policy policy = old.getPolicy().toBuilder()
                    .setValue(organisations.toByteString())
                    .build();
            return group.toBuilder()
                    .putPolicies(
                            "Endorsement", old.toBuilder().setPolicy(policy).build())
                    .build();
        });
    }

    /** Where the ordering service is to be reached. */
    public static UnaryOperator<ConfigGroup> ordererEndpoints(String... addresses) {
        OrdererAddresses endpoints = OrdererAddresses.newBuilder()
                .addAllAddresses(List.of(addresses))
                .build();
        return in(ORDERER, in("OrdererOrg", group -> put(group, "Endpoints", endpoints)));
    }

    /** One more capability of the application section. */
    public static UnaryOperator<ConfigGroup> applicationCapability(String name) {
        return in(APPLICATION, capability(name));
    }

    /** Removes an organisation of peers. */
    public static UnaryOperator<ConfigGroup> without(String organisation) {
        return in(
                APPLICATION,
                group -> group.toBuilder().removeGroups(organisation).build());
    }

    /** Adds an organisation of peers. */
    public static UnaryOperator<ConfigGroup> with(String name, ConfigGroup organisation) {
        return in(
                APPLICATION,
                group -> group.toBuilder().putGroups(name, organisation).build());
    }

    /** An organisation of peers as it stands. */
    public static ConfigGroup organisation(ConfigGroup channel, String name) {
        return channel.getGroupsOrThrow(APPLICATION).getGroupsOrThrow(name);
    }

    /** The certificates that an organisation has revoked, as a CRL in PEM. */
    public static UnaryOperator<ConfigGroup> revocations(String organisation, ByteString crl) {
        return in(APPLICATION, in(organisation, msp(msp -> msp.addRevocationList(crl))));
    }

    /** Changes the MSP in an organisation's group. */
    public static UnaryOperator<ConfigGroup> msp(Consumer<FabricMSPConfig.Builder> edit) {
        return group -> {
            MSPConfig msp = parse(MSPConfig.parser(), group.getValuesOrThrow("MSP"));
            FabricMSPConfig.Builder changed = parse(FabricMSPConfig.parser(), msp.getConfig()).toBuilder();
            edit.accept(changed);
            return put(
                    group,
                    "MSP",
                    msp.toBuilder().setConfig(changed.build().toByteString()).build());
        };
    }

    /** Changes a value of a group. */
    public static <M extends MessageLite> UnaryOperator<ConfigGroup> value(
            String name, Parser<M> parser, UnaryOperator<M> edit) {
        return group -> put(group, name, edit.apply(parse(parser, group.getValuesOrThrow(name))));
    }

    /** Adds a capability to a group. */
    public static UnaryOperator<ConfigGroup> capability(String name) {
        return value(
                "Capabilities",
                Capabilities.parser(),
                old -> old.toBuilder()
                        .putCapabilities(name, Capability.getDefaultInstance())
                        .build());
    }

    /** Changes the consenters or the options of Raft. */
    public static UnaryOperator<ConfigGroup> raft(Consumer<ConfigMetadata.Builder> edit) {
        return in(ORDERER, value("ConsensusType", ConsensusType.parser(), old -> {
            ConfigMetadata.Builder metadata = parse(ConfigMetadata.parser(), old.getMetadata()).toBuilder();
            edit.accept(metadata);
            return old.toBuilder().setMetadata(metadata.build().toByteString()).build();
        }));
    }

    public static UnaryOperator<ConfigGroup> maintenance() {
        return in(
                ORDERER,
                value(
                        "ConsensusType",
                        ConsensusType.parser(),
                        old -> old.toBuilder()
                                .setState(ConsensusType.State.STATE_MAINTENANCE)
                                .build()));
    }

    /** Limits the size of a transaction. */
    public static UnaryOperator<ConfigGroup> batchBytes(int bytes) {
        return in(
                ORDERER,
                value(
                        "BatchSize",
                        BatchSize.parser(),
                        old -> old.toBuilder()
                                .setAbsoluteMaxBytes(bytes)
                                .setPreferredMaxBytes(bytes)
                                .build()));
    }

    /** Sets a policy of a group to the signature of one role. */
    public static UnaryOperator<ConfigGroup> policy(String name, String mspId, MSPRoleType role) {
        return policy(name, SignaturePolicy.outOf(1, List.of(SignaturePolicy.role(mspId, role))));
    }

    public static UnaryOperator<ConfigGroup> policy(String name, SignaturePolicyEnvelope signatures) {
        Policy policy = Policy.newBuilder()
                .setType(Policy.PolicyType.SIGNATURE_VALUE)
                .setValue(signatures.toByteString())
                .build();
        return group -> group.toBuilder()
                .putPolicies(
                        name,
                        ConfigPolicy.newBuilder()
                                .setModPolicy("Admins")
                                .setPolicy(policy)
                                .build())
                .build();
    }

    public static UnaryOperator<ConfigGroup> withoutPolicy(String name) {
        return group -> group.toBuilder().removePolicies(name).build();
    }

    /** Applies several edits in their order. */
    public static UnaryOperator<ConfigGroup> all(List<UnaryOperator<ConfigGroup>> edits) {
        return group -> {
            ConfigGroup result = group;
            for (UnaryOperator<ConfigGroup> edit : edits) {
                result = edit.apply(result);
            }
            return result;
        };
    }

    /** Applies an edit to a group below this one. */
    public static UnaryOperator<ConfigGroup> in(String name, UnaryOperator<ConfigGroup> edit) {
        return group -> group.toBuilder()
                .putGroups(name, edit.apply(group.getGroupsOrThrow(name)))
                .build();
    }

    static ConfigGroup put(ConfigGroup group, String name, MessageLite value) {
        ConfigValue old = group.getValuesOrDefault(
                name, ConfigValue.newBuilder().setModPolicy("Admins").build());
        return group.toBuilder()
                .putValues(name, old.toBuilder().setValue(value.toByteString()).build())
                .build();
    }

    static <M> M parse(Parser<M> parser, ConfigValue value) {
        return parse(parser, value.getValue());
    }

    static <M> M parse(Parser<M> parser, ByteString bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the channel's own configuration does not parse", e);
        }
    }
}
