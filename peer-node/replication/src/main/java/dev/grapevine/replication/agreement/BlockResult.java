package dev.grapevine.replication.agreement;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.blockstore.StoredBlock;
import java.io.IOException;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;

/** One peer's validation result for a block, without the block's data. */
record BlockResult(long number, ByteString headerHash, ClaimedVerdict verdict) {
    /** The most serious way in which two results differ. */
    enum Difference {
        NONE,
        /** Both peers have a commit hash, and only that differs. */
        COMMIT_HASH,
        CODES,
        /** The peers have different blocks with this number. */
        BLOCK
    }

    /** Returns the result in a served block, or nothing if the block has another number or is not validated. Not for the event loop. */
    static Optional<BlockResult> parse(long number, ByteString served) throws IOException {
        Block block = StoredBlock.parse(served);
        if (block.getHeader().getNumber() != number || !ClaimedVerdict.isValidated(block)) {
            return Optional.empty();
        }
        ClaimedVerdict verdict = ClaimedVerdict.of(block);
        // The copies let the block be collected.
        return Optional.of(new BlockResult(
                number,
                BlockHash.ofHeader(block.getHeader()),
                new ClaimedVerdict(
                        ByteString.copyFrom(verdict.codes().asReadOnlyByteBuffer()),
                        ByteString.copyFrom(verdict.commitHash().asReadOnlyByteBuffer()))));
    }

    Difference difference(BlockResult other) {
        if (!headerHash.equals(other.headerHash)) {
            return Difference.BLOCK;
        }
        if (!verdict.hasEquivalentCodes(other.verdict)) {
            return Difference.CODES;
        }
        return bothHaveCommitHashes(other) && !verdict.commitHash().equals(other.verdict.commitHash())
                ? Difference.COMMIT_HASH
                : Difference.NONE;
    }

    /** Whether the block itself shows a difference, whatever the commit hashes are. */
    boolean contradicts(BlockResult other) {
        Difference difference = difference(other);
        return difference == Difference.BLOCK || difference == Difference.CODES;
    }

    /** Whether the two results prove that all blocks up to this one were validated alike. */
    boolean provesChain(BlockResult other) {
        return difference(other) == Difference.NONE && bothHaveCommitHashes(other);
    }

    boolean bothHaveCommitHashes(BlockResult other) {
        return !verdict.commitHash().isEmpty() && !other.verdict.commitHash().isEmpty();
    }
}
