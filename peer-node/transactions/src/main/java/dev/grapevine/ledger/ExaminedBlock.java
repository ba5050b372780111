package dev.grapevine.ledger;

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
}
