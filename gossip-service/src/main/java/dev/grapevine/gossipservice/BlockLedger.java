package dev.grapevine.gossipservice;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.api.PublicApi;
import java.util.List;

/**
 * Stores the blocks of one channel for a {@link GossipService}, from block 0 on. {@link BlockLedgerContract} tests an
 * implementation.
 *
 * <p>The service makes one call at a time, though not always from the same thread. A call may block, and the service then
 * fetches no more blocks than fit its buffer. It retries after an exception, so a ledger that has lost its database
 * connection should open a new one in the next call. Nothing else may append while the channel is joined.
 */
@PublicApi
public interface BlockLedger {
    /** Returns the number of durably stored blocks, which is also the number of the next block. */
    long height() throws Exception;

    /**
     * Stores the {@linkplain UnvalidatedBlock#bytes bytes} of consecutive blocks, and returns when they are durable. After
     * an exception or a crash, the ledger may hold the first blocks of the list, but no partial block and no gap.
     *
     * @param blocks at least one block; the number of the first is {@link #height}
     */
    void append(List<UnvalidatedBlock> blocks) throws Exception;

    /** Returns the stored bytes of a block whose number is below {@link #height}. */
    ByteString read(long number) throws Exception;
}
