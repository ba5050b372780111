package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.ManualCompaction;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.rocksdb.RocksDBException;

/**
 * Takes removed private data out of the database's files. RocksDB only marks a deletion: the bytes stay in logs and tables until those are
 * written anew, which for old tables may be never. The order for an erasure is a row, so it survives restarts.
 */
final class Erasure implements AutoCloseable {
    /** Expiries come with nearly every block, so their erasures are gathered. */
    static final Duration AFTER_EXPIRY = Duration.ofHours(22);
    /** A push that names a purged key may belong to a transaction that writes the key anew, and gets this long to be ordered. */
    private static final Duration GRACE = Duration.ofMinutes(30);

    private static final byte[] ORDERED = "erasure-ordered".getBytes(StandardCharsets.UTF_8);
    private static final byte[] BEGUN = "erasure-begun".getBytes(StandardCharsets.UTF_8);

    private final PrivateTables tables;
    private final ManualCompaction compaction;

    Erasure(PrivateTables tables) {
        this.tables = tables;
        this.compaction = new ManualCompaction(tables.chain);
    }

    /** Orders an erasure for the first look after a moment, unless an earlier one is ordered. */
    static void order(PrivateBatch changes, Instant due) throws RocksDBException {
        if (!isOrdered(changes.open, due)) {
            put(changes, ORDERED, due);
        }
    }

    private static void put(PrivateBatch changes, byte[] key, Instant moment) throws RocksDBException {
        changes.batch.put(changes.open.of(Table.NOTES), key, Keys.number(moment.getEpochSecond()));
    }

    private static boolean isOrdered(RocksTables open, Instant by) throws RocksDBException {
        byte[] due = TableRows.get(open, Table.NOTES, ORDERED);
        return due != null && Keys.number(due) <= by.getEpochSecond();
    }

    /** Carries out an erasure that is due or was interrupted. Rewrites all private data of the channel, so it may take long. */
    void look() {
        Instant now = tables.now();
        if (!tables.chain.use(open -> isOrdered(open, now) || TableRows.get(open, Table.NOTES, BEGUN) != null)) {
            return;
        }
        tables.write(changes -> {
            changes.batch.delete(changes.open.of(Table.NOTES), ORDERED);
            put(changes, BEGUN, now);
        });
        removePushes(now);
        if (compaction.awaitReaders()) {
            compaction.rewrite(Table.TRANSIENT, Table.PRIVATE_SETS, Table.PRIVATE_KEYS, Table.PRIVATE_INDEXES);
            tables.write(changes -> changes.batch.delete(changes.open.of(Table.NOTES), BEGUN));
        }
    }

    /** Sets that no transaction has claimed may name purged keys too. */
    private void removePushes(Instant now) {
        PushAge age = new PushAge(tables, GRACE);
        for (TransientStore.Entry push : tables.pushed.entries()) {
            Set<ByteString> keys = tables.pushed
                    .set(push)
                    .flatMap(PrivateSet::read)
                    .map(PrivateSet::keyHashes)
                    .orElse(Set.of());
            tables.write(changes -> {
                if (changes.purgedSince(push.collection(), keys, Height.ofBlock(push.endorsedAt()))
                        .isEmpty()) {
                    return;
                }
                if (!age.isOver(push)) {
                    put(changes, ORDERED, now);
                } else {
                    tables.pushed.remove(changes.open, changes.batch, push);
                }
            });
        }
    }

    /** Interrupts an erasure, which the next start begins anew. From any thread. */
    void cancel() {
        compaction.cancel();
    }

    /** Call this when no erasure runs any more. */
    @Override
    public void close() {
        compaction.close();
    }
}
