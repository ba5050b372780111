package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.api.PublicApi;

/**
 * An event that a chaincode has set for a transaction. A transaction has at most one.
 *
 * @param chaincode the chaincode's name
 * @param name the name that the chaincode has given the event
 * @param payload the event's content, which may be empty
 * @param place the transaction's block number and index
 */
@PublicApi
public record ChaincodeEvent(String chaincode, String name, ByteString payload, String transactionId, Height place)
        implements Committed {
    @Override
    public Height next() {
        return place.next();
    }
}
