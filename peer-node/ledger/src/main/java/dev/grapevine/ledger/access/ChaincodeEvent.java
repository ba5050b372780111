package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;

/**
 * An event that a chaincode has set for a transaction; it has one at most.
 *
 * @param chaincode name of the chaincode
 * @param name of the event, as the chaincode calls it
 * @param payload whatever the chaincode says; possibly empty
 * @param place block and position of the transaction
 */
public record ChaincodeEvent(String chaincode, String name, ByteString payload, String transactionId, Height place)
        implements Committed {
    @Override
    public Height next() {
        return place.next();
    }
}
