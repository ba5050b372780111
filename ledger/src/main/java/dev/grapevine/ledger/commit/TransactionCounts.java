package dev.grapevine.ledger.commit;

import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.util.HashMap;
import java.util.Map;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** Counts the validated transactions of a channel by their codes. For one thread. */
final class TransactionCounts {
    private final Map<Integer, Meters.Counter> byCode = new HashMap<>();
    private final ChannelId channel;
    private final Meters meters;

    TransactionCounts(ChannelId channel, Meters meters) {
        this.channel = channel;
        this.meters = meters;
    }

    void count(ValidatedBlock block) {
        for (int index = 0; index < block.codes().size(); index++) {
            byCode.computeIfAbsent(Byte.toUnsignedInt(block.codes().byteAt(index)), this::counter)
                    .increment();
        }
    }

    private Meters.Counter counter(int code) {
        return meters.counter(
                "ledger_transaction_count",
                "channel",
                channel.name(),
                "validation_code",
                String.valueOf(TxValidationCode.forNumber(code)));
    }
}
