package dev.grapevine.simulation.bench;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.state.Ledger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The blocks of a scenario, held once for all peers: what is measured is gossip, not storage. Safe from any thread. Beyond
 * {@value #MAX_BYTES} bytes those that all peers have can no longer be read.
 */
final class SharedChain {
    private static final long MAX_BYTES = 300_000_000;

    private final ByteString genesisHash;
    private final List<ByteString> blocks = new ArrayList<>();
    private final List<PeerLedger> ledgers = new ArrayList<>();
    private int oldest;
    private long bytes;

    /** @param genesisHash of the header of the first block */
    SharedChain(ByteString genesis, ByteString genesisHash) {
        this.genesisHash = genesisHash;
        add(genesis);
    }

    /** The ledger of one more peer, on its loop. It holds the genesis block; a commit takes no time. */
    synchronized Ledger newLedger(Scheduler loop) {
        PeerLedger ledger = new PeerLedger(loop);
        ledgers.add(ledger);
        return ledger;
    }

    synchronized void add(ByteString block) {
        blocks.add(block);
        bytes += block.size();
        while (bytes > MAX_BYTES && oldest < lowest()) {
            bytes -= blocks.set(oldest, ByteString.EMPTY).size();
            oldest++;
        }
    }

    private long lowest() {
        return ledgers.stream().mapToLong(PeerLedger::height).min().orElse(0);
    }

    /** Blocks from {@code first} to before {@code end}, of which at least one and at most {@code maxBytes}. */
    private synchronized List<ByteString> read(long first, long end, long maxBytes) {
        List<ByteString> found = new ArrayList<>();
        long size = 0;
        for (long number = Math.max(first, oldest); number < Math.min(end, blocks.size()); number++) {
            ByteString block = blocks.get((int) number);
            size += block.size();
            if (!found.isEmpty() && size > maxBytes) {
                break;
            }
            found.add(block);
        }
        return found;
    }

    private final class PeerLedger implements Ledger {
        private final Scheduler loop;
        private volatile long height = 1;
        private ByteString lastHash = genesisHash;

        PeerLedger(Scheduler loop) {
            this.loop = loop;
        }

        @Override
        public long height() {
            return height;
        }

        @Override
        public ByteString lastHash() {
            return lastHash;
        }

        @Override
        public void append(VerifiedBlock block, Consumer<@Nullable Throwable> done) {
            loop.execute(() -> {
                lastHash = block.headerHash();
                height = block.number() + 1;
                done.accept(null);
            });
        }

        @Override
        public void read(
                long first,
                long last,
                long maxBytes,
                BiConsumer<@Nullable List<ByteString>, @Nullable Throwable> done) {
            List<ByteString> found = SharedChain.this.read(first, Math.min(last + 1, height), maxBytes);
            loop.execute(() -> done.accept(found, null));
        }
    }
}
