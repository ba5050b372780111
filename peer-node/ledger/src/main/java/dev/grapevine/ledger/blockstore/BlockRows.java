package dev.grapevine.ledger.blockstore;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.large.HeapNeed;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.LargeRows;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.proto.compression.CompressedBytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * Reads and writes the rows of {@link Table#BLOCKS}. A row is a serialised block or its {@link CompressedBytes}.
 *
 * <p>A large block is not compressed. It has a note with its size and header, so that it is charged to
 * {@link LargeArrays} before it is read. All readers of a large block share one copy. Earlier versions wrote no notes, so a client's read
 * looks at the size of a row that has none before it copies the row to the heap.
 *
 * <p>The library lz4-java falls back to its Java code where its native code cannot be loaded. The peer compresses blocks itself, because
 * RocksDB's blob compression would not shrink the WAL and the memtables. A block of 4 MiB or more stays uncompressed, so it is on the heap only
 * once. With Fabric's preferred block size of 2 MB, such a block has a single transaction and few certificates.
 */
final class BlockRows {
    private static final byte[] NOTE = "large-block/".getBytes(StandardCharsets.UTF_8);

    private static final WeakReference<BlockRun> NO_RUN = new WeakReference<>(null);

    private final ChannelDatabase database;
    private final Lock reading = new ReentrantLock();
    private final Map<Long, WeakReference<byte[]>> shared = new ConcurrentHashMap<>();

    /** Every client that follows the chain reads a block just after its commit, and usually before the next garbage collection. */
    private volatile @Nullable Held newest;

    /** A client that looks up one transaction of a block usually looks up the others, too. */
    private volatile @Nullable Held lookedUp;

    /** Replays and state transfer read block after block. The collector may take the run, because no account covers it. */
    private volatile WeakReference<BlockRun> run = NO_RUN;

    /** The number after the block that was read last, if that was small; otherwise -1. */
    private volatile long afterSmall = -1;

    private record Held(long number, WeakReference<byte[]> block) {}

    /** The size of a row, and its bytes unless it is large. */
    private static final class Found {
        final int size;
        final byte @Nullable [] small;

        Found(RocksIterator row) {
            size = row.value(new byte[1]);
            small = size < LargeArrays.LARGE ? row.value() : null;
        }
    }

    /** Decides which account is charged for a large block, and whether it may be overdrawn. */
    enum Reader {
        CLIENT,
        LEDGER,
        OVERDUE_LEDGER
    }

    BlockRows(ChannelDatabase database) {
        this.database = database;
    }

    void put(RocksTables open, WriteBatch batch, Block stored) throws RocksDBException {
        long number = stored.getHeader().getNumber();
        int size = stored.getSerializedSize();
        if (size < LargeArrays.LARGE) {
            byte[] block = stored.toByteArray();
            batch.put(open.of(Table.BLOCKS), Keys.number(number), CompressedBytes.compressIfSmaller(block));
            newest = new Held(number, new WeakReference<>(block));
            return;
        }
        newest = null;
        // The header is part of the note's format, although only earlier versions read it.
        byte[] header = stored.getHeader().toByteArray();
        batch.put(
                open.of(Table.NOTES),
                noteKey(number),
                ByteBuffer.allocate(Integer.BYTES + header.length)
                        .putInt(size)
                        .put(header)
                        .array());
        LargeRows.put(batch, open.of(Table.BLOCKS), Keys.number(number), size, row -> write(stored, row));
    }

    private static void write(Block block, ByteBuffer row) {
        try {
            CodedOutputStream output = CodedOutputStream.newInstance(row);
            block.writeTo(output);
            output.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory cannot fail", e);
        }
    }

    /** Removes the notes from a number on, because other blocks may take those numbers. */
    static void removeNotes(RocksTables open, WriteBatch batch, long first) throws RocksDBException {
        batch.deleteRange(open.of(Table.NOTES), noteKey(first), noteKey(Long.MAX_VALUE));
    }

    private static byte[] noteKey(long number) {
        return ByteBuffer.allocate(NOTE.length + Long.BYTES)
                .put(NOTE)
                .putLong(number)
                .array();
    }

    /** The size of a large block; 0 for any other. */
    int largeSize(long number) {
        return database.get(Table.NOTES, noteKey(number))
                .map(note -> ByteBuffer.wrap(note).getInt())
                .orElse(0);
    }

    /**
     * Reads a serialised block for a client, who must not change it. The caller must know that the block is durable.
     *
     * @throws MemoryShortException if there is no memory for it now
     * @throws ReadRefusedException if the heap is too small for it
     */
    Optional<byte[]> read(long number) {
        Optional<byte[]> inMemory = inMemory(newest, number);
        if (inMemory.isPresent()) {
            return inMemory;
        }
        int noted = largeSize(number);
        if (noted > 0) {
            return read(number, noted, Reader.CLIENT);
        }
        return database.use(open -> TableRows.at(open, null, Table.BLOCKS, Keys.number(number), Found::new))
                .flatMap(row -> row.small == null
                        ? readLarge(number, row.size, Reader.CLIENT)
                        : Optional.of(expand(number, row.small)));
    }

    /** As {@link #read(long)}, but a client that reads small blocks in order has those below {@code durable} read ahead. */
    Optional<byte[]> readInOrder(long number, long durable) {
        Optional<byte[]> row = Optional.ofNullable(run.get()).flatMap(held -> held.row(number));
        if (row.isEmpty() && number == afterSmall && number + 1 < durable) {
            BlockRun next = database.use(open -> BlockRun.read(open, number, nextLarge(open, number, durable)));
            run = new WeakReference<>(next);
            row = next.row(number);
        }
        Optional<byte[]> block = row.map(found -> expand(number, found)).or(() -> read(number));
        afterSmall = block.filter(found -> found.length < BlockRun.SMALL).isPresent() ? number + 1 : -1;
        return block;
    }

    /** Returns the number of the first large block from {@code first} on, or {@code end} if that is less. */
    private static long nextLarge(RocksTables open, long first, long end) throws RocksDBException {
        return TableRows.first(open, Table.NOTES, NOTE, noteKey(first))
                .map(note ->
                        note.key().substring(NOTE.length).asReadOnlyByteBuffer().getLong())
                .filter(large -> large < end)
                .orElse(end);
    }

    /** As {@link #read(long)}, for a client that wants a single transaction. The caller must know that the block is not pruned. */
    Optional<byte[]> readForLookup(long number) {
        Optional<byte[]> block = inMemory(lookedUp, number).or(() -> read(number));
        block.ifPresent(bytes -> lookedUp = new Held(number, new WeakReference<>(bytes)));
        return block;
    }

    private static Optional<byte[]> inMemory(@Nullable Held held, long number) {
        return held != null && held.number() == number
                ? Optional.ofNullable(held.block().get())
                : Optional.empty();
    }

    private Optional<byte[]> read(long number, int size, Reader reader) {
        return size < LargeArrays.LARGE ? readUncharged(number) : readLarge(number, size, reader);
    }

    private Optional<byte[]> readUncharged(long number) {
        return database.get(Table.BLOCKS, Keys.number(number)).map(row -> expand(number, row));
    }

    private byte[] expand(long number, byte[] row) {
        try {
            return CompressedBytes.expand(row);
        } catch (InvalidProtocolBufferException e) {
            throw database.damaged("block " + number + " does not decompress", e);
        }
    }

    /** The size of a row as it is stored; 0 if there is no such row. */
    int storedSize(long number) {
        int size = largeSize(number);
        return size > 0
                ? size
                : Math.max(
                        0,
                        database.use(open -> open.db().get(open.of(Table.BLOCKS), Keys.number(number), new byte[1])));
    }

    /** Reads a serialised block on a thread that may wait for memory. */
    Optional<byte[]> awaitRead(long number) {
        return BlockMemory.await(reader -> read(number, largeSize(number), reader));
    }

    /** The database is held first, because some callers hold it already and a reopening would otherwise deadlock with them. */
    private Optional<byte[]> readLarge(long number, int size, Reader reader) {
        return database.use(open -> {
            reading.lock();
            try {
                return readLarge(open, number, size, reader);
            } finally {
                reading.unlock();
            }
        });
    }

    private Optional<byte[]> readLarge(RocksTables open, long number, int size, Reader reader) throws RocksDBException {
        shared.values().removeIf(gone -> gone.refersTo(null));
        WeakReference<byte[]> known = shared.get(number);
        byte[] inMemory = known == null ? null : known.get();
        if (inMemory != null) {
            return Optional.of(inMemory);
        }
        byte[] row = allocate(number, size, reader);
        int found = open.db().get(open.of(Table.BLOCKS), Keys.number(number), row);
        if (found != size) {
            // The block was pruned, or an earlier version has stored it again with other signatures after a rollback.
            return readUncharged(number);
        }
        shared.put(number, new WeakReference<>(row));
        return Optional.of(row);
    }

    static byte[] allocate(long number, int size, Reader reader) {
        LargeArrays memory = LargeArrays.ofProcess();
        if (size > memory.limit()) {
            throw new ReadRefusedException(HeapNeed.tooLarge(number, size, HeapNeed.largestBlock()));
        }
        byte[] row = switch (reader) {
            case CLIENT -> memory.tryAllocateForClient(size);
            case LEDGER -> memory.tryAllocate(size);
            case OVERDUE_LEDGER -> memory.allocate(size);
        };
        if (row == null) {
            throw new MemoryShortException(
                    "other large blocks or requests occupy the bytes allowed for reading blocks, and block " + number
                            + " needs " + size + "; try again");
        }
        return row;
    }

    /** Forgets the shared copies, after rows were removed. */
    void forget() {
        shared.clear();
        run = NO_RUN;
        lookedUp = null;
        newest = null;
    }
}
