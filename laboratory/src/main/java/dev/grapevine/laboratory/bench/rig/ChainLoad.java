package dev.grapevine.laboratory.bench.rig;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.state.Height;
import java.util.Optional;
import java.util.SplittableRandom;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;

/**
 * The reads and writes of a generated chain. They follow from a transaction's number alone, so a chain of any length needs no memory.
 *
 * @param blocks the number of blocks after the genesis block and the chaincode's definition
 * @param transactions the number of transactions in each block
 * @param writes the public keys that each transaction writes, with random values of {@code valueBytes}
 * @param clients the number of identities that submit the transactions, in turns
 */
public record ChainLoad(Pattern pattern, long blocks, int transactions, int writes, int valueBytes, int clients) {
    public static final ChainLoad NONE = new ChainLoad(0, 0, 0, 0);

    /** The number of the first block with a load. */
    public static final long FIRST_BLOCK = 2;

    private static final int TRANSACTIONS_PER_PURGE = 100;

    /** A pattern decides which keys a transaction reads and writes. */
    public enum Pattern {
        /** It reads a key that does not exist, and writes new keys. */
        INSERTS,
        /** It reads and overwrites a key that was last written when the ledger was half as long. Its other keys are new. */
        UPDATES,
        /** It also writes a new private key. One transaction in a hundred purges a private key from the middle of the ledger. */
        PURGES
    }

    public ChainLoad(long blocks, int transactions, int writes, int valueBytes) {
        this(Pattern.INSERTS, blocks, transactions, writes, valueBytes, 1);
    }

    public long height() {
        return FIRST_BLOCK + blocks;
    }

    /** Returns the public reads and writes of a transaction, and the hashes of its private write set. The first transaction has the number 0. */
    public ChaincodeChanges changes(long number, Optional<KVRWSet> privateWrites) {
        ChaincodeChanges changes = ChaincodeChanges.of(LoadChaincode.NAME);
        if (isUpdate(number)) {
            long writer = number / 2;
            changes.read(key(number, 1), new Height(FIRST_BLOCK + writer / transactions, writer % transactions));
        } else {
            changes.read(key(number, writes + 1), null);
        }
        for (int slot = 0; slot < writes; slot++) {
            changes.write(key(number, slot), value(number, slot));
        }
        privateWrites.ifPresent(set -> changes.writePrivate(LoadChaincode.COLLECTION, set)
                .hashes(LoadChaincode.COLLECTION)
                .getHashedWritesBuilderList()
                .forEach(write -> write.setIsPurge(write.getIsDelete())));
        return changes;
    }

    public Optional<KVRWSet> privateWrites(long number) {
        if (pattern != Pattern.PURGES) {
            return Optional.empty();
        }
        KVRWSet.Builder set = KVRWSet.newBuilder()
                .addWrites(KVWrite.newBuilder().setKey(key(number, writes)).setValue(value(number, writes)));
        if (followsFirstBlock(number) && number % TRANSACTIONS_PER_PURGE == 0) {
            set.addWrites(KVWrite.newBuilder().setKey(key(number / 2, writes)).setIsDelete(true));
        }
        return Optional.of(set.build());
    }

    /** From the second block on, the transaction with half the number lies in an earlier block. */
    private boolean followsFirstBlock(long number) {
        return number >= transactions;
    }

    private boolean isUpdate(long number) {
        return pattern == Pattern.UPDATES && followsFirstBlock(number);
    }

    /** The first two keys of transaction n are next written by the transactions 2n and 2n + 1, each as its second key. */
    private String key(long number, int slot) {
        return slot == 1 && isUpdate(number)
                ? key(number / 2, (int) (number % 2))
                : "asset-" + Long.toHexString(random(number, slot).nextLong());
    }

    private ByteString value(long number, int slot) {
        byte[] value = new byte[valueBytes];
        random(number, slot).split().nextBytes(value);
        return UnsafeByteOperations.unsafeWrap(value);
    }

    /** A transaction has a slot for each public key, one for the private key, and one for the key that does not exist. */
    private SplittableRandom random(long number, int slot) {
        return new SplittableRandom(number * (writes + 2L) + slot);
    }
}
