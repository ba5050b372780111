package dev.grapevine.devnet.check;

import dev.grapevine.proto.api.PublicApi;

/**
 * A bug that the development network has found in a contract or its definition.
 *
 * @param contract the contract that the client has called, or whose definition is wrong
 * @param function the function that the client has called, escaped; empty for a definition
 * @param transactionId the ID of the transaction or query; empty for a definition
 * @param cause one line for people, whose wording may change
 */
@PublicApi
public record Finding(Kind kind, String channel, String contract, String function, String transactionId, String cause) {
    /** The kinds of bugs. Later versions may add more. */
    @PublicApi
    public enum Kind {
        /** A second simulation with the same input and state had another result. */
        NOT_DETERMINISTIC,
        /** A function returned before one of its reads or writes was complete. */
        LATE_REQUEST,
        /** A query wrote, which has no effect. */
        WRITE_IN_QUERY,
        /** A transaction read a key that it had written, and got the old value. */
        READ_AFTER_WRITE,
        /** A transaction wrote after a rich query, which is not checked again at commit. */
        WRITE_AFTER_RICH_QUERY,
        /** An endorsement policy names an MSP that the network does not have. */
        UNKNOWN_MSP,
        /** A collection requires more peers than its members have. */
        TOO_FEW_PEERS,
        /** A transaction wrote before a rich query, which does not see that write and is not checked again at commit. */
        WRITE_BEFORE_RICH_QUERY,
        /** A function set a further event, which replaced an earlier one. */
        LOST_EVENT
    }

    /** Returns the line that the network prints. */
    @Override
    public String toString() {
        return channel + " " + kind + " " + contract + (function.isEmpty() ? "" : " " + function) + ": " + cause;
    }
}
