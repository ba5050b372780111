package dev.grapevine.bank.operations;

import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import java.util.random.RandomGenerator;

/**
 * One kind of call. The workload runs operations on random peers while faults are injected, and after each round of faults every operation has
 * to succeed on every peer. One instance serves all threads.
 */
public interface Operation {
    /**
     * Makes the call, and adds what it has observed to the peer's journal.
     *
     * @throws Exception if the call has failed, which is allowed while faults last
     */
    void run(Peer peer, RandomGenerator random) throws Exception;

    /** Whether the network is configured for the operation. */
    default boolean isAvailable(Network network) {
        return true;
    }

    default String name() {
        return getClass().getSimpleName();
    }
}
