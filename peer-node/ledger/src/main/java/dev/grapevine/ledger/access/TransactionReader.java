package dev.grapevine.ledger.access;

import static org.hyperledger.fabric.protos.peer.ChaincodeEvent.CHAINCODE_ID_FIELD_NUMBER;
import static org.hyperledger.fabric.protos.peer.ChaincodeEvent.EVENT_NAME_FIELD_NUMBER;
import static org.hyperledger.fabric.protos.peer.ChaincodeEvent.PAYLOAD_FIELD_NUMBER;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.wire.FieldSpan;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.access.CommittedTransaction.Creator;
import dev.grapevine.ledger.form.EntryParts;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.state.Height;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.Version;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeInvocationSpec;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/**
 * Makes a record of an entry of a block. It reads by the validator's rules and without any limit, so a valid transaction is always complete.
 * Clients can submit what they like, and no transaction may end the streams of an application, so a malformed part of an invalid one is empty.
 */
public final class TransactionReader {
    private static final MessageType RESULTS = MessageType.of(TxReadWriteSet.getDescriptor());
    private static final MessageType READ = MessageType.of(KVRead.getDescriptor());
    private static final MessageType WRITE = MessageType.of(KVWrite.getDescriptor());

    private TransactionReader() {}

    static CommittedTransaction read(ByteString entry, Height place, TxValidationCode code) {
        EntryParts parts = EntryParts.of(entry);
        Fields creator = parts.creator();
        FieldSpan invocation = parts.invocation();
        Fields action = EntryParts.action(invocation);
        FieldSpan results = FieldSpan.of(action.bytes(ChaincodeAction.RESULTS_FIELD_NUMBER));
        String id = TransactionParser.id(entry).toStringUtf8();
        return new CommittedTransaction(
                place,
                id,
                code,
                parts.time(),
                new Creator(
                        text(creator, SerializedIdentity.MSPID_FIELD_NUMBER),
                        text(creator, SerializedIdentity.ID_BYTES_FIELD_NUMBER)),
                text(action.messageOrEmpty(ChaincodeAction.CHAINCODE_ID_FIELD_NUMBER), ChaincodeID.NAME_FIELD_NUMBER),
                arguments(invocation),
                keys(results, KVRWSet.READS_FIELD_NUMBER, TransactionReader::keyRead),
                keys(results, KVRWSet.WRITES_FIELD_NUMBER, TransactionReader::keyWrite),
                event(action, id, place),
                entry);
    }

    /** Returns the same as {@link CommittedBlock#events}, without parsing the rest of the transactions. */
    public static List<ChaincodeEvent> events(Block block, int first) {
        ByteString codes = ClaimedVerdict.of(block).codes();
        List<ChaincodeEvent> events = new ArrayList<>();
        for (int index = first; index < block.getData().getDataCount(); index++) {
            Height place = new Height(block.getHeader().getNumber(), index);
            if (CommittedBlock.hasTakenEffect(CommittedBlock.code(codes.byteAt(index)), place)) {
                ByteString entry = block.getData().getData(index);
                Fields action = actionOf(entry);
                if (!action.bytes(ChaincodeAction.EVENTS_FIELD_NUMBER).isEmpty()) {
                    event(action, TransactionParser.id(entry).toStringUtf8(), place)
                            .ifPresent(events::add);
                }
            }
        }
        return events;
    }

    /** Returns the value that the chaincode has returned in a transaction. */
    public static ByteString result(ByteString entry) {
        return actionOf(entry)
                .messageOrEmpty(ChaincodeAction.RESPONSE_FIELD_NUMBER)
                .bytes(Response.PAYLOAD_FIELD_NUMBER);
    }

    /** Returns the reads and writes of a transaction, with the hashes of the private ones. */
    public static TxReadWriteSet readWriteSet(ByteString entry) {
        Fields results = Fields.read(RESULTS, actionOf(entry).bytes(ChaincodeAction.RESULTS_FIELD_NUMBER));
        return results == null ? TxReadWriteSet.getDefaultInstance() : results.toMessage(TxReadWriteSet.parser());
    }

    private static Fields actionOf(ByteString entry) {
        return EntryParts.action(EntryParts.of(entry).invocation());
    }

    /** Returns the function and its arguments, given {@link EntryParts#invocation}. */
    public static List<ByteString> arguments(FieldSpan invocation) {
        FieldSpan call = invocation
                .last(ChaincodeActionPayload.CHAINCODE_PROPOSAL_PAYLOAD_FIELD_NUMBER)
                .last(ChaincodeProposalPayload.INPUT_FIELD_NUMBER);
        return ElementList.of(
                call,
                visitor -> call.visit(
                        ChaincodeInvocationSpec.CHAINCODE_SPEC_FIELD_NUMBER,
                        spec -> spec.visit(
                                ChaincodeSpec.INPUT_FIELD_NUMBER,
                                input -> input.visit(
                                        ChaincodeInput.ARGS_FIELD_NUMBER,
                                        argument -> visitor.test(FieldSpan.ABSENT, argument)))),
                (chaincode, argument) -> argument);
    }

    /** Returns the elements of one field of the public read-write sets of all chaincodes. */
    private static <T> List<T> keys(FieldSpan results, int field, ElementList.Reader<T> reader) {
        return ElementList.of(
                results,
                visitor -> results.visit(TxReadWriteSet.NS_RWSET_FIELD_NUMBER, part -> {
                    FieldSpan name = part.last(NsReadWriteSet.NAMESPACE_FIELD_NUMBER);
                    return part.last(NsReadWriteSet.RWSET_FIELD_NUMBER).visit(field, key -> visitor.test(name, key));
                }),
                reader);
    }

    private static @Nullable KeyRead keyRead(String chaincode, ByteString element) {
        Fields read = Fields.read(READ, element);
        if (read == null) {
            return null;
        }
        Optional<Height> version = Optional.ofNullable(read.message(KVRead.VERSION_FIELD_NUMBER))
                .map(found -> new Height(
                        found.number(Version.BLOCK_NUM_FIELD_NUMBER), found.number(Version.TX_NUM_FIELD_NUMBER)));
        return new KeyRead(chaincode, text(read, KVRead.KEY_FIELD_NUMBER), version);
    }

    private static @Nullable KeyWrite keyWrite(String chaincode, ByteString element) {
        Fields write = Fields.read(WRITE, element);
        if (write == null) {
            return null;
        }
        boolean isDelete = write.number(KVWrite.IS_DELETE_FIELD_NUMBER) != 0;
        return new KeyWrite(
                chaincode,
                text(write, KVWrite.KEY_FIELD_NUMBER),
                isDelete ? ByteString.EMPTY : write.bytes(KVWrite.VALUE_FIELD_NUMBER));
    }

    /** Returns the event in a protos.ChaincodeAction. */
    public static Optional<ChaincodeEvent> event(Fields action, String id, Height place) {
        Fields event = EntryParts.event(action);
        String name = text(event, EVENT_NAME_FIELD_NUMBER);
        return name.isEmpty()
                ? Optional.empty()
                : Optional.of(new ChaincodeEvent(
                        text(event, CHAINCODE_ID_FIELD_NUMBER), name, event.bytes(PAYLOAD_FIELD_NUMBER), id, place));
    }

    private static String text(Fields message, int field) {
        return message.bytes(field).toStringUtf8();
    }
}
