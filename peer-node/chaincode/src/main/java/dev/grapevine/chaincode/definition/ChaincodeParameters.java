package dev.grapevine.chaincode.definition;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.ledger.definition.DefinitionKeys.Field;
import dev.grapevine.ledger.simulator.EndorsementException;
import java.util.EnumMap;
import java.util.Map;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeEndorsementInfo;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeValidationInfo;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;

/**
 * The part of a chaincode's definition that the organisations of a channel agree on. Other organisations see an approval as hashes of its
 * fields, so the bytes of each field must be Fabric's.
 *
 * @param endorsement version, plugin, and whether the chaincode must be initialised
 * @param validation plugin and policy
 * @param collections of the chaincode; possibly none
 */
public record ChaincodeParameters(
        ChaincodeEndorsementInfo endorsement, ChaincodeValidationInfo validation, CollectionConfigPackage collections) {
    /** The only endorsement plugin that this peer has. */
    public static final String ENDORSEMENT_PLUGIN = "escc";

    private static final String VALIDATION_PLUGIN = "vscc";
    private static final String POLICY = "/Channel/Application/Endorsement";

    /** The parameters in the arguments of an approval, with Fabric's defaults for what is left out. */
    public static ChaincodeParameters of(ApproveChaincodeDefinitionForMyOrgArgs arguments) {
        ByteString policy = arguments.getValidationParameter();
        return new ChaincodeParameters(
                ChaincodeEndorsementInfo.newBuilder()
                        .setVersion(arguments.getVersion())
                        .setInitRequired(arguments.getInitRequired())
                        .setEndorsementPlugin(orElse(arguments.getEndorsementPlugin(), ENDORSEMENT_PLUGIN))
                        .build(),
                ChaincodeValidationInfo.newBuilder()
                        .setValidationPlugin(orElse(arguments.getValidationPlugin(), VALIDATION_PLUGIN))
                        .setValidationParameter(
                                policy.isEmpty()
                                        ? ApplicationPolicy.newBuilder()
                                                .setChannelConfigPolicyReference(POLICY)
                                                .build()
                                                .toByteString()
                                        : policy)
                        .build(),
                arguments.getCollections());
    }

    private static String orElse(String text, String standard) {
        return text.isEmpty() ? standard : text;
    }

    /**
     * Reads stored fields; a missing field counts as empty.
     *
     * @throws EndorsementException if a field is malformed
     */
    public static ChaincodeParameters read(Map<Field, ByteString> stored) {
        try {
            return new ChaincodeParameters(
                    ChaincodeEndorsementInfo.parseFrom(bytes(stored, Field.ENDORSEMENT_INFO)),
                    ChaincodeValidationInfo.parseFrom(bytes(stored, Field.VALIDATION_INFO)),
                    CollectionConfigPackage.parseFrom(bytes(stored, Field.COLLECTIONS)));
        } catch (InvalidProtocolBufferException e) {
            throw new EndorsementException("could not deserialize chaincode definition: " + e.getMessage());
        }
    }

    private static ByteString bytes(Map<Field, ByteString> stored, Field field) throws InvalidProtocolBufferException {
        return StateData.parseFrom(stored.getOrDefault(field, ByteString.EMPTY)).getBytes();
    }

    /** The bytes that are stored for each field: a serialised lifecycle.StateData. */
    public Map<Field, ByteString> stored() {
        Map<Field, ByteString> stored = new EnumMap<>(Field.class);
        for (Field field : Field.values()) {
            stored.put(field, bytes(message(field)));
        }
        return stored;
    }

    private Message message(Field field) {
        return switch (field) {
            case ENDORSEMENT_INFO -> endorsement;
            case VALIDATION_INFO -> validation;
            case COLLECTIONS -> collections;
        };
    }

    private static ByteString bytes(Message message) {
        return StateData.newBuilder().setBytes(message.toByteString()).build().toByteString();
    }

    /** Puts the parameters into the result of a query; all of Fabric's have equal names for them. */
    public <T extends Message.Builder> T fill(T result) {
        set(result, "version", endorsement.getVersion());
        set(result, "endorsement_plugin", endorsement.getEndorsementPlugin());
        set(result, "validation_plugin", validation.getValidationPlugin());
        set(result, "validation_parameter", validation.getValidationParameter());
        set(result, "collections", collections);
        set(result, "init_required", endorsement.getInitRequired());
        return result;
    }

    private static void set(Message.Builder result, String name, Object value) {
        result.setField(result.getDescriptorForType().findFieldByName(name), value);
    }
}
