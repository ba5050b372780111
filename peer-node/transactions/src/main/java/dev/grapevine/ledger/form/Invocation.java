package dev.grapevine.ledger.form;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.hyperledger.fabric.protos.peer.ChaincodeHeaderExtension;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/**
 * A chaincode's answer to a proposal, with its endorsements.
 *
 * @param fault why it cannot be judged, or VALID; then the other components are complete
 * @param chaincode name of the chaincode that was invoked
 * @param version version of that chaincode, as its endorsers state it
 * @param time at which the creator claims to have made the transaction
 * @param changes the chaincode's reads and writes
 * @param endorsements in the order of the transaction
 */
public record Invocation(
        TxValidationCode fault,
        ByteString chaincode,
        ByteString version,
        Instant time,
        ReadWriteSet changes,
        List<SignedData> endorsements) {
    private static final MessageType EXTENSION = MessageType.of(ChaincodeHeaderExtension.getDescriptor());
    static final MessageType ACTION = MessageType.of(ChaincodeAction.getDescriptor());
    private static final MessageType EVENT = MessageType.of(ChaincodeEvent.getDescriptor());

    private static Invocation faulty(TxValidationCode fault) {
        return new Invocation(
                fault, ByteString.EMPTY, ByteString.EMPTY, Instant.EPOCH, new ReadWriteSet(List.of()), List.of());
    }

    /**
     * Takes an endorsed action apart, in Fabric's order of checks.
     *
     * @param headerExtension of the channel header
     * @param response the proposal response payload of {@code endorsed}, parsed
     */
    static Invocation of(ByteString headerExtension, Instant time, Fields endorsed, Fields response) {
        Fields extension = Fields.read(EXTENSION, headerExtension);
        if (extension == null) {
            return faulty(TxValidationCode.BAD_HEADER_EXTENSION);
        }
        ByteString serialized = response.bytes(ProposalResponsePayload.EXTENSION_FIELD_NUMBER);
        Fields action = serialized.isEmpty() ? null : Fields.read(ACTION, serialized);
        if (action == null) {
            return faulty(TxValidationCode.BAD_RESPONSE_PAYLOAD);
        }
        ReadWriteSet changes = ReadWriteSet.read(action.bytes(ChaincodeAction.RESULTS_FIELD_NUMBER));
        if (changes == null) {
            return faulty(TxValidationCode.BAD_RWSET);
        }
        Fields invoked = extension.message(ChaincodeHeaderExtension.CHAINCODE_ID_FIELD_NUMBER);
        Fields answered = action.message(ChaincodeAction.CHAINCODE_ID_FIELD_NUMBER);
        TxValidationCode fault = fault(invoked, answered, action, changes);
        return fault != TxValidationCode.VALID || invoked == null || answered == null
                ? faulty(fault)
                : new Invocation(
                        fault,
                        invoked.bytes(ChaincodeID.NAME_FIELD_NUMBER),
                        answered.bytes(ChaincodeID.VERSION_FIELD_NUMBER),
                        time,
                        changes,
                        endorsements(endorsed));
    }

    /** Reads the action of a transaction that is known to be valid, without its endorsements; null if its results are malformed. */
    static @Nullable Invocation ofValid(Instant time, Fields action) {
        ReadWriteSet changes = ReadWriteSet.read(action.bytes(ChaincodeAction.RESULTS_FIELD_NUMBER));
        Fields answered = action.message(ChaincodeAction.CHAINCODE_ID_FIELD_NUMBER);
        return changes == null
                ? null
                : new Invocation(
                        TxValidationCode.VALID,
                        answered == null ? ByteString.EMPTY : answered.bytes(ChaincodeID.NAME_FIELD_NUMBER),
                        answered == null ? ByteString.EMPTY : answered.bytes(ChaincodeID.VERSION_FIELD_NUMBER),
                        time,
                        changes,
                        List.of());
    }

    private static TxValidationCode fault(
            @Nullable Fields invoked, @Nullable Fields answered, Fields action, ReadWriteSet changes) {
        if (invoked == null || answered == null) {
            return TxValidationCode.INVALID_OTHER_REASON;
        }
        ByteString name = invoked.bytes(ChaincodeID.NAME_FIELD_NUMBER);
        if (name.isEmpty()
                || !name.equals(answered.bytes(ChaincodeID.NAME_FIELD_NUMBER))
                || answered.bytes(ChaincodeID.VERSION_FIELD_NUMBER).isEmpty()) {
            return TxValidationCode.INVALID_CHAINCODE;
        }
        ByteString event = action.bytes(ChaincodeAction.EVENTS_FIELD_NUMBER);
        if (!event.isEmpty() && !isEventOf(name, event)) {
            return TxValidationCode.INVALID_OTHER_REASON;
        }
        return changes.hasRepeatedNamespace() ? TxValidationCode.ILLEGAL_WRITESET : TxValidationCode.VALID;
    }

    private static boolean isEventOf(ByteString chaincode, ByteString serialized) {
        Fields event = Fields.read(EVENT, serialized);
        return event != null
                && event.bytes(ChaincodeEvent.CHAINCODE_ID_FIELD_NUMBER).equals(chaincode);
    }

    private static List<SignedData> endorsements(Fields endorsed) {
        ByteString response = endorsed.bytes(ChaincodeEndorsedAction.PROPOSAL_RESPONSE_PAYLOAD_FIELD_NUMBER);
        List<Fields> messages = endorsed.messages(ChaincodeEndorsedAction.ENDORSEMENTS_FIELD_NUMBER);
        List<SignedData> endorsements = new ArrayList<>(messages.size());
        for (Fields endorsement : messages) {
            ByteString endorser = endorsement.bytes(Endorsement.ENDORSER_FIELD_NUMBER);
            endorsements.add(new SignedData(
                    endorser, response.concat(endorser), endorsement.bytes(Endorsement.SIGNATURE_FIELD_NUMBER)));
        }
        return endorsements;
    }
}
