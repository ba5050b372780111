package dev.grapevine.chaincode.proposal;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.simulator.LedgerMoment;

/** A joined channel as endorsements see it. Safe from any thread. */
public interface EndorsingChannel {
    /** The configuration in force. */
    ChannelConfig config();

    /** The ledger after its newest block. Close it. */
    LedgerMoment moment();

    /** The {@linkplain LedgerMoment#revision revision} of the ledger after its newest block. */
    default Object revision() {
        try (LedgerMoment moment = moment()) {
            return moment.revision();
        }
    }

    /** Whether a transaction with this id is in any block, valid or not. */
    boolean hasTransaction(ByteString id);

    default String name() {
        return config().channel().name();
    }
}
