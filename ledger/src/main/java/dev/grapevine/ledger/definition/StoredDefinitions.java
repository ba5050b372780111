package dev.grapevine.ledger.definition;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import dev.grapevine.ledger.form.DeepStack;
import dev.grapevine.ledger.form.Fields;
import dev.grapevine.ledger.form.MessageType;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.state.WorldState;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.ChaincodeData;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeEndorsementInfo;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeValidationInfo;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;
import org.hyperledger.fabric.protos.peer.lifecycle.StateMetadata;

/** Reads the definitions of chaincodes out of the world state, where the lifecycle or, before release 2.0, LSCC has put them. */
record StoredDefinitions(WorldState state) {
    private static final ByteString DATATYPE = ByteString.copyFromUtf8(DefinitionKeys.DEFINITION_TYPE);
    private static final int MAX_NESTED = 10_000;

    private static final MessageType METADATA = MessageType.of(StateMetadata.getDescriptor());
    private static final MessageType FIELD = MessageType.of(StateData.getDescriptor());
    private static final MessageType ENDORSEMENT = MessageType.of(ChaincodeEndorsementInfo.getDescriptor());
    private static final MessageType VALIDATION = MessageType.of(ChaincodeValidationInfo.getDescriptor());
    private static final MessageType COLLECTIONS = MessageType.of(CollectionConfigPackage.getDescriptor());
    /** The bindings declare the policies as messages, but a Go peer reads them as bytes. */
    private static final MessageType LEGACY_DATA = MessageType.unparsed(ChaincodeData.getDescriptor());

    private static final MessageType SIGNATURE_POLICY = MessageType.of(SignaturePolicyEnvelope.getDescriptor());

    /** The definition of the lifecycle or, where that has none or an empty one, the legacy one. */
    Optional<Definition> find(ByteString chaincode) {
        return ofLifecycle(chaincode)
                .filter(found -> !found.plugin().isEmpty() || !found.policy().isEmpty())
                .or(() -> ofLegacy(chaincode));
    }

    private Optional<Definition> ofLifecycle(ByteString chaincode) {
        StateEntry stored = state.get(DefinitionKeys.SPACE, DefinitionKeys.metadata(chaincode));
        if (stored == null) {
            return Optional.empty();
        }
        Fields metadata = read(METADATA, stored.value(), chaincode);
        if (!metadata.bytes(StateMetadata.DATATYPE_FIELD_NUMBER).equals(DATATYPE)) {
            throw undecidable(chaincode, "it is not of the type " + DATATYPE.toStringUtf8());
        }
        long sequence = field(chaincode, DefinitionKeys.sequence(chaincode), StateData.INT64_FIELD_NUMBER)
                .number(StateData.INT64_FIELD_NUMBER);
        read(ENDORSEMENT, bytes(chaincode, DefinitionKeys.Field.ENDORSEMENT_INFO), chaincode);
        Fields validation = read(VALIDATION, bytes(chaincode, DefinitionKeys.Field.VALIDATION_INFO), chaincode);
        ByteString policy = validation.bytes(ChaincodeValidationInfo.VALIDATION_PARAMETER_FIELD_NUMBER);
        ByteString collections = bytes(chaincode, DefinitionKeys.Field.COLLECTIONS);
        return Optional.of(new Definition(
                Long.toString(sequence),
                validation.bytes(ChaincodeValidationInfo.VALIDATION_PLUGIN_FIELD_NUMBER),
                policy,
                false,
                collections(collections, policy, chaincode)));
    }

    /** A field of a definition; one that is absent, or of no type, reads as empty. */
    private Fields field(ByteString chaincode, ByteString key, int type) {
        StateEntry stored = state.get(DefinitionKeys.SPACE, key);
        Fields data = read(FIELD, stored == null ? ByteString.EMPTY : stored.value(), chaincode);
        for (int other = StateData.INT64_FIELD_NUMBER; other <= StateData.STRING_FIELD_NUMBER; other++) {
            if (other != type && data.has(other)) {
                throw undecidable(chaincode, "its field " + key.toStringUtf8() + " has the wrong type");
            }
        }
        return data;
    }

