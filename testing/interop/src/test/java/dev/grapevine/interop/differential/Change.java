package dev.grapevine.interop.differential;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.Policies;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.DelState;
import org.hyperledger.fabric.protos.peer.MetaDataKeys;
import org.hyperledger.fabric.protos.peer.PutState;
import org.hyperledger.fabric.protos.peer.PutStateMetadata;
import org.hyperledger.fabric.protos.peer.StateMetadata;

/**
 * A transaction changes one key in this way.
 *
 * @param collection empty for a public key
 * @param value the value of a put, which no other put has, or the MSP ID of a policy
 */
record Change(Action action, String collection, String key, String value) {
    enum Action {
        PUT,
        DELETE,
        PURGE,
        POLICY
    }

    ChaincodeMessage request() {
        DelState.Builder removal =
                DelState.newBuilder().setCollection(collection).setKey(key);
        return switch (action) {
            case PUT ->
                RelayChaincode.request(
                        ChaincodeMessage.Type.PUT_STATE,
                        PutState.newBuilder()
                                .setCollection(collection)
                                .setKey(key)
                                .setValue(ByteString.copyFromUtf8(value)));
            case DELETE -> RelayChaincode.request(ChaincodeMessage.Type.DEL_STATE, removal);
            case PURGE -> RelayChaincode.request(ChaincodeMessage.Type.PURGE_PRIVATE_DATA, removal);
            case POLICY ->
                RelayChaincode.request(
                        ChaincodeMessage.Type.PUT_STATE_METADATA,
                        PutStateMetadata.newBuilder()
                                .setCollection(collection)
                                .setKey(key)
                                .setMetadata(StateMetadata.newBuilder()
                                        .setMetakey(MetaDataKeys.VALIDATION_PARAMETER.name())
                                        .setValue(Policies.memberOf(value).toByteString())));
        };
    }

    @Override
    public String toString() {
        return (action + " " + collection + "/" + key + " " + value).strip();
    }
}
