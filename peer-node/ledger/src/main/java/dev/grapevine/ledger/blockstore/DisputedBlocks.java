package dev.grapevine.ledger.blockstore;

import com.google.common.primitives.Bytes;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The blocks on which Fabric's releases disagree. The newest are kept in memory, for the comparisons with other peers. Thread-safe. */
public final class DisputedBlocks {
    private static final Logger LOG = LoggerFactory.getLogger(DisputedBlocks.class);
    private static final byte[] PREFIX = "disputed/".getBytes(StandardCharsets.UTF_8);
    private static final int IN_MEMORY = 1000;

    private final ChannelId channel;
    private final AtomicLong found = new AtomicLong();
    private final NavigableSet<Long> newest = new ConcurrentSkipListSet<>();

    public DisputedBlocks(ChannelId channel, BlockStore store) {
        this.channel = channel;
        store.run(open -> TableRows.each(
                open,
                Table.NOTES,
                PREFIX,
                (key, empty) -> remember(ByteBuffer.wrap(key).getLong(PREFIX.length))));
    }

    /** Notes a block, in the batch that commits it. */
    public static void add(RocksTables open, WriteBatch batch, long block) throws RocksDBException {
        batch.put(open.of(Table.NOTES), Bytes.concat(PREFIX, Keys.number(block)), new byte[0]);
    }

    /** Takes a block whose batch has been written, and logs it if it is disputed. */
    public void remember(ValidatedBlock block) {
        block.dispute().ifPresent(dispute -> {
            // Any member can have every block disputed.
            if (Long.bitCount(found.incrementAndGet()) == 1) {
                LOG.warn(
                        "Fabric's releases disagree on a block: channel={} disputedBlocks={} difference={}",
                        channel,
                        found,
                        dispute);
            }
            remember(block.number());
        });
    }

    private void remember(long block) {
        newest.add(block);
        if (newest.size() > IN_MEMORY) {
            newest.pollFirst();
        }
    }

    /** A live view of the newest numbers. */
    public NavigableSet<Long> numbers() {
        return Collections.unmodifiableNavigableSet(newest);
    }
}