    private ByteString bytes(ByteString chaincode, DefinitionKeys.Field name) {
        return field(chaincode, DefinitionKeys.field(chaincode, name), StateData.BYTES_FIELD_NUMBER)
                .bytes(StateData.BYTES_FIELD_NUMBER);
    }

    private Optional<Definition> ofLegacy(ByteString chaincode) {
        StateEntry stored = state.get(DefinitionKeys.LEGACY_SPACE, chaincode);
        if (stored == null) {
            return Optional.empty();
        }
        Fields data = read(LEGACY_DATA, stored.value(), chaincode);
        StateEntry collections = state.get(DefinitionKeys.LEGACY_SPACE, DefinitionKeys.legacyCollections(chaincode));
        return Optional.of(new Definition(
                data.bytes(ChaincodeData.VERSION_FIELD_NUMBER).toStringUtf8(),
                data.bytes(ChaincodeData.VSCC_FIELD_NUMBER),
                applicationPolicy(data.bytes(ChaincodeData.POLICY_FIELD_NUMBER)),
                true,
                collections == null ? Map.of() : collections(collections.value(), ByteString.EMPTY, chaincode)));
    }

    /** Legacy policies are bare signature policies. Bytes that do not parse are taken as they are. */
    private static ByteString applicationPolicy(ByteString policy) {
        boolean bare = DeepStack.call(policy.size(), () -> Fields.read(SIGNATURE_POLICY, policy) != null);
        return policy.isEmpty() || !bare
                ? policy
                : Fields.serialise(ApplicationPolicy.SIGNATURE_POLICY_FIELD_NUMBER, policy);
    }

    /**
     * The collections of a definition, by name.
     *
     * @param serialised a protos.CollectionConfigPackage
     * @param policy for those that have none of their own
     * @throws UndecidableException if they cannot be read
     */
    static Map<ByteString, Definition.Collection> collections(
            ByteString serialised, ByteString policy, ByteString chaincode) {
        if (DeepStack.call(serialised.size(), () -> Fields.read(COLLECTIONS, serialised) == null)) {
            throw undecidable(chaincode, "its collections cannot be read");
        }
        return DeepStack.call(serialised.size(), () -> {
            Map<ByteString, Definition.Collection> collections = new HashMap<>();
            for (CollectionConfig config : parse(serialised, chaincode).getConfigList()) {
                StaticCollectionConfig collection = config.getStaticCollectionConfig();
                if (config.hasStaticCollectionConfig()) {
                    collections.putIfAbsent(
                            collection.getNameBytes(),
                            new Definition.Collection(
                                    collection.hasEndorsementPolicy()
                                            ? collection.getEndorsementPolicy().toByteString()
                                            : policy,
                                    collection.getMemberOrgsPolicy().getSignaturePolicy(),
                                    collection.getMaximumPeerCount(),
                                    collection.getBlockToLive(),
                                    collection.getMemberOnlyRead()));
                }
            }
            return collections;
        });
    }

    private static CollectionConfigPackage parse(ByteString serialised, ByteString chaincode) {
        try {
            CodedInputStream input = serialised.newCodedInput();
            input.setRecursionLimit(MAX_NESTED);
            return CollectionConfigPackage.parseFrom(input);
        } catch (IOException e) {
            throw undecidable(chaincode, "its collections cannot be read: " + e.getMessage());
        }
    }

    private static Fields read(MessageType type, ByteString serialised, ByteString chaincode) {
        Fields fields = Fields.read(type, serialised);
        if (fields == null) {
            throw undecidable(chaincode, "it cannot be read");
        }
        return fields;
    }

    private static UndecidableException undecidable(ByteString chaincode, String why) {
        return new UndecidableException("the definition of chaincode '" + chaincode.toStringUtf8() + "' is invalid: "
                + why + ". Go peers stop here as well; the channel's organisations must find out how it was"
                + " committed");
    }
}
