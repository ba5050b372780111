package dev.grapevine.state;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.PkiId;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One channel's chain on disk. Called on the loop; works on a worker of its own and answers on the loop.
 */
public interface Ledger {
    /**
     * Says how a block has reached this peer.
     *
     * @param peer null if the sender is not a peer
     * @param sender the address of a peer or an orderer, or the PKI-ID of a peer whose address is unknown; empty for the embedding program
     * @param nanoTime when the block had been verified
     */
    record Arrival(BlockSource source, @Nullable PkiId peer, String sender, long nanoTime) {}

    /** Number of blocks that are durably stored. */
    long height();

    /** Number of the first block that can be read: 0, unless the chain was begun with a snapshot. */
    default long first() {
        return 0;
    }

    /** Returns whether a block comes from an archive, which may be slow. */
    default boolean isArchived(long number) {
        return false;
    }

    /** The number of blocks that have been validated. It is below the height during a rebuild or a takeover. */
    default long validatedHeight() {
        return height();
    }

    /** Describes what the thread that commits blocks is doing; empty if that is not known. It is too slow to call for every block. */
    default Optional<String> activity() {
        return Optional.empty();
    }

    /** Hash of the last durably stored block's header; empty for an empty chain. */
    ByteString lastHash();

    /** The newest blocks on which Fabric's releases disagree. The set is a live view. */
    default NavigableSet<Long> disputedBlocks() {
        return Collections.emptyNavigableSet();
    }

    /** Whether healthy peers of the channel have equal commit hashes. If not, only validation codes can show a fault. */
    default boolean hasComparableCommitHashes() {
        return true;
    }

    /**
     * Appends the next block; several may be under way, strictly in order, so that one sync serves them all.
     *
     * @param done told when the block is durable, in the order of the calls; or with what prevented it: then everything queued
     *     after it fails too, and may be given again, from {@link #height} on
     */
    void append(VerifiedBlock block, Consumer<@Nullable Throwable> done);

    /** Appends the next block in the same way. A ledger that logs its blocks adds where this one came from. */
    default void append(VerifiedBlock block, Arrival arrival, Consumer<@Nullable Throwable> done) {
        append(block, done);
    }

    /**
     * Reads blocks as they are served to others, from {@code first} on, at most up to and including {@code last}, what is
     * stored and fits {@code maxBytes} (always at least one if it is stored).
     */
    void read(long first, long last, long maxBytes, BiConsumer<@Nullable List<ByteString>, @Nullable Throwable> done);
}
