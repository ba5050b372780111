package dev.grapevine.ledger.pvtstore.rows;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.rocks.Keys;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.HashedRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWriteHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWriteHash;

/**
 * The row of a missing set.
 *
 * @param transaction the transaction's id; empty behind a snapshot
 * @param since when the lack was noted, in seconds since the epoch
 * @param expiry number of the block that removes the set, unsigned; 0 for never
 */
public record MissingNote(ByteString transaction, long since, long expiry, ExpectedSet expected) {

    public MissingNote expecting(ExpectedSet other) {
        return new MissingNote(transaction, since, expiry, other);
    }

    /** Two numbers, then the id, the whole hash and a kvrwset.HashedRWSet, each behind its length. */
    public byte[] toBytes() {
        HashedRWSet.Builder hashes = HashedRWSet.newBuilder();
        expected.writes()
                .forEach((key, value) ->
                        hashes.addHashedWritesBuilder().setKeyHash(key).setValueHash(value));
        expected.metadata().forEach(key -> hashes.addMetadataWritesBuilder().setKeyHash(key));
        List<ByteString> parts =
                List.of(transaction, expected.hash(), hashes.build().toByteString());
        ByteBuffer row = ByteBuffer.allocate(2 * Long.BYTES
                + parts.stream().mapToInt(part -> Integer.BYTES + part.size()).sum());
        row.putLong(since).putLong(expiry);
        parts.forEach(part -> row.putInt(part.size()).put(part.asReadOnlyByteBuffer()));
        return row.array();
    }

    /** Reads {@link #since} alone. */
    public static long since(byte[] row) {
        return Keys.number(row);
    }

    public static MissingNote parse(byte[] bytes) {
        ByteBuffer row = ByteBuffer.wrap(bytes);
        long since = row.getLong();
        long expiry = row.getLong();
        ByteString transaction = ByteString.copyFrom(row, row.getInt());
        ByteString hash = ByteString.copyFrom(row, row.getInt());
        try {
            HashedRWSet hashes = HashedRWSet.parseFrom(ByteString.copyFrom(row, row.getInt()));
            return new MissingNote(
                    transaction,
                    since,
                    expiry,
                    new ExpectedSet(
                            hash,
                            hashes.getHashedWritesList().stream()
                                    .collect(Collectors.toMap(KVWriteHash::getKeyHash, KVWriteHash::getValueHash)),
                            hashes.getMetadataWritesList().stream()
                                    .map(KVMetadataWriteHash::getKeyHash)
                                    .collect(Collectors.toSet())));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the record of a missing private write set does not parse", e);
        }
    }
}
