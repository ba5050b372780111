package dev.grapevine.services.deliver;

import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.archive.BlockPendingException;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.proto.Rejection;
import java.time.Instant;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;

/** A chain that Deliver streams read from. It is safe from any thread, but only one stream may read blocks; reading may wait for the disk. */
public interface DeliverChain {
    /** Returns an object that is equal for all streams of the same blocks. */
    default Object identity() {
        return this;
    }

    /** Number of blocks, those before {@link #first} included; at least one. */
    long height();

    /** How many blocks are as they will stay. The last blocks may still get their validation codes. */
    default long settledHeight() {
        return height();
    }

    /**
     * Whether a block may be sent now. Otherwise it has yet to be committed or validated.
     *
     * @param number unsigned
     * @throws ReadRefusedException if waiting will not help
     */
    default boolean serves(long number) {
        return Long.compareUnsigned(number, settledHeight()) < 0;
    }

    /** Number of the first block that is here: 0, unless the channel was joined with a snapshot or pruned. It may grow at any time. */
    default long first() {
        return 0;
    }

    /** Returns the number of the first block that does not come from an archive. */
    default long firstLocal() {
        return first();
    }

    /** Whether the chain will never grow or be read again, as after its channel was left. */
    default boolean isClosed() {
        return false;
    }

    /**
     * Returns a block from {@link #first} on and below the height.
     *
     * @throws BlockPendingException if it has yet to come from the archive
     */
    Block block(long number);

    /** Releases the blocks that were read ahead, at the end of a stream. */
    default void release() {}

    /**
     * Calls {@code listener}, from any thread and never blocking, whenever a height or the configuration has changed.
     *
     * @return what ends the subscription
     */
    Runnable onChange(Runnable listener);

    /** Sequence of the configuration in force; a stream's authorisation is looked at again when it grows. */
    long configSequence();

    /** Why this client may not read; empty if the client may. */
    Optional<Rejection> authorise(SignedData seek);

    /** Repeats {@link #authorise} for a client that was let in, and may not be refused because of other callers. */
    default Optional<Rejection> authoriseAgain(SignedData seek) {
        return authorise(seek);
    }

    /** When the client's certificate expires; empty if that cannot be told, and then the client is refused. */
    Optional<Instant> expiry(SignedData seek);

    /**
     * The private data of the chain; empty if none is kept.
     *
     * @throws ReadRefusedException if clients may not have it at present
     */
    default Optional<ChannelPrivateData> privateData() {
        return Optional.empty();
    }

    /** Whether a client that may read satisfies the member policy of a collection. */
    default boolean satisfies(SignedData client, Policy members) {
        return false;
    }
}
