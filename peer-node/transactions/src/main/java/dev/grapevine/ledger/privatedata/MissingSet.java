package dev.grapevine.ledger.privatedata;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;

/**
 * A set that this peer should have and lacks.
 *
 * @param transaction the transaction's id; empty for a set from before the snapshot that the ledger begins with
 * @param since when this peer noted the lack
 * @param expiry number of the block that removes the set, unsigned; 0 for never
 * @param members the collection's member policies: today's, and the one at the set's block if that differs
 * @param endorsers SHA-256 of each endorser's serialised identity; known only while the block is new
 */
public record MissingSet(
        SetId id,
        ByteString transaction,
        Instant since,
        long expiry,
        List<SignaturePolicyEnvelope> members,
        Set<ByteString> endorsers) {

    /** Names the set in a request. With the transaction's id a Grapevine peer says "no" at once, and any peer can answer before its commit. */
    public PvtDataDigest digest() {
        return PvtDataDigest.newBuilder()
                .setTxIdBytes(transaction)
                .setNamespaceBytes(id.collection().namespace())
                .setCollectionBytes(id.collection().collection())
                .setBlockSeq(id.block())
                .setSeqInBlock(id.place().transaction())
                .build();
    }

    /** Whether a peer with so many blocks has removed the set. */
    public boolean isGoneAt(long height) {
        return expiry != 0 && Long.compareUnsigned(height, expiry) > 0;
    }
}
