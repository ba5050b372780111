package dev.grapevine.ledger.endorsement;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.SpaceKey;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/** The first rule about endorsements that a transaction does not meet. */
public sealed interface UnmetPolicy {
    default TxValidationCode code() {
        return this instanceof NoChaincode
                ? TxValidationCode.INVALID_CHAINCODE
                : TxValidationCode.ENDORSEMENT_POLICY_FAILURE;
    }

    /** The channel has no usable definition of a chaincode. */
    record NoChaincode(ByteString chaincode) implements UnmetPolicy {}

    /** The definition of a chaincode lacks a collection that the transaction writes to. */
    record NoCollection(Space collection) implements UnmetPolicy {}

    /** An earlier transaction of the block has changed the metadata of a key, which holds its policy. */
    record Changed(SpaceKey key, Height by) implements UnmetPolicy {}

    /**
     * The endorsers do not satisfy a policy.
     *
     * @param space the chaincode or collection that has the policy, or the key
     * @param key null unless the policy is that of a single key
     * @param policy a serialised protos.ApplicationPolicy
     */
    record Unsatisfied(Space space, @Nullable ByteString key, ByteString policy) implements UnmetPolicy {}
}
