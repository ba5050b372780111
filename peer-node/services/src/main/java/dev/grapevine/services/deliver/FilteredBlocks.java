package dev.grapevine.services.deliver;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.wire.FieldSpan;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.ledger.form.EntryParts;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.hyperledger.fabric.protos.peer.FilteredBlock;
import org.hyperledger.fabric.protos.peer.FilteredChaincodeAction;
import org.hyperledger.fabric.protos.peer.FilteredTransaction;
import org.hyperledger.fabric.protos.peer.FilteredTransactionActions;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TransactionAction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * A block reduced to its transactions' ids, types, validation codes and events. A valid transaction is always complete. The malformed parts of an
 * invalid one are left out, because a client's odd transaction must not end everybody's event stream.
 */
final class FilteredBlocks {
    /** A transaction with more than one action is invalid, and a client may fill it with millions. */
    private static final int MAX_EVENTS = 100;

    private FilteredBlocks() {}

    static FilteredBlock of(Block block) {
        FilteredBlock.Builder filtered =
                FilteredBlock.newBuilder().setNumber(block.getHeader().getNumber());
        ByteString codes = block.getMetadata().getMetadataCount() > BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE
                ? block.getMetadata().getMetadata(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE)
                : ByteString.EMPTY;
        for (int index = 0; index < block.getData().getDataCount(); index++) {
            int code = index < codes.size()
                    ? Byte.toUnsignedInt(codes.byteAt(index))
                    : TxValidationCode.NOT_VALIDATED_VALUE;
            add(filtered, block.getData().getData(index), code);
        }
        return filtered.build();
    }

    private static void add(FilteredBlock.Builder filtered, ByteString entry, int code) {
        EntryParts parts = EntryParts.of(entry);
        Fields header = parts.header();
        if (!header.has(ChannelHeader.CHANNEL_ID_FIELD_NUMBER)) {
            // The ordering service accepts no entry without a channel, so the header is unreadable.
            return;
        }
        filtered.setChannelId(text(header, ChannelHeader.CHANNEL_ID_FIELD_NUMBER));
        FilteredTransaction.Builder transaction = FilteredTransaction.newBuilder()
                .setTxid(text(header, ChannelHeader.TX_ID_FIELD_NUMBER))
                .setTypeValue(parts.type())
                .setTxValidationCodeValue(code);
        if (parts.type() == HeaderType.ENDORSER_TRANSACTION_VALUE) {
            transaction.setTransactionActions(actions(parts.transaction()));
        }
        filtered.addFilteredTransactions(transaction);
    }

    private static FilteredTransactionActions actions(FieldSpan transaction) {
        FilteredTransactionActions.Builder actions = FilteredTransactionActions.newBuilder();
        boolean unused = transaction.visit(Transaction.ACTIONS_FIELD_NUMBER, action -> {
            Fields event = EntryParts.event(EntryParts.action(action.last(TransactionAction.PAYLOAD_FIELD_NUMBER)));
            if (!event.bytes(ChaincodeEvent.CHAINCODE_ID_FIELD_NUMBER).isEmpty()) {
                actions.addChaincodeActions(FilteredChaincodeAction.newBuilder()
                        .setChaincodeEvent(ChaincodeEvent.newBuilder()
                                .setChaincodeId(text(event, ChaincodeEvent.CHAINCODE_ID_FIELD_NUMBER))
                                .setTxId(text(event, ChaincodeEvent.TX_ID_FIELD_NUMBER))
                                .setEventName(text(event, ChaincodeEvent.EVENT_NAME_FIELD_NUMBER))));
            }
            return actions.getChaincodeActionsCount() < MAX_EVENTS;
        });
        return actions.build();
    }

    /** Copies the text, so that a cached response does not keep its whole block. */
    private static String text(Fields message, int field) {
        return message.bytes(field).toStringUtf8();
    }
}
