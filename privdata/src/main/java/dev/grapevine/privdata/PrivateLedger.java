package dev.grapevine.privdata;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.jspecify.annotations.Nullable;

/** The private data on one channel's disk. Called on the loop; works on threads of its own and answers on the loop. */
public interface PrivateLedger {
    /**
     * A set that is stored, with the definition of its collection.
     *
     * @param fresh whether the set is new here and waits for its transaction
     * @param members the policy of the peers that may have the set; nobody satisfies it where the collection is not defined yet
     * @param blocksToLive blocks after which the set goes, unsigned; 0 for never
     * @param copies how many peers an endorser pushes the set to, at most
     */
    record Kept(boolean fresh, Policy members, long blocksToLive, int copies) {}

    /** The result of offering bytes for a set. */
    enum Receipt {
        /** The set is here now, or is not needed. */
        TAKEN,
        /** The bytes do not match the hashes of the transaction. */
        MISMATCH,
        /** The set can be taken only later. */
        TOO_EARLY
    }

    /**
     * The missing sets of one collection.
     *
     * @param since when the lack of the oldest was noted
     */
    record Shortage(String chaincode, String collection, long sets, Instant since) {}

    /** Hears, on the loop, of changes to the missing sets. */
    interface Listener {
        /** A block is committed without these sets. */
        void missing(List<WantedSet> sets);

        /** A set is no longer missing. */
        void arrived(SetName set);

        /** Older sets have been found missing, or the members of collections have changed. */
        void listChanged();
    }

    /** Adds a listener for as long as the ledger is open. */
    void listen(Listener listener);

    /** Number of blocks whose private data has been claimed or noted as missing. */
    long height();

    /** The collections that lack sets. */
    List<Shortage> shortages();

    /**
     * Stores a set that was pushed, until its transaction is committed or it has waited too long.
     *
     * @param done told once the set is durable or refused, or with the failure
     */
    void keep(
            PrivatePayload set,
            PkiId sender,
            Instant arrival,
            BiConsumer<@Nullable Verdict<Kept>, @Nullable Throwable> done);

    /**
     * Looks for sets.
     *
     * @param mayHave whether the peer that asks satisfies a collection's policy; called on any thread
     * @param maxBytes most that is given at once; a single larger set goes alone
     * @param done told the elements of the answer
     */
    void find(
            List<PvtDataDigest> wanted,
            Predicate<Policy> mayHave,
            long maxBytes,
            BiConsumer<@Nullable List<PvtDataElement>, @Nullable Throwable> done);

    /**
     * Reads the field {@code private_data} for each of consecutive blocks that a peer fetches.
     *
     * @param mayHave whether the peer satisfies a collection's policy; called on any thread
     */
    void attachments(
            long first,
            int count,
            Predicate<Policy> mayHave,
            long maxBytes,
            BiConsumer<@Nullable List<List<ByteString>>, @Nullable Throwable> done);

    /**
     * Takes the sets that came with a verified block.
     *
     * @param attached the field {@code private_data} of the block's payload
     * @param sender the PKI-ID of the peer that has sent the field
     * @param done told which sets of the block are ours and not at hand; none if the block is committed by now
     */
    void prepare(
            Block block,
            List<ByteString> attached,
            ByteString sender,
            BiConsumer<@Nullable List<WantedSet>, @Nullable Throwable> done);

    /** Takes a peer's answer: for each set the first payload that matches. */
    void offer(
            Map<SetName, List<ByteString>> sets,
            PkiId sender,
            BiConsumer<@Nullable Map<SetName, Receipt>, @Nullable Throwable> done);

    /**
     * Lists missing sets, the newest first.
     *
     * @param after the last set of the page before; null to begin
     */
    void missing(@Nullable SetName after, int limit, BiConsumer<@Nullable List<WantedSet>, @Nullable Throwable> done);
}
