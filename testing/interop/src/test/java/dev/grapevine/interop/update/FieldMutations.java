package dev.grapevine.interop.update;

import static dev.grapevine.crypto.generate.ConfigEdits.in;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.BlockDataHashingStructure;
import org.hyperledger.fabric.protos.common.Capabilities;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.HashingAlgorithm;
import org.hyperledger.fabric.protos.common.ImplicitMetaPolicy;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole;
import org.hyperledger.fabric.protos.common.OrdererAddresses;
import org.hyperledger.fabric.protos.common.Orderers;
import org.hyperledger.fabric.protos.common.Policy;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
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

/** Lists changes of every field of a configuration. It knows the types of Fabric's messages, and nothing of the rules that it is to test. */
final class FieldMutations {
    private static final Map<String, Message> VALUES = Map.ofEntries(
            Map.entry("HashingAlgorithm", HashingAlgorithm.getDefaultInstance()),
            Map.entry("BlockDataHashingStructure", BlockDataHashingStructure.getDefaultInstance()),
            Map.entry("OrdererAddresses", OrdererAddresses.getDefaultInstance()),
            Map.entry("Endpoints", OrdererAddresses.getDefaultInstance()),
            Map.entry("Capabilities", Capabilities.getDefaultInstance()),
            Map.entry("ConsensusType", ConsensusType.getDefaultInstance()),
            Map.entry("BatchSize", BatchSize.getDefaultInstance()),
            Map.entry("BatchTimeout", BatchTimeout.getDefaultInstance()),
            Map.entry("ChannelRestrictions", ChannelRestrictions.getDefaultInstance()),
            Map.entry("Orderers", Orderers.getDefaultInstance()),
            Map.entry("ACLs", ACLs.getDefaultInstance()),
            Map.entry("AnchorPeers", AnchorPeers.getDefaultInstance()),
            Map.entry("MSP", MSPConfig.getDefaultInstance()));

    private final FieldValues values;
    private final SortedMap<String, List<Mutation>> byField = new TreeMap<>();

    /** @param result the whole channel group afterwards */
    record Mutation(String name, Supplier<ConfigGroup> result) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** A changed message, and the field in which it differs. */
    private record Variant(String field, String change, Message message) {}

    private FieldMutations(FieldValues values) {
        this.values = values;
    }

    /** Returns the mutations of a channel group by the path of their field. */
    static SortedMap<String, List<Mutation>> of(ConfigGroup channel, FieldValues values) {
        FieldMutations all = new FieldMutations(values);
        all.addGroup("", channel, changed -> changed);
        return all.byField;
    }

    private void addGroup(String path, ConfigGroup group, UnaryOperator<ConfigGroup> whole) {
        BiConsumer<Variant, UnaryOperator<ConfigGroup.Builder>> add =
                (variant, edit) -> byField.computeIfAbsent(path + "/" + variant.field(), first -> new ArrayList<>())
                        .add(new Mutation(
                                path + "/" + variant.field() + " " + variant.change(),
                                () -> whole.apply(edit.apply(group.toBuilder()).build())));
        for (String policy : FieldValues.POLICY_NAMES) {
            add.accept(new Variant("mod_policy", "= " + policy, group), it -> it.setModPolicy(policy));
        }
        new TreeMap<>(group.getValuesMap()).forEach((name, value) -> {
            add.accept(new Variant(name, "removed", value), it -> it.removeValues(name));
            variants(name, value, bytes -> Optional.ofNullable(VALUES.get(name)))
                    .forEach(variant -> add.accept(variant, it -> it.putValues(name, (ConfigValue) variant.message())));
        });
        new TreeMap<>(group.getPoliciesMap()).forEach((name, policy) -> {
            add.accept(new Variant(name, "removed", policy), it -> it.removePolicies(name));
            variants(name, policy, FieldMutations::held)
                    .forEach(variant ->
                            add.accept(variant, it -> it.putPolicies(name, (ConfigPolicy) variant.message())));
        });
        new TreeMap<>(group.getGroupsMap()).forEach((name, below) -> {
            add.accept(new Variant(name, "removed", below), it -> it.removeGroups(name));
            addGroup(
                    path + "/" + name,
                    below,
                    changed -> whole.apply(in(name, old -> changed).apply(group)));
        });
    }

