package dev.grapevine.bank.checks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** The reference for all checks: each block as it was first delivered, joined with what the clients meant its transactions to do. */
public final class Chain {
    /** A transaction in a block. */
    public record Entry(String transactionId, TxValidationCode code) {}

    /** A block as one peer has delivered it. The commit hash is in hexadecimal. */
    public record Block(PeerId peer, long number, String commitHash, List<Entry> entries) {}

    /** What a transaction does if it is valid. A client records this before it submits the transaction. */
    public record Intent(String transactionId, String chaincode, List<Posting> postings) {}

    /** A valid transaction of the workload. */
    record Applied(long block, Intent intent) {}

    private final List<Block> blocks = new ArrayList<>();
    private final List<Applied> applied = new ArrayList<>();

    public Chain(Journal journal) {
        Map<String, Intent> intents = new HashMap<>();
        journal.all(Intent.class).forEach(intent -> intents.put(intent.transactionId(), intent));
        Map<Long, Block> first = new HashMap<>();
        journal.all(Block.class).forEach(block -> first.putIfAbsent(block.number(), block));
        for (Block block = first.get(0L); block != null; block = first.get(block.number() + 1)) {
            blocks.add(block);
            for (Entry entry : block.entries()) {
                if (entry.code() == TxValidationCode.VALID && intents.containsKey(entry.transactionId())) {
                    applied.add(new Applied(block.number(), intents.get(entry.transactionId())));
                }
            }
        }
    }

    /** The number of consecutive blocks that are known, from the genesis block on. */
    public long height() {
        return blocks.size();
    }

    Block block(long number) {
        return blocks.get(Math.toIntExact(number));
    }

    /** The valid transactions of the workload, in commit order. */
    List<Applied> applied() {
        return applied;
    }
}
