package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.MissingNote;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.pvtstore.rows.PurgeHeights;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.Hex;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The private keys that the valid transactions of a block purge: no set up to there names them any more. */
final class Purges {
    private static final Logger LOG = LoggerFactory.getLogger(Purges.class);

    /** The keys that are logged without quotation marks. */
    private static final Pattern PLAIN = Pattern.compile("[^ =\\\\]+");

    private final PrivateTables tables;
    private final long block;
    /** Each key with the place of the last transaction that purges it. */
    private final Map<Purged, Height> keys = new HashMap<>();

    private long removedWrites;
    private boolean isMarked;

    private record Purged(Space collection, ByteString hash) {}

    Purges(PrivateTables tables, long block, List<HashedSet> sets) {
        this.tables = tables;
        this.block = block;
        for (HashedSet set : sets) {
            for (KeyAccess.Write write : set.hashes().writes()) {
                if (set.valid() && write.isPurge()) {
                    keys.put(new Purged(set.hashes().space(), write.key()), new Height(block, set.transaction()));
                }
            }
        }
    }

    /** Whether a set of this block must not name a key. */
    boolean isPurged(SetId set, ByteString keyHash) {
        Height place = keys.get(new Purged(set.collection(), keyHash));
        return place != null && place.compareTo(set.place()) >= 0;
    }

    /** Marks the keys of an old block as purged, where no mark says so yet: versions that kept no private data made none. */
    void mark(PrivateBatch changes) throws RocksDBException {
        for (var purge : keys.entrySet()) {
            Purged key = purge.getKey();
            if (changes.purgedSince(key.collection(), Set.of(key.hash()), purge.getValue())
                    .isEmpty()) {
                changes.markPurged(key.collection(), key.hash(), purge.getValue());
            }
        }
    }

    /**
     * Trims earlier write sets ahead of the block, until the rest fits into the block's own batch. No committed purge so has work left, and no
     * reader has to filter. After a crash, the marks tell a rebuild or a repair why write sets lack keys, as they do after a rollback.
     */
    void trimAhead() {
        SlicedWrite slices = new SlicedWrite(tables);
        Set<SetId> queued = new HashSet<>();
        for (Purged key : keys.keySet()) {
            byte[] row = StateKeys.entry(key.collection(), key.hash());
            tables.chain.run(open -> TableRows.each(open, Table.PRIVATE_KEYS, row, (mention, mark) -> {
                if (!PrivateRows.isMention(mention, row) || Arrays.equals(mark, PrivateRows.purged())) {
                    return;
                }
                SetId id = new SetId(PrivateRows.placeOfMention(mention), key.collection());
                if (id.block() < block && queued.add(id)) {
                    slices.add(PrivateBatch.size(open, id), changes -> {
                        queued.remove(id);
                        if (!isMarked) {
                            isMarked = true;
                            mark(changes);
                        }
                        trim(changes, id);
                    });
                }
            }));
        }
    }

    /** Takes the keys out of the state and the sets of earlier blocks, and marks them as purged. */
    void add(PrivateBatch changes) throws RocksDBException {
        PurgeHeights.count(changes.open, changes.batch, block);
        if (keys.isEmpty()) {
            return;
        }
        tables.record(changes, PurgeHeights.afterPurge(changes.open.db(), block));
        Set<SetId> sets = new TreeSet<>();
        for (var purge : keys.entrySet()) {
            Purged key = purge.getKey();
            tables.lastPurge = purge.getValue().block();
            changes.removeValue(key.collection(), key.hash());
            byte[] row = StateKeys.entry(key.collection(), key.hash());
            TableRows.each(changes.open, Table.PRIVATE_KEYS, row, (mention, mark) -> {
                if (PrivateRows.isMention(mention, row)
                        && PrivateRows.placeOfMention(mention).compareTo(purge.getValue()) <= 0) {
                    changes.batch.delete(changes.open.of(Table.PRIVATE_KEYS), mention);
                    sets.add(new SetId(PrivateRows.placeOfMention(mention), key.collection()));
                }
            });
            changes.markPurged(key.collection(), key.hash(), purge.getValue());
            Erasure.orderForKey(changes, key.collection(), key.hash());
        }
        for (SetId set : sets) {
            trim(changes, set);
        }
        LOG.info(
                "Purged private data from private data storage channel={} numKeysPurged={} numPrivateDataStoreRecordsPurged={}",
                tables.channel,
                keys.size(),
                removedWrites);
    }

    private void trim(PrivateBatch changes, SetId id) throws RocksDBException {
        ByteString stored = changes.storedBytes(id).orElse(null);
        PrivateSet.Parts parts = stored == null
                ? null
                : PrivateSet.split(stored, key -> !isPurged(id, key)).orElse(null);
        Optional<MissingNote> note = changes.note(id);
        if (stored != null && parts != null) {
            PrivateSet purged = PrivateSet.read(parts.dropped()).orElse(PrivateSet.EMPTY);
            purged.writes().forEach(write -> log(id, write.key(), write.keyHash()));
            // The mark of an earlier purge leads to a write set that lacks the key already.
            if (parts.kept().size() < stored.size()) {
                changes.shorten(id, parts.kept());
            }
            if (id.block() < block) {
                changes.removeMentions(id, purged.keyHashes());
            }
            Erasure.include(changes, id);
        } else if (note.isPresent()) {
            ExpectedSet rest = note.get().expected().without(key -> isPurged(id, key));
            if (rest.keys().isEmpty() && note.get().transaction().isEmpty() && !MissingScan.isDone(tables.chain)) {
                // The scan may still find other keys of this write set, so it must not count as known.
                changes.remove(id);
            } else {
                changes.noteMissing(id, note.get().expecting(rest));
            }
            if (rest.keys().isEmpty()) {
                tables.tell(listener -> listener.arrived(id, List.of()));
            }
        }
    }

    /** Logs the audit record of one removed write. Both lines of this class have Fabric's words and fields. */
    private void log(SetId set, ByteString key, ByteString keyHash) {
        removedWrites++;
        LOG.info(
                "Purging private data from private data storage channel={} chaincode={} collection={} {} blockNum={} tranNum={}",
                tables.channel,
                set.collection().namespace().toStringUtf8(),
                set.collection().collection().toStringUtf8(),
                tables.settings.logsPurgedKeys() ? "key=" + quoted(key) : "keyHash=" + Hex.of(keyHash),
                Long.toUnsignedString(set.block()),
                set.place().transaction());
    }

    private static String quoted(ByteString key) {
        String escaped = TextFormat.escapeBytes(key);
        return PLAIN.matcher(escaped).matches() ? escaped : '"' + escaped + '"';
    }
}
