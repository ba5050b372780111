package dev.grapevine.ledger.commit;

import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.proto.ChannelId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices when a chain has the height again that it had before a rollback. For the thread that writes the chain. */
record RollbackRecovery(ChannelId channel, BlockStore chain) {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackRecovery.class);

    /** As {@link #check}, for a ledger that has just been opened. */
    void begin(long settledHeight) {
        check(settledHeight);
        if (chain.preResetHeight() > 0) {
            LOG.warn(
                    "Endorsement is blocked until a channel has its height from before a rollback: channel={} height={}"
                            + " neededHeight={}",
                    channel,
                    chain.height(),
                    chain.preResetHeight());
        }
    }

    /** Ends the recovery if enough blocks are durable and have their validation codes, or will never get any. */
    void check(long settledHeight) {
        long needed = chain.preResetHeight();
        if (needed > 0 && Math.min(chain.height(), settledHeight) >= needed) {
            chain.formerHeight().reached();
            LOG.info("A channel has its height from before a rollback again: channel={} height={}", channel, needed);
        }
    }
}
