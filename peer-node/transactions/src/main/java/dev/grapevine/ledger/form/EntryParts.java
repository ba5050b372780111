package dev.grapevine.ledger.form;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import dev.grapevine.base.time.ClaimedTime;
import dev.grapevine.crypto.wire.FieldSpan;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import java.time.Instant;
import java.util.Objects;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TransactionAction;

/**
 * The parts of a block's entry, for code that shows committed transactions. It finds every part that {@link TransactionParser} finds, however many
 * fields the entry has, and keeps no objects for lists. A malformed part is empty, which happens only in an invalid transaction.
 *
 * @param payload the payload of the entry's envelope
 * @param header the channel header
 */
public record EntryParts(FieldSpan payload, Fields header) {
    private static final MessageType CHANNEL_HEADER = MessageType.of(ChannelHeader.getDescriptor());
    private static final MessageType IDENTITY = MessageType.of(SerializedIdentity.getDescriptor());
    private static final MessageType EVENT = MessageType.of(ChaincodeEvent.getDescriptor());

    public static EntryParts of(ByteString entry) {
        FieldSpan payload = FieldSpan.of(entry).last(Envelope.PAYLOAD_FIELD_NUMBER);
        return new EntryParts(
                payload,
                read(
                        CHANNEL_HEADER,
                        payload.last(Payload.HEADER_FIELD_NUMBER, Header.CHANNEL_HEADER_FIELD_NUMBER)
                                .bytes()));
    }

    /** Returns the number of the entry's {@link HeaderType}. */
    public int type() {
        return (int) header.number(ChannelHeader.TYPE_FIELD_NUMBER);
    }

    public Instant time() {
        return timeOf(header);
    }

    /** Returns the time of a channel header, which is the epoch if the header has none. */
    static Instant timeOf(Fields header) {
        Fields time = header.messageOrEmpty(ChannelHeader.TIMESTAMP_FIELD_NUMBER);
        return ClaimedTime.of(Timestamp.newBuilder()
                .setSeconds(time.number(Timestamp.SECONDS_FIELD_NUMBER))
                .setNanos((int) time.number(Timestamp.NANOS_FIELD_NUMBER))
                .build());
    }

    /** Returns the creator's msp.SerializedIdentity. */
    public Fields creator() {
        return identity(serialisedCreator());
    }

    public ByteString serialisedCreator() {
        return payload.last(Payload.HEADER_FIELD_NUMBER, Header.SIGNATURE_HEADER_FIELD_NUMBER)
                .last(SignatureHeader.CREATOR_FIELD_NUMBER)
                .bytes();
    }

    /** Reads an msp.SerializedIdentity. */
    public static Fields identity(ByteString serialised) {
        return read(IDENTITY, serialised);
    }

    /** Returns the protos.Transaction, which is empty unless the entry invokes a chaincode. */
    public FieldSpan transaction() {
        return type() == HeaderType.ENDORSER_TRANSACTION_VALUE
                ? payload.last(Payload.DATA_FIELD_NUMBER)
                : FieldSpan.ABSENT;
    }

    /** Returns the protos.ChaincodeActionPayload of the first action. A valid transaction has only that action. */
    public FieldSpan invocation() {
        return transaction().first(Transaction.ACTIONS_FIELD_NUMBER).last(TransactionAction.PAYLOAD_FIELD_NUMBER);
    }

    /** Returns the protos.ChaincodeAction in a protos.ChaincodeActionPayload. */
    public static Fields action(FieldSpan invocation) {
        return read(
                Invocation.ACTION,
                invocation
                        .last(
                                ChaincodeActionPayload.ACTION_FIELD_NUMBER,
                                ChaincodeEndorsedAction.PROPOSAL_RESPONSE_PAYLOAD_FIELD_NUMBER)
                        .last(ProposalResponsePayload.EXTENSION_FIELD_NUMBER)
                        .bytes());
    }

    /** Returns the protos.ChaincodeEvent in a protos.ChaincodeAction. */
    public static Fields event(Fields action) {
        return read(EVENT, action.bytes(ChaincodeAction.EVENTS_FIELD_NUMBER));
    }

    private static Fields read(MessageType type, ByteString bytes) {
        Fields fields = Fields.read(type, bytes);
        return Objects.requireNonNull(fields == null ? Fields.read(type, ByteString.EMPTY) : fields);
    }
}
