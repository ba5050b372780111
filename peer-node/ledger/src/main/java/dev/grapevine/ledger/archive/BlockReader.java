package dev.grapevine.ledger.archive;

import com.google.protobuf.ByteString;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.StoredTransaction;
import dev.grapevine.ledger.blockstore.TransactionPosition;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.chain.ReadRefusedException;
import java.lang.ref.SoftReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads blocks for one client, from the ledger or from the archive, and never waits for the archive. One thread at a time may read, and any
 * thread may close the reader. A reader that does not read ahead need not be closed.
 *
 * <p>The methods throw what those of {@link Chain} throw, and those of {@link #admit}. For an archived block they also throw {@link BlockPendingException} and {@link
 * ArchiveUnavailableException}.
 */
public final class BlockReader implements AutoCloseable {
    private final ServedBlocks blocks;
    private final BlockStore store;
    private final BlockMemory memory;
    private final int readAhead;
    private final Charge charge = Account.ARCHIVED_BLOCKS.quota().open();
    private final Deque<ByteString> fetched = new ArrayDeque<>();
    private @Nullable BlockArchive archive;
    private @Nullable CompletableFuture<Supplier<List<ByteString>>> fetch;

    /** The number of the first block that is fetched, or is being fetched. */
    private long next;

    private boolean hasAwaitedValidation;

    BlockReader(ServedBlocks blocks, BlockStore store, BlockMemory memory, int readAhead) {
        this.blocks = blocks;
        this.store = store;
        this.memory = memory;
        this.readAhead = readAhead;
    }

    /** Returns if clients may have a block's results. A reader waits once for a block that is being validated, and is then refused. */
    public void admit(long number) {
        blocks.admit(number).ifPresent(validation -> {
            if (hasAwaitedValidation) {
                throw new NoStateException("block " + number + " of channel " + blocks.channel()
                        + " is not validated yet; try again later, or ask another peer");
            }
            hasAwaitedValidation = true;
            throw new BlockPendingException(validation);
        });
    }

    /**
     * Returns a serialised block; empty if it is not committed yet.
     *
     * @throws ReadRefusedException if it is before {@link ServedBlocks#first}
     */
    public Optional<ByteString> blockOrRefuse(long number) {
        Optional<ByteString> block = block(number);
        if (block.isEmpty() && Long.compareUnsigned(number, blocks.first()) < 0) {
            throw new ReadRefusedException("block " + number + " of " + blocks.channel()
                    + " is not available: this ledger starts at a later block");
        }
        return block;
    }

    /** Returns a serialised block; empty if it is not committed yet, or is before {@link ServedBlocks#first}. */
    public Optional<ByteString> block(long number) {
        // A block that is committed after the check has not passed it.
        if (Long.compareUnsigned(number, blocks.local().height()) >= 0) {
            return Optional.empty();
        }
        admit(number);
        return blocks.local().block(number).or(() -> archived(number));
    }

    public Optional<ByteString> blockByHash(ByteString headerHash) {
        return store.numberOf(headerHash).flatMap(this::block);
    }

    /** Returns the block with the first transaction of this ID. */
    public Optional<ByteString> blockByTransaction(String id) {
        return blocks.local().position(id).flatMap(position -> block(position.block()));
    }

    /** Returns the first transaction of this ID. */
    public Optional<StoredTransaction> transaction(String id) {
        Chain chain = blocks.local();
        Optional<TransactionPosition> found = chain.position(id);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        admit(found.get().block());
        return chain.transaction(id)
                .or(() -> found.flatMap(position -> archived(position.block())
                        .map(block -> new StoredTransaction(
                                store.parse(position.block(), block).getData().getData(position.index()),
                                position.block(),
                                position.index(),
                                chain.code(position)))));
    }

    /** Returns a pruned block; empty if the archive does not have it. Each block is handed out once, so that an idle client holds none uncharged. */
    public Optional<ByteString> archived(long number) {
        if (!blocks.isArchived(number)) {
            return Optional.empty();
        }
        if (number != next) {
            start(number);
        }
        while (fetched.isEmpty()) {
            CompletableFuture<Supplier<List<ByteString>>> running = fetch;
            if (running == null) {
                start(number);
            } else if (running.isDone()) {
                fetch = null;
                take(running);
            } else {
                throw new BlockPendingException(running);
            }
        }
        next++;
        ByteString block = fetched.remove();
        if (fetched.isEmpty()) {
            release();
        }
        return Optional.of(block);
    }

    private void start(long number) {
        release();
        // Many clients want only one block, so the first read takes no more.
        boolean readsAhead = readAhead > 0 && archive != null && number == next && charge.tryAdd(readAhead);
        if (archive == null) {
            archive = readAhead > 0 ? blocks.archive().orElseThrow() : blocks.shared();
        }
        next = number;
        int charged = readsAhead ? readAhead : 0;
        fetch = blocks.fetch(archive, number, Long.MAX_VALUE, charged, memory).thenApply(found -> hold(found, charged));
    }

    /**
     * Many streams may wait for their turn to send while their blocks arrive. The collector may therefore take a block that no account covers, and
     * the block is then fetched again.
     */
    private static Supplier<List<ByteString>> hold(List<ByteString> found, int charged) {
        int size = found.get(0).size();
        if (size <= charged || size >= LargeArrays.LARGE) {
            return () -> found;
        }
        SoftReference<List<ByteString>> uncharged = new SoftReference<>(found);
        return () -> Objects.requireNonNullElse(uncharged.get(), List.of());
    }

    private void take(CompletableFuture<Supplier<List<ByteString>>> ended) {
        try {
            fetched.addAll(ended.getNow(List::of).get());
        } catch (CompletionException e) {
            release();
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private void release() {
        fetched.clear();
        charge.release(charge.bytes());
    }

    @Override
    public void close() {
        charge.close();
    }
}
