package dev.grapevine.laboratory.bench.processes;

import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.ledger.compose.DefinedChaincode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Envelope;

/** The signed transactions of each block. Every mode orders the same transactions on a new chain. */
final class Workload {
    /** This many transactions with values of the usual size make a block of 100 KB. */
    static final int USUAL_TRANSACTIONS = 23;
    /** Block 1 defines the chaincode. */
    static final int FIRST_BLOCK = 2;

    private static final int WRITES = 2;
    /** Values of this size keep a block less compressible than recorded blocks, which Zstandard shrinks 4.4 times. */
    private static final int USUAL_VALUE_BYTES = 250;

    private final DefinedChaincode chaincode;
    private final int transactions;
    private final int valueBytes;
    private final List<List<Envelope>> blocks = new ArrayList<>();

    Workload(ValidChains chain, int transactions) {
        this.chaincode = chain.chaincode(ValidChains.FIRST, chain.user("User1"));
        this.transactions = transactions;
        int usualBytes =
                ValidChains.transaction(chaincode, WRITES, USUAL_VALUE_BYTES).getSerializedSize();
        int missingBytes = Math.max(0, USUAL_TRANSACTIONS - transactions) * usualBytes;
        this.valueBytes = USUAL_VALUE_BYTES + missingBytes / (transactions * WRITES);
    }

    Envelope definition() {
        return chaincode.definition();
    }

    /** Signs the transactions of all blocks below a height now, so that signing does not compete with the peers later. */
    void prepare(long height) {
        while (FIRST_BLOCK + blocks.size() < height) {
            blocks.add(IntStream.range(0, transactions)
                    .parallel()
                    .mapToObj(number -> ValidChains.transaction(chaincode, WRITES, valueBytes))
                    .toList());
        }
    }

    List<Envelope> block(int number) {
        prepare(number + 1L);
        return blocks.get(number - FIRST_BLOCK);
    }
}
