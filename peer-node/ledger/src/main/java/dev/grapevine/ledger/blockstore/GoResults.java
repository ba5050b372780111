package dev.grapevine.ledger.blockstore;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.ledger.update.CommitHash;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.rocksdb.RocksIterator;

/**
 * The validation results that a replaced Go peer had stored. A row belongs to a header hash, which covers the whole chain before it. So
 * the rows outlive a rollback, and apply again only if the same blocks return.
 */
public record GoResults(BlockStore store) {
    /** One past the highest block that has a result; 0 if there is none. */
    public long height() {
        return store.use(open -> TableRows.numberAt(open, Table.GO_RESULTS, RocksIterator::seekToLast))
                        .orElse(-1L)
                + 1;
    }

    /** Whether the lowest result after the genesis block has a commit hash. */
    public boolean beginWithCommitHash() {
        return store.use(open -> {
            try (RocksIterator rows = open.db().newIterator(open.of(Table.GO_RESULTS))) {
                rows.seek(Keys.number(1));
                rows.status();
                return rows.isValid()
                        && !ValidationResult.parse(rows.value()).commitHash().isEmpty();
            }
        });
    }

    /** The result of the block with this header. */
    public Optional<ValidationResult> of(BlockHeader header) {
        return get(header.getNumber(), BlockHash.ofHeader(header));
    }

    /** The result of the block before the one with this header. */
    private Optional<ValidationResult> before(BlockHeader header) {
        return get(header.getNumber() - 1, header.getPreviousHash());
    }

    /**
     * Computes the commit hash that the Go peer must have for a block if it made the same writes. The hash continues the Go peer's previous
     * one, so that a difference is found in its own block only.
     *
     * @param ownPrevious stands in if the Go peer's result for the previous block is not here
     * @return empty if healthy peers need not agree on this hash
     */
    public Optional<ByteString> comparableHash(
            ValidatedBlock own, ValidationResult go, ByteString ownPrevious, StateDatabase database) {
        if (go.commitHash().isEmpty()) {
            return Optional.empty();
        }
        if (go.commitHash().equals(own.commitHash())) {
            return Optional.of(own.commitHash());
        }
        // With CouchDB, the hash of a change of metadata alone depends on the Go peer's cache.
        if (database == StateDatabase.COUCHDB && own.updates().changesOnlyMetadata()) {
            return Optional.empty();
        }
        ByteString previous = before(own.block().getHeader())
                .map(ValidationResult::commitHash)
                .orElse(ownPrevious);
        // Even the hash of the first block may have come from another peer.
        return previous.isEmpty() && own.number() > 1
                ? Optional.empty()
                : Optional.of(CommitHash.of(own.codes(), own.updates(), previous));
    }

    /** Reads the codes and the commit hash in the metadata of a Go peer's block. The result is empty if the codes are incomplete. */
    public static Optional<ValidationResult> in(Block block) {
        ClaimedVerdict claimed = ClaimedVerdict.of(block);
        boolean complete = claimed.codes().size() == block.getData().getDataCount();
        for (byte number : claimed.codes()) {
            TxValidationCode code = TxValidationCode.forNumber(Byte.toUnsignedInt(number));
            complete &= code != null && code != TxValidationCode.NOT_VALIDATED;
        }
        return complete && claimed.commitHash().size() <= Sha256.LENGTH
                ? Optional.of(new ValidationResult(claimed.codes(), claimed.commitHash()))
                : Optional.empty();
    }

    /** The result of the block with this number and header hash. */
    public Optional<ValidationResult> get(long number, ByteString headerHash) {
        return store.get(Table.GO_RESULTS, key(number, headerHash)).map(ValidationResult::parse);
    }

    public void put(BlockHeader header, ValidationResult result) {
        byte[] key = key(header.getNumber(), BlockHash.ofHeader(header));
        store.write((open, batch) -> batch.put(open.of(Table.GO_RESULTS), key, result.toBytes()));
    }

    private static byte[] key(long number, ByteString headerHash) {
        return ByteString.copyFrom(Keys.number(number)).concat(headerHash).toByteArray();
    }
}
