package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.access.CommittedTransaction.Creator;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.time.ClaimedTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeInvocationSpec;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * Makes a record of an entry of a block. Clients can submit what they like, and no transaction may end the streams of a program: a part
 * that does not parse is taken for an empty one.
 */
public final class TransactionReader {
    private TransactionReader() {}

    static CommittedTransaction read(ByteString entry, Height place, TxValidationCode code) {
        Payload payload = payload(entry);
        ChannelHeader header = part(payload.getHeader().getChannelHeader(), ChannelHeader.getDefaultInstance());
        SignatureHeader signature =
                part(payload.getHeader().getSignatureHeader(), SignatureHeader.getDefaultInstance());
        SerializedIdentity creator = part(signature.getCreator(), SerializedIdentity.getDefaultInstance());
        ChaincodeActionPayload invocation = invocation(header, payload);
        ChaincodeAction action = action(invocation);
        String id = TransactionParser.id(entry).toStringUtf8();
        List<KeyRead> reads = new ArrayList<>();
        List<KeyWrite> writes = new ArrayList<>();
        for (NsReadWriteSet chaincode :
                part(action.getResults(), TxReadWriteSet.getDefaultInstance()).getNsRwsetList()) {
            KVRWSet keys = part(chaincode.getRwset(), KVRWSet.getDefaultInstance());
            keys.getReadsList().forEach(read -> reads.add(read(chaincode.getNamespace(), read)));
            keys.getWritesList()
                    .forEach(write -> writes.add(new KeyWrite(
                            chaincode.getNamespace(),
                            write.getKey(),
                            write.getIsDelete() ? ByteString.EMPTY : write.getValue())));
        }
        return new CommittedTransaction(
                place,
                id,
                code,
                ClaimedTime.of(header.getTimestamp()),
                new Creator(creator.getMspid(), creator.getIdBytes().toStringUtf8()),
                action.getChaincodeId().getName(),
                arguments(invocation),
                List.copyOf(reads),
                List.copyOf(writes),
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
                Payload payload = payload(entry);
                ChannelHeader header = part(payload.getHeader().getChannelHeader(), ChannelHeader.getDefaultInstance());
                ChaincodeAction action = action(invocation(header, payload));
                if (!action.getEvents().isEmpty()) {
                    event(action, TransactionParser.id(entry).toStringUtf8(), place)
                            .ifPresent(events::add);
                }
            }
        }
        return events;
    }

    /** Returns the value that the chaincode has returned in a transaction. */
    public static ByteString result(ByteString entry) {
        return actionOf(entry).getResponse().getPayload();
    }

    /** Returns the reads and writes of a transaction, with the hashes of the private ones. */
    public static TxReadWriteSet readWriteSet(ByteString entry) {
        return part(actionOf(entry).getResults(), TxReadWriteSet.getDefaultInstance());
    }

    private static ChaincodeAction actionOf(ByteString entry) {
        Payload payload = payload(entry);
        return action(invocation(part(payload.getData(), Transaction.getDefaultInstance())));
    }

    private static ChaincodeAction action(ChaincodeActionPayload invocation) {
        return part(
                part(invocation.getAction().getProposalResponsePayload(), ProposalResponsePayload.getDefaultInstance())
                        .getExtension(),
                ChaincodeAction.getDefaultInstance());
    }

    private static Payload payload(ByteString entry) {
        return part(part(entry, Envelope.getDefaultInstance()).getPayload(), Payload.getDefaultInstance());
    }

    private static ChaincodeActionPayload invocation(ChannelHeader header, Payload payload) {
        return header.getType() == HeaderType.ENDORSER_TRANSACTION_VALUE
                ? invocation(part(payload.getData(), Transaction.getDefaultInstance()))
                : ChaincodeActionPayload.getDefaultInstance();
    }

    private static ChaincodeActionPayload invocation(Transaction transaction) {
        return transaction.getActionsCount() == 0
                ? ChaincodeActionPayload.getDefaultInstance()
                : part(transaction.getActions(0).getPayload(), ChaincodeActionPayload.getDefaultInstance());
    }

    private static List<ByteString> arguments(ChaincodeActionPayload invocation) {
        ChaincodeProposalPayload proposal =
                part(invocation.getChaincodeProposalPayload(), ChaincodeProposalPayload.getDefaultInstance());
        return part(proposal.getInput(), ChaincodeInvocationSpec.getDefaultInstance())
                .getChaincodeSpec()
                .getInput()
                .getArgsList();
    }

    private static KeyRead read(String chaincode, KVRead read) {
        Optional<Height> version = read.hasVersion()
                ? Optional.of(new Height(
                        read.getVersion().getBlockNum(), read.getVersion().getTxNum()))
                : Optional.empty();
        return new KeyRead(chaincode, read.getKey(), version);
    }

    private static Optional<ChaincodeEvent> event(ChaincodeAction action, String id, Height place) {
        org.hyperledger.fabric.protos.peer.ChaincodeEvent event =
                part(action.getEvents(), org.hyperledger.fabric.protos.peer.ChaincodeEvent.getDefaultInstance());
        return event.getEventName().isEmpty()
                ? Optional.empty()
                : Optional.of(new ChaincodeEvent(
                        event.getChaincodeId(), event.getEventName(), event.getPayload(), id, place));
    }

    private static <T extends Message> T part(ByteString bytes, T empty) {
        try {
            return BoundedParser.parse(bytes, empty);
        } catch (InvalidProtocolBufferException e) {
            return empty;
        }
    }
}
