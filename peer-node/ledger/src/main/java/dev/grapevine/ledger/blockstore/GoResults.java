package dev.grapevine.ledger.blockstore;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.Table;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.rocksdb.RocksIterator;

/**
 * The validation results that a replaced Go peer had stored. A row belongs to a header hash, which covers the whole chain before it. So
 * the rows outlive a rollback, and apply again only if the same blocks return.
 */
public record GoResults(BlockStore store) {
    /** One past the highest block that has a result; 0 if there is none. */
    public long height() {
        return store.use(open -> {
            try (RocksIterator rows = open.db().newIterator(open.of(Table.GO_RESULTS))) {
                rows.seekToLast();
                long height = rows.isValid() ? Keys.number(rows.key()) + 1 : 0;
                rows.status();
                return height;
            }
        });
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
    public Optional<ValidationResult> before(BlockHeader header) {
        return get(header.getNumber() - 1, header.getPreviousHash());
    }

    private Optional<ValidationResult> get(long number, ByteString headerHash) {
        return store.get(Table.GO_RESULTS, key(number, headerHash)).map(ValidationResult::parse);
    }

    void put(BlockHeader header, ValidationResult result) {
        byte[] key = key(header.getNumber(), BlockHash.ofHeader(header));
        store.write((open, batch) -> batch.put(open.of(Table.GO_RESULTS), key, result.toBytes()));
    }

    private static byte[] key(long number, ByteString headerHash) {
        return ByteString.copyFrom(Keys.number(number)).concat(headerHash).toByteArray();
    }
}
