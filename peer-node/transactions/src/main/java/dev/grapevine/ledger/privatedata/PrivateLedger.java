package dev.grapevine.ledger.privatedata;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.proto.Verdict;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.jspecify.annotations.Nullable;

/**
 * The private data of one channel, as the gossip layer uses it. Methods with a parameter {@code done} never block, and call it once on a thread
 * of the ledger, with the result or the failure. {@link #find}, {@link #attachments} and {@link #missing} read from disk, so the node's loop
 * calls them through {@link #read}.
 */
public interface PrivateLedger {

    /** Adds a listener; the result removes it. */
    Runnable listen(PrivateDataListener listener);

    /** Number of blocks whose private data has been claimed or noted as missing. Does not block. */
    long height();

    /** The collections that lack sets. Does not block. */
    List<MissingCount> missingCounts();

    /**
     * Stores a pushed set in the transient store, until its transaction is committed or the chain has passed its retention.
     *
     * @param sender the PKI-ID of the peer whose quota the set is charged to
     * @param done told when the set is durable or refused
     */
    void keep(PrivateWriteSet set, ByteString sender, BiConsumer<@Nullable Verdict<Kept>, @Nullable Throwable> done);

    /** As {@link #keep}, for a set that this peer has endorsed. Members may ask for it until its commit, so it is kept whoever they are. */
    void keepEndorsed(PrivateWriteSet set, BiConsumer<@Nullable Verdict<Kept>, @Nullable Throwable> done);

    /**
     * Takes the sets that came with a verified block, and finds out which others to ask for.
     *
     * @param attached the field {@code private_data} of the block's payload
     * @param sender the PKI-ID of the peer that has sent those
     * @param done told the sets of the block that are ours and not at hand; none if the block is committed by now
     */
    void prepare(
            Block block,
            List<ByteString> attached,
            ByteString sender,
            BiConsumer<@Nullable List<MissingSet>, @Nullable Throwable> done);

    /** Takes a peer's answer: for each set the first payload that matches. */
    void offer(
            Map<SetId, List<ByteString>> sets,
            ByteString sender,
            BiConsumer<@Nullable Map<SetId, Receipt>, @Nullable Throwable> done);

    /** Runs a query on a thread that may wait for the disk. */
    <T> void read(Supplier<T> query, BiConsumer<@Nullable T, @Nullable Throwable> done);

    /**
     * Answers a peer that asks for private data. Sets that the peer may not have are left out. For a named transaction of which nothing is here
     * it gets an element without a payload.
     *
     * @param mayHave whether the peer satisfies the member policy of a collection
     * @param maxBytes most that is given; a single larger set goes alone, and sets that do not fit are left out
     */
    List<PvtDataElement> find(List<PvtDataDigest> wanted, Predicate<Policy> mayHave, long maxBytes);

    /** For each of consecutive blocks, the field {@code private_data} for a peer that fetches them; sets beyond so many bytes are left out. */
    List<List<ByteString>> attachments(long first, int count, Predicate<Policy> mayHave, long maxBytes);

    /**
     * Missing sets, the newest first.
     *
     * @param after the last set of the page before; null to begin
     */
    List<MissingSet> missing(@Nullable SetId after, int limit);
}
