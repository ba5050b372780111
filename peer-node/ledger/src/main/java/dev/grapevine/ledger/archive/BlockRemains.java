package dev.grapevine.ledger.archive;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.TransactionScan;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;

/**
 * The ledger keeps this record of an archived block, beside its hash and its validation result. The hashes of a block cover neither its orderers'
 * signatures nor the boundaries between its transactions, so these must not come from the archive.
 *
 * @param boundaries the hash of the transactions' sizes
 * @param metadata the block's metadata without validation codes and commit hash
 */
public record BlockRemains(ByteString boundaries, BlockMetadata metadata) {
    private static final ByteString PREFIX = ByteString.copyFromUtf8("archived-block/");

    /** Describes a block as the ledger serves it. */
    public static BlockRemains of(Block block) {
        return new BlockRemains(
                boundariesOf(block),
                block.getMetadata().toBuilder()
                        .setMetadata(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE, ByteString.EMPTY)
                        .setMetadata(BlockMetadataIndex.COMMIT_HASH_VALUE, ByteString.EMPTY)
                        .build());
    }

    private static ByteString boundariesOf(Block block) {
        ByteBuffer sizes = ByteBuffer.allocate(Integer.BYTES * block.getData().getDataCount());
        block.getData().getDataList().forEach(transaction -> sizes.putInt(transaction.size()));
        return Sha256.of(ByteString.copyFrom(sizes.flip()));
    }

    /** Returns the key of a block's row among the ledger's notes. */
    public static byte[] key(long number) {
        return Bytes.concat(PREFIX.toByteArray(), Keys.number(number));
    }

    public static BlockRemains parse(byte[] row) throws InvalidProtocolBufferException {
        ByteString bytes = ByteString.copyFrom(row);
        return new BlockRemains(
                bytes.substring(0, Sha256.LENGTH), BlockMetadata.parseFrom(bytes.substring(Sha256.LENGTH)));
    }

    public byte[] toRow() {
        return boundaries.concat(metadata.toByteString()).toByteArray();
    }

    /**
     * Checks the data of an archived block against its header, and gives it the ledger's own signatures. The caller checks the header.
     *
     * @param own empty for a block that an earlier version has pruned. Its transactions must then be well-formed, which fixes their boundaries too
     * @throws IOException if the data has changed
     */
    public static Block restore(Block archived, Optional<BlockRemains> own) throws IOException {
        boolean hasItsBoundaries = own.map(remains -> remains.boundaries().equals(boundariesOf(archived)))
                .orElseGet(() -> TransactionScan.checkStored(archived.getData().getDataList())
                        .isEmpty());
        if (!hasItsBoundaries || !archived.getHeader().getDataHash().equals(BlockHash.ofData(archived))) {
            throw new IOException("the data of block " + archived.getHeader().getNumber() + " has changed");
        }
        return own.map(remains ->
                        archived.toBuilder().setMetadata(remains.metadata()).build())
                .orElse(archived);
    }

    /**
     * As {@link #restore(Block, Optional)}, and first checks the header against the ledger's index of hashes.
     *
     * @throws ForeignBlockException if the ledger has never had that block under this number
     */
    public static Block restore(BlockStore ledger, long number, Block archived, Optional<BlockRemains> own)
            throws IOException {
        if (!ledger.numberOf(BlockHash.ofHeader(archived.getHeader())).equals(Optional.of(number))) {
            throw new ForeignBlockException("block " + number + " is not a block of this chain");
        }
        return restore(archived, own);
    }

    /** Reads the remains of a pruned block. */
    public static Optional<BlockRemains> read(BlockStore ledger, long number) {
        return ledger.get(Table.NOTES, key(number)).map(row -> {
            try {
                return parse(row);
            } catch (InvalidProtocolBufferException e) {
                throw ledger.damaged("the note of archived block " + number + " does not parse", e);
            }
        });
    }
}
