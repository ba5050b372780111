package dev.grapevine.ledger.compose;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.definition.DefinitionKeys.Field;
import java.util.EnumMap;
import java.util.Map;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeEndorsementInfo;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeValidationInfo;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;

/** The writes of the lifecycle when a chaincode definition is committed. */
public final class DefinitionChanges {
    /** Under whose name definitions are kept, and who must be invoked to change them. */
    public static final String LIFECYCLE = DefinitionKeys.LIFECYCLE;

    private DefinitionChanges() {}

    /** The key that changes with each new definition; whatever a chaincode simulates begins with reading it. */
    public static String sequenceKey(String chaincode) {
        return DefinitionKeys.sequence(chaincode).toStringUtf8();
    }

    /**
     * A definition with Fabric's own plugins and without initialisation.
     *
     * @param sequence 1 for the first definition of the chaincode, then one more each time
     * @param policy who must endorse its transactions, a serialised protos.ApplicationPolicy
     */
    public static ChaincodeChanges define(
            String chaincode, long sequence, ByteString policy, CollectionConfigPackage collections) {
        ByteString endorsement = ChaincodeEndorsementInfo.newBuilder()
                .setVersion("1.0")
                .setEndorsementPlugin("escc")
                .build()
                .toByteString();
        ByteString validation = ChaincodeValidationInfo.newBuilder()
                .setValidationPlugin("vscc")
                .setValidationParameter(policy)
                .build()
                .toByteString();
        ChaincodeChanges changes = ChaincodeChanges.of(LIFECYCLE)
                .write(DefinitionKeys.metadata(chaincode).toStringUtf8(), DefinitionKeys.DEFINITION)
                .write(
                        sequenceKey(chaincode),
                        StateData.newBuilder().setInt64(sequence).build().toByteString());
        new EnumMap<>(Map.of(
                        Field.ENDORSEMENT_INFO,
                        endorsement,
                        Field.VALIDATION_INFO,
                        validation,
                        Field.COLLECTIONS,
                        collections.toByteString()))
                .forEach((field, value) ->
                        changes.write(DefinitionKeys.field(chaincode, field).toStringUtf8(), bytes(value)));
        return changes;
    }

    private static ByteString bytes(ByteString value) {
        return StateData.newBuilder().setBytes(value).build().toByteString();
    }
}
