package dev.grapevine.ledger.commit;

import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_TRANSACTION_COUNT;

import dev.grapevine.base.cache.LabelLimit;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.util.Set;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** Counts the validated transactions of a channel with Fabric's labels. */
final class TransactionCounts {
    /** Fabric labels only the transactions that reach its check against the state. The others could claim any chaincode. */
    private static final Set<TxValidationCode> LABELLED = Set.of(
            TxValidationCode.VALID,
            TxValidationCode.MVCC_READ_CONFLICT,
            TxValidationCode.PHANTOM_READ_CONFLICT,
            TxValidationCode.INVALID_WRITESET);

    private static final String UNKNOWN = "unknown";

    private final ChannelId channel;
    private final Meters meters;

    /** Validation accepts any version that an endorser states. */
    private final LabelLimit versions = new LabelLimit();

    TransactionCounts(ChannelId channel, Meters meters) {
        this.channel = channel;
        this.meters = meters;
    }

    void count(ValidatedBlock block) {
        block.kinds().forEach((kind, count) -> counter(kind).add(count));
    }

    private Meters.Counter counter(ValidatedBlock.Kind kind) {
        if (!LABELLED.contains(kind.code())) {
            return counter(UNKNOWN, UNKNOWN, kind.code());
        }
        if (kind.chaincode().isEmpty()) {
            return counter("CONFIG", UNKNOWN, kind.code());
        }
        String chaincode =
                kind.chaincode().toStringUtf8() + ":" + kind.version().toStringUtf8();
        return counter("ENDORSER_TRANSACTION", versions.label(channel.name(), chaincode), kind.code());
    }

    private Meters.Counter counter(String type, String chaincode, TxValidationCode code) {
        return LEDGER_TRANSACTION_COUNT.in(meters, channel.name(), type, chaincode, code.name());
    }
}
