package dev.grapevine.ledger.definition;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.DeepStack;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.ledger.update.Updates;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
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
import org.jspecify.annotations.Nullable;

/**
 * Reads the definitions of chaincodes out of the world state, where the lifecycle or, before release 2.0, LSCC has put them.
 *
 * @param state returns the value of a key, which is empty if the key is missing
 */
record StoredDefinitions(BiFunction<Space, ByteString, ByteString> state) {
    private static final ByteString DATATYPE = ByteString.copyFromUtf8(DefinitionKeys.DEFINITION_TYPE);

    private static final MessageType METADATA = MessageType.of(StateMetadata.getDescriptor());
    private static final MessageType FIELD = MessageType.of(StateData.getDescriptor());
    private static final MessageType ENDORSEMENT = MessageType.of(ChaincodeEndorsementInfo.getDescriptor());
    private static final MessageType VALIDATION = MessageType.of(ChaincodeValidationInfo.getDescriptor());
    private static final MessageType COLLECTIONS = MessageType.of(CollectionConfigPackage.getDescriptor());
    /** The bindings declare the policies as messages, but a Go peer reads them as bytes. */
    private static final MessageType LEGACY_DATA = MessageType.unparsed(ChaincodeData.getDescriptor());

    private static final MessageType SIGNATURE_POLICY = MessageType.of(SignaturePolicyEnvelope.getDescriptor());

    static StoredDefinitions of(BiFunction<Space, ByteString, @Nullable StateEntry> entries) {
        return new StoredDefinitions((space, key) -> valueOf(entries.apply(space, key)));
    }

    /** Reads the state as it will be after a block's updates. */
    static StoredDefinitions after(WorldState state, Updates updates) {
        return new StoredDefinitions((space, key) -> {
            StateEntry changed = updates.get(space, key);
            return valueOf(changed == null ? state.get(space, key) : changed);
        });
    }

    private static ByteString valueOf(@Nullable StateEntry entry) {
        return entry == null ? ByteString.EMPTY : entry.value();
    }

    /** Returns the lifecycle's definition, or else the legacy one. */
    Optional<Definition> find(ByteString chaincode) {
        return ofLifecycle(chaincode).map(found -> completed(found, chaincode)).or(() -> ofLegacy(chaincode));
    }

    /** A definition that has neither a plugin nor a policy takes both from the legacy definition, but keeps its own collections. */
    private Definition completed(Definition own, ByteString chaincode) {
        if (!own.plugin().isEmpty() || !own.policy().isEmpty()) {
            return own;
        }
        return ofLegacy(chaincode)
                .map(legacy ->
                        new Definition(own.version(), legacy.plugin(), legacy.policy(), false, own.collections()))
                .orElse(own);
    }

    private Optional<Definition> ofLifecycle(ByteString chaincode) {
        ByteString stored = state.apply(DefinitionKeys.SPACE, DefinitionKeys.metadata(chaincode));
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        Fields metadata = read(METADATA, stored, chaincode);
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
        Fields data = read(FIELD, state.apply(DefinitionKeys.SPACE, key), chaincode);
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
        ByteString stored = state.apply(DefinitionKeys.LEGACY_SPACE, chaincode);
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        Fields data = read(LEGACY_DATA, stored, chaincode);
        ByteString collections = state.apply(DefinitionKeys.LEGACY_SPACE, DefinitionKeys.legacyCollections(chaincode));
        return Optional.of(new Definition(
                data.bytes(ChaincodeData.VERSION_FIELD_NUMBER).toStringUtf8(),
                data.bytes(ChaincodeData.VSCC_FIELD_NUMBER),
                applicationPolicy(data.bytes(ChaincodeData.POLICY_FIELD_NUMBER)),
                true,
                collections(collections, ByteString.EMPTY, chaincode)));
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
        return DeepStack.call(serialised.size(), () -> {
            Map<ByteString, Definition.Collection> collections = new HashMap<>();
            for (Fields config :
                    readCollections(serialised, chaincode).messages(CollectionConfigPackage.CONFIG_FIELD_NUMBER)) {
                Fields collection = config.message(CollectionConfig.STATIC_COLLECTION_CONFIG_FIELD_NUMBER);
                if (collection != null) {
                    collections.putIfAbsent(
                            collection.bytes(StaticCollectionConfig.NAME_FIELD_NUMBER), collection(collection, policy));
                }
            }
            return collections;
        });
    }

    private static Definition.Collection collection(Fields fields, ByteString chaincodePolicy) {
        Fields policy = fields.message(StaticCollectionConfig.ENDORSEMENT_POLICY_FIELD_NUMBER);
        StaticCollectionConfig collection = fields.toMessage(StaticCollectionConfig.parser());
        return new Definition.Collection(
                policy == null ? chaincodePolicy : policy.toByteString(),
                collection.getMemberOrgsPolicy().getSignaturePolicy(),
                collection.getMaximumPeerCount(),
                collection.getBlockToLive(),
                collection.getMemberOnlyRead());
    }

    private static Fields readCollections(ByteString serialised, ByteString chaincode) {
        Fields collections = Fields.read(COLLECTIONS, serialised);
        if (collections == null) {
            throw undecidable(chaincode, "its collections cannot be read");
        }
        return collections;
    }

    /** Returns a chaincode's collections as Go serialises them for their history; empty if it has none. */
    Optional<ByteString> serialisedCollections(ByteString chaincode) {
        ByteString stored = state.apply(DefinitionKeys.SPACE, DefinitionKeys.metadata(chaincode))
                        .isEmpty()
                ? state.apply(DefinitionKeys.LEGACY_SPACE, DefinitionKeys.legacyCollections(chaincode))
                : bytes(chaincode, DefinitionKeys.Field.COLLECTIONS);
        return DeepStack.call(
                stored.size(),
                () -> Optional.of(readCollections(stored, chaincode))
                        .filter(collections -> collections.has(CollectionConfigPackage.CONFIG_FIELD_NUMBER))
                        .map(Fields::toByteString));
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
                + why + ". The channel's organisations must find out how it was"
                + " committed");
    }
}
