package dev.grapevine.ledger.form;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a block, taken apart once. Its faults of form are in the order in which Fabric looks for them, because the first
 * decides: header, then the creator's signature, then the rest of the envelope, then whether the id is new, then the invocation.
 *
 * @param id under which the transaction is indexed: the claimed id, else the computed id, or empty if neither can be read
 * @param headerFault BAD_PAYLOAD, BAD_COMMON_HEADER, or VALID
 * @param channel the channel that the transaction names; possibly empty
 * @param submission what the creator has signed; null if the header is at fault, or if the transaction is known to be valid
 * @param envelopeFault what comes after the signature and before the id, or VALID
 * @param configuration the serialised common.ConfigEnvelope, if it is a configuration without a fault
 * @param invocation what a chaincode did, if it is a transaction of a chaincode without a fault of header or envelope
 * @param flaw a sentence about the fault of header or envelope; empty if there is none
 */
public record ParsedTransaction(
        ByteString id,
        TxValidationCode headerFault,
        ByteString channel,
        @Nullable SignedData submission,
        TxValidationCode envelopeFault,
        @Nullable ByteString configuration,
        @Nullable Invocation invocation,
        String flaw) {

    static ParsedTransaction illegible(ByteString id, TxValidationCode fault, String flaw) {
        return new ParsedTransaction(id, fault, ByteString.EMPTY, null, TxValidationCode.VALID, null, null, flaw);
    }
}
