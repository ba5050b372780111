package dev.grapevine.bank.faults;

import dev.grapevine.bank.network.Peer;
import java.util.random.RandomGenerator;

/** Something that happens to a peer while the workload runs. Several faults are injected at once, and they may hit the same peer. */
public interface Fault {
    /**
     * Injects the fault and removes its cause again, on every path. The peer has to do the rest of the recovery by itself.
     *
     * @throws Exception if the fault could not be injected, because of another fault for example; it is then tried again
     */
    void inject(Peer peer, RandomGenerator random) throws Exception;

    /** Whether the fault restarts a peer or a chaincode, which also clears what other faults have left behind in it. */
    default boolean restarts() {
        return false;
    }

    /** Whether this machine has what the fault needs. */
    default boolean isAvailable() {
        return true;
    }

    /** Whether this is a long run. Faults that start another peer, or restart one several times, are too expensive for the short run. */
    static boolean isLongRun() {
        return Long.getLong("bank.seconds", 0) > 0;
    }

    default String name() {
        return getClass().getSimpleName();
    }
}
