package dev.grapevine.services.gateway;

import dev.grapevine.ledger.access.ChaincodeEvent;
import dev.grapevine.ledger.access.CommittedBlock;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.state.Height;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;

/** The events of a chaincode in one block after the other, those of valid transactions only. For one thread at a time. */
final class EventSelection {
    private final String chaincode;
    /** The transaction up to which a client has seen all; empty once that transaction has passed. */
    private String after;
    /** The position behind that transaction, once it has passed. */
    private Height start = Height.ofBlock(0);

    /** @param after id of the last transaction whose events are not wanted; empty to begin at once */
    EventSelection(String chaincode, String after) {
        this.chaincode = chaincode;
        this.after = after;
    }

    /** The next block's events, possibly none. A block may be asked for again. */
    ChaincodeEventsResponse of(CommittedBlock block) {
        ChaincodeEventsResponse.Builder events =
                ChaincodeEventsResponse.newBuilder().setBlockNumber(block.number());
        block.events(begin(block)).stream()
                .filter(event -> event.chaincode().equals(chaincode))
                .forEach(event -> events.addEvents(message(event)));
        return events.build();
    }

    /** Position of the first transaction whose events are wanted. */
    private int begin(CommittedBlock block) {
        if (after.isEmpty()) {
            return block.number() == start.block() ? (int) start.transaction() : 0;
        }
        for (CommittedTransaction transaction : block.transactions()) {
            if (transaction.id().equals(after)) {
                after = "";
                start = transaction.place().next();
                return (int) start.transaction();
            }
        }
        return block.transactions().size();
    }

    private static org.hyperledger.fabric.protos.peer.ChaincodeEvent message(ChaincodeEvent event) {
        return org.hyperledger.fabric.protos.peer.ChaincodeEvent.newBuilder()
                .setChaincodeId(event.chaincode())
                .setTxId(event.transactionId())
                .setEventName(event.name())
                .setPayload(event.payload())
                .build();
    }
}
