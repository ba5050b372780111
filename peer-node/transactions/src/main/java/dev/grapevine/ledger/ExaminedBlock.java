package dev.grapevine.ledger;

import dev.grapevine.crypto.TransactionScan;
import dev.grapevine.crypto.release.FabricRules;
import java.util.List;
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

    /** Whether a release may refuse the block, or decide it differently, because of a configuration in it. */
    boolean hasConfiguration() {
        return transactions.stream().anyMatch(transaction -> transaction.invocation() == null)
                && (transactions.stream().anyMatch(transaction -> transaction.configuration() != null)
                        || TransactionScan.checkConfiguration(block.getData().getDataList(), FabricRules.NEWEST)
                                .isPresent());
    }
}
