package dev.grapevine.ledger.commit;

/** Handles the blocks of a chain, on the thread that writes it. */
@FunctionalInterface
interface BlockWriter {
    /**
     * Writes the next block, not durably yet.
     *
     * @param validated run between the block's validation and its write; not at all if the block is only stored
     */
    void write(Append next, Runnable validated);

    /** Whether there is work left to do on blocks that have been written. */
    default boolean isBehind() {
        return false;
    }

    /**
     * Does the next piece of that work.
     *
     * @return how many bytes of blocks it was about
     */
    default int catchUp() {
        return 0;
    }

    /** Runs the reopening of the database after a disk error, and resumes with what is on the disk. */
    default void recover(Runnable reopening) {
        reopening.run();
    }

    /** Tells listeners of the work done so far, all of which is durable now. */
    default void publish() {}
}
