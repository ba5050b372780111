package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.Hex;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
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

    /**
     * Whether a block has a validation code for each transaction. Blocks from an orderer, or that await their validation, have not. If the
     * transactions are left out, any number of codes is accepted.
     */
    public static boolean isValidated(Block block) {
        ByteString codes = of(block).codes();
        return !codes.isEmpty()
                && (!block.hasData() || codes.size() == block.getData().getDataCount())
                && IntStream.range(0, codes.size())
                        .noneMatch(index ->
                                Byte.toUnsignedInt(codes.byteAt(index)) == TxValidationCode.NOT_VALIDATED_VALUE);
    }

    /** Whether the codes are equal, apart from those that Go peers choose at random. The transaction is invalid with either of those. */
    public boolean hasEquivalentCodes(ClaimedVerdict other) {
        return codes.size() == other.codes.size()
                && realDifferences(other).findAny().isEmpty();
    }

    /** Describes the first code that is not {@linkplain #hasEquivalentCodes equivalent}, with the names of the two peers. */
    public String firstDifferentCode(ClaimedVerdict other, String here, String there) {
        return realDifferences(other)
                .mapToObj(index -> describe(index, other, here, there))
                .findFirst()
                .orElse("the numbers of validation codes differ");
    }

    /** Describes every code that differs, with the names of the two peers. */
    public List<String> differentCodes(ClaimedVerdict other, String here, String there) {
        return differentIndexes(other)
                .mapToObj(index -> describe(index, other, here, there))
                .toList();
    }

    private IntStream differentIndexes(ClaimedVerdict other) {
        return IntStream.range(0, Math.min(codes.size(), other.codes.size()))
                .filter(index -> code(index) != other.code(index));
    }

    private IntStream realDifferences(ClaimedVerdict other) {
        return differentIndexes(other).filter(index -> !isByChance(code(index), other.code(index)));
    }

    private String describe(int index, ClaimedVerdict other, String here, String there) {
        return "transaction " + index + " is " + name(code(index)) + " at " + here + " and " + name(other.code(index))
                + " at " + there + (isByChance(code(index), other.code(index)) ? BY_CHANCE : "");
    }

    private int code(int index) {
        return Byte.toUnsignedInt(codes.byteAt(index));
    }

    /** Returns the name of a validation code, or its number if Fabric defines none. */
    public static String name(int code) {
        TxValidationCode known = TxValidationCode.forNumber(code);
        return known == null ? "code " + code : known.name();
    }

    /** Whether Go peers can give one transaction either of two different codes. */
    public static boolean isByChance(int one, int other) {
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

    /** The differences between this claim and another. Either may lack a commit hash, as ledgers from before Fabric v1.4.2 do. */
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
        if (!commitHash.isEmpty() && !other.commitHash().isEmpty() && !commitHash.equals(other.commitHash())) {
            differences.add("the commit hash is " + Hex.of(other.commitHash()) + ", not " + Hex.of(commitHash));
        }
        return differences;
    }
}
