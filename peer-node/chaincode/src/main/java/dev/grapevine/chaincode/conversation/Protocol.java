package dev.grapevine.chaincode.conversation;

import java.util.EnumSet;
import java.util.Set;
import org.hyperledger.fabric.protos.peer.ChaincodeAdditionalParams;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;

/** The release of Fabric whose chaincode protocol is spoken. Chaincodes of any age understand either. */
public enum Protocol {
    V2_5,
    /** Several keys can be read, and several written, in one message. */
    V3;

    private static final int MOST_KEYS = 1_000;

    private static final Set<ChaincodeMessage.Type> LAST =
            EnumSet.of(ChaincodeMessage.Type.COMPLETED, ChaincodeMessage.Type.ERROR);
    private static final Set<ChaincodeMessage.Type> BATCHES =
            EnumSet.of(ChaincodeMessage.Type.WRITE_BATCH_STATE, ChaincodeMessage.Type.GET_STATE_MULTIPLE);
    private static final Set<ChaincodeMessage.Type> REQUESTS = EnumSet.of(
            ChaincodeMessage.Type.GET_STATE,
            ChaincodeMessage.Type.PUT_STATE,
            ChaincodeMessage.Type.DEL_STATE,
            ChaincodeMessage.Type.INVOKE_CHAINCODE,
            ChaincodeMessage.Type.GET_STATE_BY_RANGE,
            ChaincodeMessage.Type.GET_QUERY_RESULT,
            ChaincodeMessage.Type.QUERY_STATE_NEXT,
            ChaincodeMessage.Type.QUERY_STATE_CLOSE,
            ChaincodeMessage.Type.GET_HISTORY_FOR_KEY,
            ChaincodeMessage.Type.GET_STATE_METADATA,
            ChaincodeMessage.Type.PUT_STATE_METADATA,
            ChaincodeMessage.Type.GET_PRIVATE_DATA_HASH,
            ChaincodeMessage.Type.PURGE_PRIVATE_DATA);

    boolean isRequest(ChaincodeMessage.Type type) {
        return REQUESTS.contains(type) || (this == V3 && BATCHES.contains(type));
    }

    boolean isOfTransaction(ChaincodeMessage.Type type) {
        return LAST.contains(type) || isRequest(type);
    }

    /** Tells a chaincode that transactions may come. */
    ChaincodeMessage ready() {
        ChaincodeMessage.Builder ready = ChaincodeMessage.newBuilder().setType(ChaincodeMessage.Type.READY);
        return this == V2_5
                ? ready.build()
                : ready.setPayload(ChaincodeAdditionalParams.newBuilder()
                                .setUseWriteBatch(true)
                                .setMaxSizeWriteBatch(MOST_KEYS)
                                .setUseGetMultipleKeys(true)
                                .setMaxSizeGetMultipleKeys(MOST_KEYS)
                                .build()
                                .toByteString())
                        .build();
    }
}
