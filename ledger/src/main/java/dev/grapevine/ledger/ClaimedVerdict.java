package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.Hex;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * Another peer's verdict on a block, from that part of its metadata that nobody signs. Good for being compared, and for nothing else.
 *
 * @param codes a byte for each transaction; empty if the block came from an ordering node
 * @param commitHash empty if there is none
 */
public record ClaimedVerdict(ByteString codes, ByteString commitHash) {
    /** Field 1 of a common.Metadata, which the hash is wrapped in, and its length. */
    private static final ByteString HASH_HEADER = ByteString.copyFrom(new byte[] {10, 32});

    /** Go peers look at the chaincodes of a transaction in random order, and its first fault decides. */
    private static final String BY_CHANCE =
            " (ambiguous: if its chaincodes are invalid for both reasons, Go peers report either" + " code at random)";

    public static ClaimedVerdict of(Block block) {
        ByteString hash = slot(block, BlockMetadataIndex.COMMIT_HASH_VALUE);
        return new ClaimedVerdict(
                slot(block, BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE),
                hash.startsWith(HASH_HEADER) ? hash.substring(HASH_HEADER.size()) : ByteString.EMPTY);
    }

    private static boolean isByChance(int one, int other) {
        return Set.of(one, other)
                .equals(Set.of(
                        TxValidationCode.ENDORSEMENT_POLICY_FAILURE_VALUE, TxValidationCode.INVALID_CHAINCODE_VALUE));
    }

    private static ByteString slot(Block block, int index) {
        return index < block.getMetadata().getMetadataCount()
                ? block.getMetadata().getMetadata(index)
                : ByteString.EMPTY;
    }

    /** This claim for a channel on which peers may disagree about commit hashes. */
    public ClaimedVerdict withoutCommitHash() {
        return new ClaimedVerdict(codes, ByteString.EMPTY);
    }

    /** The differences between the claim and our own verdict, a sentence each. A missing claim, NOT_VALIDATED included, is no difference. */
    public List<String> differences(ValidatedBlock own) {
        return differences(new ClaimedVerdict(own.codes(), own.commitHash()));
    }

    /** The differences between this claim and another. */
    public List<String> differences(ClaimedVerdict other) {
        List<String> differences = new ArrayList<>();
        for (int index = 0; index < Math.min(codes.size(), other.codes().size()); index++) {
            int claimed = Byte.toUnsignedInt(codes.byteAt(index));
            int found = Byte.toUnsignedInt(other.codes().byteAt(index));
            if (claimed != found && claimed != TxValidationCode.NOT_VALIDATED_VALUE) {
                differences.add("transaction " + index + " has code " + found + ", not " + claimed
                        + (isByChance(found, claimed) ? BY_CHANCE : ""));
            }
        }
        if (!commitHash.isEmpty() && !commitHash.equals(other.commitHash())) {
            differences.add("the commit hash is " + Hex.of(other.commitHash()) + ", not " + Hex.of(commitHash));
        }
        return differences;
    }
}
