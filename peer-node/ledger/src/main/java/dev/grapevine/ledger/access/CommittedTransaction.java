package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.api.PublicApi;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * A transaction of a block. Blocks also hold invalid transactions, whose writes have not been applied. The missing
 * parts of a malformed transaction are empty.
 *
 * @param place the block number, and the index in that block
 * @param id the transaction ID
 * @param code the validation code, or NOT_VALIDATED in a channel that this peer cannot validate and is configured only to replicate
 * @param timestamp the time of creation that the client claims
 * @param creator the client that submitted the transaction
 * @param chaincode the invoked chaincode, or an empty string for a configuration update
 * @param arguments the arguments of the invocation, usually beginning with a function name
 * @param reads the public keys that were read, without the results of range queries
 * @param writes the public keys that were written, in any chaincode
 * @param event the event that the chaincode has set
 * @param envelope the whole transaction as a serialised {@code common.Envelope}
 */
@PublicApi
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
     * The identity of a client.
     *
     * @param organisation the MSP ID
     * @param certificate the certificate in PEM format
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
