package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.proto.metrics.PrivateDataMetrics.PRIVDATA_TRANSIENT_BYTES;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.Shares;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.Footprint;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Verdict;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The private data that endorsers have pushed and that no committed transaction has claimed (Fabric's transient store). One collection of a transaction can
 * have several sets, since each endorser sends its own; the block tells which is right.
 *
 * <p>One thread adds, another removes, any may read.
 */
final class TransientStore {
    /** The sender of the sets that are imported from a Go peer. They have no quota, and take no room from other senders. */
    static final ByteString IMPORTED = ByteString.copyFromUtf8("the Go peer");

    /** The sender of this peer's own endorsements. Only the disk limits them, and they take no room from other senders. */
    static final ByteString SELF = ByteString.copyFromUtf8("this peer");

    /** The least that a set is charged, since each takes room in indexes too. */
    private static final int MIN_CHARGE = 1024;

    /** With so many free bytes, the disk has room for any commit, flush and compaction. */
    private static final long AMPLE = 2L << 30;

    /** Endorsements leave this multiple of their bytes free on a short disk. Each channel takes its part of what the others have left. */
    private static final int RESERVE_FACTOR = 8;

    /** So many notes are read or removed at once. */
    private static final int PAGE = 1000;

    private final BlockStore chain;
    private final Meters.Gauge bytes;
    private final Map<ByteString, Long> bySender = new ConcurrentHashMap<>();
    private final AtomicLong all = new AtomicLong();
    private final long maxBytes;
    private final LongSupplier freeBytes;
    private volatile @Nullable Refusal lastRefusal;

    private record Refusal(Instant time, String text) {}

    /**
     * The note beside a pushed set.
     *
     * @param height the endorser's; earlier versions stored that of our chain when the set arrived
     */
    record Note(long height, long second, int charge, ByteString sender) {
        static final int FIXED_BYTES = 2 * Long.BYTES + Integer.BYTES;

        byte[] toBytes() {
            return ByteBuffer.allocate(FIXED_BYTES + sender.size())
                    .putLong(height)
                    .putLong(second)
                    .putInt(charge)
                    .put(sender.asReadOnlyByteBuffer())
                    .array();
        }

        static Note parse(byte[] bytes) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            return new Note(buffer.getLong(), buffer.getLong(), buffer.getInt(), ByteString.copyFrom(buffer));
        }
    }

    TransientStore(ChannelId channel, BlockStore chain, long maxBytes, Meters meters) {
        this(channel, chain, maxBytes, () -> Footprint.freeBytes(chain.directory()), meters);
    }

    /** @param maxBytes for the pushes of other peers */
    TransientStore(ChannelId channel, BlockStore chain, long maxBytes, LongSupplier freeBytes, Meters meters) {
        this.maxBytes = maxBytes;
        this.freeBytes = freeBytes;
        this.chain = chain;
        this.bytes = PRIVDATA_TRANSIENT_BYTES.in(meters, channel.name());
    }

    /** Counts the stored bytes, after the chain's store was opened. */
    void count() {
        bySender.clear();
        all.set(0);
        bytes.set(0);
        chain.run(open ->
                TableRows.each(open, Table.TRANSIENT, PrivateRows.notes(), (key, note) -> charge(Note.parse(note), 1)));
    }

    private void charge(Note note, int sign) {
        long change = (long) sign * note.charge();
        bySender.merge(note.sender(), change, (old, more) -> old + more == 0 ? null : old + more);
        bytes.set((double) all.addAndGet(change));
    }

    /**
     * Adds a set, if it is not there already. Not durable before the log is synced.
     *
     * @param height of our own chain
     * @return whether the set is new; refused if there is no room for it
     */
    Verdict<Boolean> add(PrivateWriteSet pushed, ByteString sender, Instant arrival, long height) {
        byte[] key = PrivateRows.note(pushed.transaction(), pushed.collection(), Sha256.of(pushed.writes()));
        Note note = new Note(
                pushed.height(),
                arrival.getEpochSecond(),
                Math.max(pushed.writes().size(), MIN_CHARGE),
                sender);
        if (chain.get(Table.TRANSIENT, key).isPresent()) {
            return Verdict.accepted(false);
        }
        if (!hasRoom(note)) {
            return Verdict.rejected(
                    "transient-store-full",
                    "the transient store is full, because " + shortage(sender)
                            + "; the peer's administrator can make room with 'grapevine ledger uncommitted'");
        }
        chain.write((open, batch) -> {
            batch.put(open.of(Table.TRANSIENT), key, note.toBytes());
            long embargo = Long.compareUnsigned(pushed.height(), height) > 0 ? pushed.height() : height;
            batch.put(open.of(Table.TRANSIENT), PrivateRows.embargo(key), Keys.number(embargo));
            batch.put(
                    open.of(Table.TRANSIENT),
                    PrivateRows.pushed(key),
                    pushed.writes().toByteArray());
        });
        charge(note, 1);
        return Verdict.accepted(true);
    }

    /** Records that an endorsement or a push has found no room. */
    void recordRefusal(ByteString sender, Instant now) {
        lastRefusal = new Refusal(
                now,
                "a write set from %s, because %s. That sender's uncommitted write sets take %d bytes; all take %d"
                        .formatted(name(sender), shortage(sender), bytesOf(sender), all.get()));
    }

    private static String shortage(ByteString sender) {
        return sender.equals(SELF) ? "the disk is running short" : "the sender has used up its quota";
    }

    private long bytesOf(ByteString sender) {
        return bySender.getOrDefault(sender, 0L);
    }

    Optional<String> refusalSince(Instant start) {
        return Optional.ofNullable(lastRefusal)
                .filter(refusal -> refusal.time().isAfter(start))
                .map(Refusal::text);
    }

    void forgetRefusal() {
        lastRefusal = null;
    }

    /** Names a sender for an administrator. Another peer's name is its PKI-ID. */
    static String name(ByteString sender) {
        if (sender.equals(SELF)) {
            return "self";
        }
        return sender.equals(IMPORTED) ? "imported" : Hex.of(sender);
    }

    /** Another peer may use half of what the other peers are not using, so there is always room for one more. */
    private boolean hasRoom(Note note) {
        long own = bytesOf(note.sender());
        if (note.sender().equals(SELF)) {
            return freeBytes.getAsLong() - note.charge() >= Math.min(AMPLE, RESERVE_FACTOR * (own + note.charge()));
        }
        long others = all.get() - bytesOf(IMPORTED) - bytesOf(SELF) - own;
        return note.sender().equals(IMPORTED) || own + note.charge() <= Shares.limit(maxBytes, others);
    }

    /**
     * The sets that were pushed for a collection of a transaction and may be given away. A set that was endorsed on a later state than ours may
     * not: a definition that we have yet to commit may have removed a member.
     *
     * @param hash of the one set that is wanted; empty for all
     * @param height of our state
     */
    List<ByteString> findToGive(ByteString transaction, Space collection, ByteString hash, long height) {
        return chain.use(open -> {
            List<ByteString> found = new ArrayList<>();
            TableRows.each(
                    open,
                    Table.TRANSIENT,
                    PrivateRows.pushed(PrivateRows.note(transaction, collection, hash)),
                    (key, set) -> {
                        byte[] embargo = TableRows.get(open, Table.TRANSIENT, PrivateRows.embargo(key));
                        if (embargo == null || Long.compareUnsigned(height, Keys.number(embargo)) >= 0) {
                            found.add(ByteString.copyFrom(set));
                        }
                    });
            return found;
        });
    }

    boolean has(ByteString transaction, Space collection, ByteString hash) {
        return chain.get(Table.TRANSIENT, PrivateRows.note(transaction, collection, hash))
                .isPresent();
    }

    /** The set with this hash. */
    Optional<ByteString> find(RocksTables open, ByteString transaction, Space collection, ByteString hash)
            throws RocksDBException {
        byte[] key = PrivateRows.pushed(PrivateRows.note(transaction, collection, hash));
        return Optional.ofNullable(open.db().get(open.of(Table.TRANSIENT), key)).map(ByteString::copyFrom);
    }

    /** Removes the sets that were pushed for a transaction. */
    void remove(RocksTables open, WriteBatch batch, ByteString transaction) throws RocksDBException {
        TableRows.each(
                open, Table.TRANSIENT, PrivateRows.notes(transaction), (key, note) -> delete(open, batch, key, note));
    }

    /** Removes some sets. Call this between two commits. */
    void removeIf(Predicate<Entry> which) {
        for (List<Entry> page : Iterables.partition(Iterables.filter(inPages(), which::test), PAGE)) {
            chain.write((open, batch) -> {
                for (Entry entry : page) {
                    remove(open, batch, entry);
                }
            });
        }
    }

    /**
     * A pushed set, without its bytes.
     *
     * @param endorsedAt the endorser's height
     * @param height under which the set is filed: the endorser's, or ours at its arrival if that was greater
     */
    record Entry(
            ByteString row,
            Space collection,
            long endorsedAt,
            long height,
            Instant arrival,
            int charge,
            ByteString sender) {}

    /** Reads the entries page by page, and holds nothing open in between. */
    Iterable<Entry> inPages() {
        Iterable<List<byte[]>> pages = () -> Stream.iterate(
                        keysFrom(PrivateRows.notes()),
                        keys -> !keys.isEmpty(),
                        keys -> keysFrom(PrivateRows.join(keys.getLast(), new byte[1])))
                .iterator();
        return Iterables.concat(Iterables.transform(pages, this::entriesOf));
    }

    private List<byte[]> keysFrom(byte[] first) {
        return chain.use(open -> TableRows.keys(open, Table.TRANSIENT, PrivateRows.notes(), first, PAGE));
    }

    private List<Entry> entriesOf(List<byte[]> keys) {
        List<Entry> entries = new ArrayList<>();
        chain.run(open -> {
            for (byte[] key : keys) {
                byte[] note = TableRows.get(open, Table.TRANSIENT, key);
                if (note != null) {
                    entries.add(entry(open, key, note));
                }
            }
        });
        return entries;
    }

    private static Entry entry(RocksTables open, byte[] key, byte[] value) throws RocksDBException {
        Note note = Note.parse(value);
        byte[] embargo = TableRows.get(open, Table.TRANSIENT, PrivateRows.embargo(key));
        return new Entry(
                ByteString.copyFrom(key),
                PrivateRows.collectionOfNote(key),
                note.height(),
                embargo == null ? note.height() : Keys.number(embargo),
                Instant.ofEpochSecond(note.second()),
                note.charge(),
                note.sender());
    }

    Optional<ByteString> set(Entry entry) {
        return chain.get(Table.TRANSIENT, PrivateRows.pushed(entry.row().toByteArray()))
                .map(UnsafeByteOperations::unsafeWrap);
    }

    void remove(RocksTables open, WriteBatch batch, Entry entry) throws RocksDBException {
        TableRows.each(open, Table.TRANSIENT, entry.row().toByteArray(), (key, note) -> delete(open, batch, key, note));
    }

    private void delete(RocksTables open, WriteBatch batch, byte[] key, byte[] note) throws RocksDBException {
        batch.delete(open.of(Table.TRANSIENT), key);
        batch.delete(open.of(Table.TRANSIENT), PrivateRows.pushed(key));
        batch.delete(open.of(Table.TRANSIENT), PrivateRows.embargo(key));
        charge(Note.parse(note), -1);
    }
}
