package dev.grapevine.ledger.store;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.definition.CollectionHistory;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.reason.Reason;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.update.Updates;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * A validated block with all its effects, complete for being stored.
 *
 * @param block as it came
 * @param codes the validation code of each transaction, a byte each
 * @param commitHash empty for the genesis block, and after a snapshot without a commit hash
 * @param transactionIds of all its transactions in their order, valid or not; some may be empty or repeat
 * @param updates what becomes of keys
 * @param expired hashed keys that the block removes because their time is over; they are not among the updates
 * @param expiries hashed keys that it writes and that will be removed
 * @param history public keys that its valid transactions have written, deletions included
 * @param collections definitions of collections that came into force with it
 * @param privateSets the private data that its transactions wrote, but for repeated ones, in their order
 * @param kinds the number of its transactions of each kind
 * @param reasons why its transactions are invalid, by their indexes. Of codes that were taken over, only conflicts have one
 * @param trusted whether the codes were taken from a replaced Go peer
 * @param dispute present if Fabric's releases disagree on the block
 */
public record ValidatedBlock(
        Block block,
        ByteString codes,
        ByteString commitHash,
        List<ByteString> transactionIds,
        Updates updates,
        List<Expiry> expired,
        List<Expiry> expiries,
        List<HistoryEntry> history,
        List<CollectionHistory.Change> collections,
        List<HashedSet> privateSets,
        Map<Kind, Integer> kinds,
        SortedMap<Integer, Reason> reasons,
        boolean trusted,
        Optional<Dispute> dispute) {
    public ValidatedBlock with(Dispute found) {
        return new ValidatedBlock(
                block,
                codes,
                commitHash,
                transactionIds,
                updates,
                expired,
                expiries,
                history,
                collections,
                privateSets,
                kinds,
                reasons,
                trusted,
                Optional.of(found));
    }

    public long number() {
        return block.getHeader().getNumber();
    }

    /** Whether a transaction's id is known to be in no earlier block. A configuration is valid even with a repeated id. */
    public boolean hasNewId(int transaction) {
        return codes.byteAt(transaction) == TxValidationCode.VALID_VALUE
                && updates.get(Space.CHANNEL, Space.CONFIGURATION_KEY) == null;
    }

    /**
     * The properties by which transactions are counted.
     *
     * @param chaincode the name of the invoked chaincode; empty for a configuration or a malformed transaction
     */
    public record Kind(TxValidationCode code, ByteString chaincode, ByteString version) {}

    /**
     * A write of a public key.
     *
     * @param transaction its position in the block
     * @param time at which the transaction's creator claims to have made it
     */
    public record HistoryEntry(Space space, KeyAccess.Write write, int transaction, Instant time) {}
}
