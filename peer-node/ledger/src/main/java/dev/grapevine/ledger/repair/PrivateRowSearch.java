package dev.grapevine.ledger.repair;

import com.google.common.primitives.Bytes;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.rocks.FileWindow;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Searches a table file that RocksDB cannot read for rows of private data, which no block can bring back. Their files are not compressed. A row
 * consists of three lengths, the part of its key that it does not share with the row before, and its value. Every sixteenth row shares nothing.
 */
final class PrivateRowSearch {
    /** Every key of private data contains the name of a collection, and that contains this text. */
    private static final byte[] COLLECTION = "$$h".getBytes(StandardCharsets.UTF_8);

    /** A key ends with its type and its sequence number. */
    private static final int TRAILER = 8;

    /** No ledger makes this many writes, whereas other bytes in that place nearly always give a greater number. */
    private static final long MAX_SEQUENCE = 1L << 40;

    private static final int NAME_AT = Long.BYTES + Integer.BYTES;
    private static final int DELETION = 0;
    private static final int VALUE = 1;
    private static final int MAX_KEY = 1024;

    /** The search ends when it has read this many times the file's size, which happens only if a value is made up of false rows. */
    private static final int MAX_PASSES = 16;

    private static final byte[] NONE = new byte[0];

    private final FileWindow file;
    private final RowSink sink;
    private byte[] key = NONE;
    private long position;
    private long bytesRead;

    private PrivateRowSearch(FileWindow file, RowSink sink) {
        this.file = file;
        this.sink = sink;
    }

    static void in(Path path, RowSink sink) throws IOException {
        try (FileWindow file = new FileWindow(path)) {
            PrivateRowSearch search = new PrivateRowSearch(file, sink);
            // Other bytes may look like a row and cover real ones, so no position is skipped.
            for (long start = 0; start < file.size() && search.bytesRead < MAX_PASSES * file.size(); start++) {
                if (file.get(start) == 0) {
                    search.readRun(start);
                }
            }
        }
    }

    /** Reads a row that shares nothing, and the rows behind it up to the next such row. */
    private void readRun(long start) throws IOException {
        key = NONE;
        position = start;
        boolean found = readRow();
        while (found && position < file.size() && file.get(position) != 0) {
            found = readRow();
        }
    }

    /** Reads the row at the position, if the bytes there look like one. */
    private boolean readRow() throws IOException {
        long shared = length();
        if (shared < 0 || shared > key.length) {
            return false;
        }
        long own = length();
        long size = length();
        if (own <= 0
                || size < 0
                || shared + own <= TRAILER
                || shared + own > MAX_KEY
                || position + own + size > file.size()) {
            return false;
        }
        key = Bytes.concat(Arrays.copyOf(key, (int) shared), file.read(position, (int) own));
        byte[] plain = Arrays.copyOf(key, key.length - TRAILER);
        int type = key[plain.length];
        long sequence = ByteBuffer.wrap(key).order(ByteOrder.LITTLE_ENDIAN).getLong(plain.length) >>> Byte.SIZE;
        if ((type != VALUE && type != DELETION) || sequence >= MAX_SEQUENCE || Bytes.indexOf(plain, COLLECTION) < 0) {
            return false;
        }
        Optional<Table> table = type == VALUE ? tableOf(plain) : Optional.empty();
        if (table.isPresent()) {
            sink.add(table.get(), plain, file.read(position + own, (int) size), true);
            bytesRead += size;
        }
        position += own + size;
        bytesRead += own;
        return true;
    }

    /** Tells by the form of a key which table has such rows. The end of a real key, which looks like a row of any length, has none of these forms. */
    private static Optional<Table> tableOf(byte[] key) {
        // A write set's key consists of a block number, the index of a transaction and the name of a collection.
        if (key.length > NAME_AT
                && Keys.number(key) >>> Integer.SIZE == 0
                && key[Long.BYTES] == 0
                && key[NAME_AT] != 0) {
            return Optional.of(Table.PRIVATE_SETS);
        }
        // The other keys end with a zero and a hash, and that of a pushed write set begins with the byte 1.
        return key.length > Sha256.LENGTH && key[key.length - Sha256.LENGTH - 1] == 0 && key[0] != 0
                ? Optional.of(key[0] == 1 ? Table.TRANSIENT : Table.PRIVATE_KEYS)
                : Optional.empty();
    }

    /** Reads a varint of at most four bytes; -1 if there is none. */
    private long length() throws IOException {
        long value = 0;
        for (int shift = 0; shift <= 21 && position < file.size(); shift += 7) {
            byte next = file.get(position++);
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        return -1;
    }
}
