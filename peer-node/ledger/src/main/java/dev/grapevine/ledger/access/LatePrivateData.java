package dev.grapevine.ledger.access;

import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.api.PublicApi;
import java.util.List;

/**
 * Private data that has arrived after its transaction was committed.
 *
 * @param place the transaction's position
 * @param keys the keys whose values have become readable, without keys that have since been deleted or overwritten
 */
@PublicApi
public record LatePrivateData(String chaincode, String collection, Height place, List<String> keys) {

    /** Omits the keys, so that they stay out of logs. */
    @Override
    public String toString() {
        return "private data of " + place + " for collection " + collection + " of " + chaincode;
    }
}
