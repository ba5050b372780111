package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.api.PublicApi;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * A committed block of a channel.
 *
 * @param number the block's number; the genesis block has 0
 * @param hash the hash of the header, which the next block contains
 * @param commitHash a hash of all validation codes and writes up to this block, by which peers can be compared. It is
 *     empty in block 0, and in a channel that this peer cannot validate
 * @param transactions all transactions in their order, including invalid ones
 */
@PublicApi
public record CommittedBlock(
        long number, ByteString hash, ByteString commitHash, List<CommittedTransaction> transactions)
        implements Committed {

    /** Reads a block as this peer stores it. */
    static CommittedBlock of(Block block) {
        long number = block.getHeader().getNumber();
        ClaimedVerdict verdict = ClaimedVerdict.of(block);
        List<CommittedTransaction> transactions = new ArrayList<>();
        for (ByteString entry : block.getData().getDataList()) {
            int index = transactions.size();
            transactions.add(TransactionReader.read(
                    entry, new Height(number, index), code(verdict.codes().byteAt(index))));
        }
        return new CommittedBlock(
                number, BlockHash.ofHeader(block.getHeader()), verdict.commitHash(), List.copyOf(transactions));
    }

    static TxValidationCode code(byte stored) {
        return TxValidationCode.forNumber(Byte.toUnsignedInt(stored));
    }

    /** The transactions from a position on. */
    List<CommittedTransaction> from(int first) {
        return transactions.subList(Math.min(first, transactions.size()), transactions.size());
    }

    /**
     * Returns the events of the valid transactions, from the index {@code first} on.
     *
     * @throws NoStateException if this peer does not validate the channel
     */
    public List<ChaincodeEvent> events(int first) {
        return from(first).stream()
                .filter(transaction -> hasTakenEffect(transaction.code(), transaction.place()))
                .flatMap(transaction -> transaction.event().stream())
                .toList();
    }

    static boolean hasTakenEffect(TxValidationCode code, Height place) {
        if (code == TxValidationCode.NOT_VALIDATED) {
            throw new NoStateException("the validity of transaction " + place
                    + " is unknown: this peer does not validate the channel, and its log says why");
        }
        return code == TxValidationCode.VALID;
    }

    @Override
    public Height next() {
        return Height.ofBlock(number + 1);
    }
}
