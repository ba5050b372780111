package dev.grapevine.chaincode.conversation;

/** How long a chaincode may take for a transaction. */
@FunctionalInterface
public interface Deadlines {
    /**
     * Begins to count.
     *
     * @param over run once if the time is up
     * @return ends the counting
     */
    Runnable begin(Runnable over);
}
