package dev.grapevine.ledger.access;

import dev.grapevine.ledger.state.Height;
import java.util.List;

/**
 * Private data that has arrived after its transaction was committed.
 *
 * @param place of the transaction
 * @param keys those whose values have become readable; keys that were deleted or overwritten since are not among them
 */
public record LatePrivateData(String chaincode, String collection, Height place, List<String> keys) {

    /** Without the keys. */
    @Override
    public String toString() {
        return "private data of " + place + " for collection " + collection + " of " + chaincode;
    }
}
