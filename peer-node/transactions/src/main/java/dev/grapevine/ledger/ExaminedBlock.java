package dev.grapevine.ledger;

import dev.grapevine.crypto.TransactionHeader;
import java.util.List;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;

/**
 * A block whose transactions have been examined, ready to be decided when its turn comes.
 *
 * @param rules the configuration under which its signatures were checked
 */
public record ExaminedBlock(Block block, ChannelRules rules, List<ExaminedTransaction> transactions) {
    public long number() {
        return block.getHeader().getNumber();
    }

    /** Whether any entry claims to be a configuration, even a malformed one. */
    boolean hasConfiguration() {
        return IntStream.range(0, transactions.size())
                .filter(index -> transactions.get(index).invocation() == null)
                .anyMatch(index -> TransactionHeader.of(block.getData().getData(index))
                        .filter(TransactionHeader::isChannelConfiguration)
                        .isPresent());
    }
}
