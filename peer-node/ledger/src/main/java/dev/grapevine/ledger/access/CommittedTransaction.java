package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * A transaction of a block. Blocks hold invalid transactions too: only a transaction with the code VALID has made the writes that it lists.
 * The missing parts of a malformed transaction are empty here.
 *
 * @param place its block and its position there
 * @param id its id; empty if it has none
 * @param code this peer's verdict; NOT_VALIDATED in a channel that the peer cannot validate
 * @param timestamp when it was made, as its creator says
 * @param creator the client that submitted it
 * @param chaincode the chaincode that was invoked; empty for a configuration of the channel
 * @param arguments what it was invoked with, often the name of a function first
 * @param reads the public keys that it read one by one; results of range queries are not listed
 * @param writes the public keys that it wrote, of whatever chaincode
 * @param event what the chaincode tells the world
 * @param envelope the serialised common.Envelope, for all that is not here
 */
public record CommittedTransaction(
        Height place,
        String id,
        TxValidationCode code,
        Instant timestamp,
        Creator creator,
        String chaincode,
        List<ByteString> arguments,
        List<KeyRead> reads,
        List<KeyWrite> writes,
        Optional<ChaincodeEvent> event,
        ByteString envelope)
        implements Committed {

    /**
     * A member of an organisation.
     *
     * @param organisation its MSP ID
     * @param certificate in PEM
     */
    public record Creator(String organisation, String certificate) {}

    /** Whether the transaction has taken effect. */
    public boolean isValid() {
        return code == TxValidationCode.VALID;
    }

    @Override
    public Height next() {
        return place.next();
    }
}
