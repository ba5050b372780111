package dev.grapevine.ledger.form;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.ledger.reason.Reason;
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
 * @param fault why it cannot be judged, or null; then the other components are complete
 * @param chaincode name of the chaincode that was invoked
 * @param version version of that chaincode, as its endorsers state it
 * @param time at which the creator claims to have made the transaction
 * @param changes the chaincode's reads and writes
 * @param endorsements in the order of the transaction
 * @param inV2 the same invocation as Fabric v2.5 reads it, if it has {@link MistypedMessages}; null otherwise
 */
public record Invocation(
        @Nullable Reason fault,
        ByteString chaincode,
        ByteString version,
        Instant time,
        ReadWriteSet changes,
        List<SignedData> endorsements,
        @Nullable Invocation inV2) {
    private static final MessageType EXTENSION = MessageType.of(ChaincodeHeaderExtension.getDescriptor());
    static final MessageType ACTION = MessageType.of(ChaincodeAction.getDescriptor());
    private static final MessageType EVENT = MessageType.of(ChaincodeEvent.getDescriptor());

    private static Invocation faulty(Reason fault) {
        return new Invocation(
                fault, ByteString.EMPTY, ByteString.EMPTY, Instant.EPOCH, new ReadWriteSet(List.of()), List.of(), null);
    }

    /**
     * Takes an endorsed action apart, in Fabric's order of checks.
     *
     * @param headerExtension of the channel header
     * @param response the proposal response payload of {@code endorsed}, parsed
     */
    static Invocation of(ByteString headerExtension, Instant time, Fields endorsed, Fields response) {
        MistypedMessages mistyped = MistypedMessages.asInV3();
        Invocation inV3 = of(headerExtension, time, endorsed, response, mistyped);
        return mistyped.hasMet()
                ? new Invocation(
                        inV3.fault,
                        inV3.chaincode,
                        inV3.version,
                        inV3.time,
                        inV3.changes,
                        inV3.endorsements,
                        of(headerExtension, time, endorsed, response, MistypedMessages.asInV2()))
                : inV3;
    }

    private static Invocation of(
            ByteString headerExtension, Instant time, Fields endorsed, Fields response, MistypedMessages mistyped) {
        Fields extension = Fields.read(EXTENSION, headerExtension);
        if (extension == null) {
            return faulty(new Reason(
                    TxValidationCode.BAD_HEADER_EXTENSION,
                    "The extension of the channel header, which names the chaincode, is malformed."));
        }
        ByteString serialized = response.bytes(ProposalResponsePayload.EXTENSION_FIELD_NUMBER);
        Fields action = serialized.isEmpty() ? null : Fields.read(ACTION, serialized);
        if (action == null) {
            return faulty(new Reason(
                    TxValidationCode.BAD_RESPONSE_PAYLOAD,
                    "The chaincode action in the endorsed response is missing or malformed."));
        }
        ReadWriteSet changes = ReadWriteSet.read(action.bytes(ChaincodeAction.RESULTS_FIELD_NUMBER), mistyped);
        if (changes == null) {
            return faulty(new Reason(
                    TxValidationCode.BAD_RWSET,
                    "The read-write set is malformed, or has a key or name that is not UTF-8."));
        }
        Fields invoked = mistyped.message(extension, ChaincodeHeaderExtension.CHAINCODE_ID_FIELD_NUMBER);
        Fields answered = mistyped.message(action, ChaincodeAction.CHAINCODE_ID_FIELD_NUMBER);
        if (invoked == null || answered == null) {
            return faulty(new Reason(
                    TxValidationCode.INVALID_OTHER_REASON,
                    (invoked == null ? "The channel header" : "The endorsed response") + " has no chaincode ID."));
        }
        Reason fault = fault(invoked, answered, action, changes);
        return fault != null
                ? faulty(fault)
                : new Invocation(
                        null,
                        invoked.bytes(ChaincodeID.NAME_FIELD_NUMBER),
                        answered.bytes(ChaincodeID.VERSION_FIELD_NUMBER),
                        time,
                        changes,
                        endorsements(endorsed),
                        null);
    }

    /** Reads the action of a transaction that is known to be valid, without its endorsements; null if its results are malformed. */
    static @Nullable Invocation ofValid(Instant time, Fields action) {
        ReadWriteSet changes = ReadWriteSet.read(action.bytes(ChaincodeAction.RESULTS_FIELD_NUMBER));
        Fields answered = action.message(ChaincodeAction.CHAINCODE_ID_FIELD_NUMBER);
        return changes == null
                ? null
                : new Invocation(
                        null,
                        answered == null ? ByteString.EMPTY : answered.bytes(ChaincodeID.NAME_FIELD_NUMBER),
                        answered == null ? ByteString.EMPTY : answered.bytes(ChaincodeID.VERSION_FIELD_NUMBER),
                        time,
                        changes,
                        List.of(),
                        null);
    }

    private static @Nullable Reason fault(Fields invoked, Fields answered, Fields action, ReadWriteSet changes) {
        ByteString name = invoked.bytes(ChaincodeID.NAME_FIELD_NUMBER);
        if (name.isEmpty()) {
            return new Reason(
                    TxValidationCode.INVALID_CHAINCODE, "The chaincode ID in the channel header has no name.");
        }
        ByteString responder = answered.bytes(ChaincodeID.NAME_FIELD_NUMBER);
        if (!name.equals(responder)) {
            return new Reason(
                    TxValidationCode.INVALID_CHAINCODE,
                    "The transaction invokes chaincode " + ClientText.name(name)
                            + ", but the endorsed response is from chaincode " + ClientText.name(responder) + ".");
        }
        if (answered.bytes(ChaincodeID.VERSION_FIELD_NUMBER).isEmpty()) {
            return new Reason(
                    TxValidationCode.INVALID_CHAINCODE,
                    "The endorsed response has no version of chaincode " + ClientText.name(name) + ".");
        }
        ByteString event = action.bytes(ChaincodeAction.EVENTS_FIELD_NUMBER);
        if (!event.isEmpty() && !isEventOf(name, event)) {
            return new Reason(
                    TxValidationCode.INVALID_OTHER_REASON,
                    "The chaincode event is malformed, or is not from chaincode " + ClientText.name(name) + ".");
        }
        ByteString repeated = changes.repeatedNamespace();
        return repeated == null
                ? null
                : new Reason(
                        TxValidationCode.ILLEGAL_WRITESET,
                        "The read-write set has more than one part for chaincode " + ClientText.name(repeated) + ".");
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
