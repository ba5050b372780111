package dev.grapevine.laboratory.bench.processes;

import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.laboratory.bench.rig.Usage;
import picocli.CommandLine.Option;

/** The options that set the size of the network and the length of each phase. */
final class Plan {
    private static final int MAX_PEERS = 100;
    private static final int MAX_TRANSACTIONS = 500;

    /** This is the heap that a usual transaction needs, with room for the garbage collector. */
    private static final int TRANSACTION_BYTES = 6000;

    @Option(
            names = "--peers",
            paramLabel = "N",
            defaultValue = "4",
            description = "Number of peers (${DEFAULT-VALUE}; 2 to " + MAX_PEERS + ").")
    int peers;

    @Option(
            names = "--transactions",
            paramLabel = "N",
            defaultValue = "" + Workload.USUAL_TRANSACTIONS,
            description = "Transactions in each block (${DEFAULT-VALUE}; at most " + MAX_TRANSACTIONS + "). Fewer"
                    + " transactions get larger random values, so that a block keeps its 100 KB. More make it larger.")
    int transactions;

    @Option(
            names = "--rate",
            paramLabel = "R",
            defaultValue = "4",
            description = "Blocks per second, except in the warm-up (${DEFAULT-VALUE}).")
    double rate;

    @Option(
            names = "--cold",
            paramLabel = "N",
            defaultValue = "100",
            description = "Blocks that are measured first (${DEFAULT-VALUE}).")
    int cold;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            defaultValue = "400",
            description = "Blocks that follow unmeasured, as fast as the peers commit them (${DEFAULT-VALUE}).")
    int warmUp;

    @Option(
            names = "--warm",
            paramLabel = "N",
            defaultValue = "100",
            description = "Blocks that are measured after the warm-up (${DEFAULT-VALUE}).")
    int warm;

    @Option(
            names = "--kills",
            paramLabel = "N",
            defaultValue = "3",
            description = "Trials in which the leader is killed and its address vanishes (${DEFAULT-VALUE}).")
    int kills;

    @Option(
            names = "--freezes",
            paramLabel = "N",
            defaultValue = "1",
            description = "Trials in which the leader is frozen (${DEFAULT-VALUE}).")
    int freezes;

    @Option(
            names = "--starts",
            paramLabel = "N",
            defaultValue = "3",
            description =
                    "Measured restarts of one peer (${DEFAULT-VALUE}). With 0, disk space is not measured either.")
    int starts;

    void check() {
        Usage.requireRange("--peers", peers, 2, MAX_PEERS);
        Usage.requireRange("--transactions", transactions, 1, MAX_TRANSACTIONS);
        Usage.require(Double.isFinite(rate) && rate > 0, "--rate must be more than 0");
        Usage.require(cold >= 1 && warm >= 1, "--cold and --warm must be at least 1");
        Usage.require(
                warmUp >= 0 && kills >= 0 && freezes >= 0 && starts >= 0,
                "--warm-up, --kills, --freezes and --starts must not be negative");
    }

    /** Refuses a plan whose transactions, which are signed beforehand, cannot fit into the heap. */
    void requireFit(long heapBytes) {
        double signed = blocks() + (kills > 0 || freezes > 0 ? LeaderTrials.EXPECTED_SECONDS * rate : 0);
        double bytes = signed * Math.max(transactions, Workload.USUAL_TRANSACTIONS) * TRANSACTION_BYTES;
        if (bytes > heapBytes) {
            throw new WrongUsage("the signed transactions need " + ((long) bytes >> 20) + " MiB, but the heap has "
                    + (heapBytes >> 20) + " MiB; lower --cold, --warm-up, --warm, --rate or --transactions");
        }
    }

    /** Returns the number of blocks before the trials. */
    long blocks() {
        return (long) cold + warmUp + warm;
    }
}