    /** Returns the type of the message that another one holds as bytes. */
    private static Optional<Message> held(Message holder) {
        return Optional.ofNullable(
                switch (holder) {
                    case MSPConfig _ -> FabricMSPConfig.getDefaultInstance();
                    case ConsensusType consensus ->
                        consensus.getType().equals("BFT")
                                ? Options.getDefaultInstance()
                                : ConfigMetadata.getDefaultInstance();
                    case Policy policy ->
                        policy.getType() == Policy.PolicyType.SIGNATURE_VALUE
                                ? SignaturePolicyEnvelope.getDefaultInstance()
                                : ImplicitMetaPolicy.getDefaultInstance();
                    case MSPPrincipal principal ->
                        principal.getPrincipalClassification() == MSPPrincipal.Classification.ROLE
                                ? MSPRole.getDefaultInstance()
                                : null;
                    default -> null;
                });
    }

    private List<Variant> variants(String path, Message message, Function<Message, Optional<Message>> held) {
        List<Variant> found = new ArrayList<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            String name = path + "." + field.getName();
            if (field.isRepeated()) {
                ofList(name, field, (List<?>) message.getField(field))
                        .forEach((change, list) -> found.add(new Variant(
                                change.field(),
                                change.text(),
                                message.toBuilder().setField(field, list).build())));
            } else if (!field.getName().equals("version")
                    && (field.getContainingOneof() == null || message.hasField(field))) {
                ofOne(name, field, message.getField(field), held.apply(message))
                        .forEach((change, value) -> found.add(new Variant(
                                change.field(),
                                change.text(),
                                message.toBuilder().setField(field, value).build())));
            }
        }
        return found;
    }

    private record Change(String field, String text) {}

    private Map<Change, Object> ofOne(String path, FieldDescriptor field, Object old, Optional<Message> heldType) {
        Map<Change, Object> found = new LinkedHashMap<>();
        values.insteadOf(field, old).forEach((text, value) -> found.put(new Change(path, "= " + text), value));
        if (old instanceof Message message) {
            variants(path, message, FieldMutations::held)
                    .forEach(variant -> found.put(new Change(variant.field(), variant.change()), variant.message()));
        } else if (old instanceof ByteString bytes && heldType.isPresent()) {
            variants(path, parse(heldType.get(), bytes), FieldMutations::held)
                    .forEach(variant -> found.put(
                            new Change(variant.field(), variant.change()),
                            variant.message().toByteString()));
        }
        return found;
    }

    /** A slip may hit one entry of a list, or all of them, or copy the first one's field into all others. */
    private Map<Change, Object> ofList(String path, FieldDescriptor field, List<?> old) {
        Map<Change, Object> found = new LinkedHashMap<>();
        values.additions(field).forEach((text, value) -> found.put(new Change(path, "with " + text), plus(old, value)));
        if (old.isEmpty()) {
            return found;
        }
        found.put(new Change(path, "emptied"), List.of());
        found.put(new Change(path, "without its first"), old.subList(1, old.size()));
        found.put(new Change(path, "without its last"), old.subList(0, old.size() - 1));
        found.put(new Change(path, "reversed"), old.reversed());
        found.put(new Change(path, "with its first again"), plus(old, old.getFirst()));
        List<Map<Change, Object>> each = old.stream()
                .map(entry -> ofOne(path, field, entry, Optional.empty()))
                .toList();
        each.getLast().forEach((change, value) -> {
            found.put(
                    new Change(change.field(), change.text() + " in the last"),
                    plus(old.subList(0, old.size() - 1), value));
            if (old.size() > 1 && each.stream().allMatch(entry -> entry.containsKey(change))) {
                found.put(
                        new Change(change.field(), change.text() + " in all"),
                        each.stream().map(entry -> entry.get(change)).toList());
            }
        });
        if (old.size() > 1 && old.getFirst() instanceof Message first && !field.isMapField()) {
            first.getAllFields()
                    .forEach((part, value) -> found.put(
                            new Change(path + "." + part.getName(), "copied from the first"),
                            old.stream()
                                    .map(entry -> ((Message) entry)
                                            .toBuilder().setField(part, value).build())
                                    .toList()));
        }
        return found;
    }

    private static List<Object> plus(List<?> list, Object last) {
        return Stream.<Object>concat(list.stream(), Stream.of(last)).toList();
    }

    private static Message parse(Message type, ByteString bytes) {
        try {
            return type.getParserForType().parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the channel's own configuration does not parse", e);
        }
    }
}
