package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.ledger.rocks.FileWindow;
import dev.grapevine.ledger.rocks.LogFile;
import dev.grapevine.ledger.rocks.LogFile.DamageHandler;
import dev.grapevine.migration.takeover.LevelDbFiles.Entry;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.handler.codec.compression.DecompressionException;
import io.grpc.netty.shaded.io.netty.handler.codec.compression.Snappy;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads a table of LevelDB one block at a time. The footer names the index block, whose values name the data blocks. */
final class LevelDbTable implements Closeable {
    private static final int FOOTER = 48;
    private static final long MAGIC = 0xdb4775248b80fb57L;
    private static final int BLOCK_TRAILER = 5;
    private static final int SNAPPY = 1;

    /** Snappy's densest element is a copy of 64 bytes, which takes three. */
    private static final int HIGHEST_RATIO = 22;

    private final Path path;
    private final FileWindow file;

    LevelDbTable(Path path) throws IOException {
        this.path = path;
        this.file = new FileWindow(path);
    }

    boolean hasFooter() throws IOException {
        return file.size() >= FOOTER
                && littleEndian(file.read(file.size() - Long.BYTES, Long.BYTES)).getLong() == MAGIC;
    }

    /** Reads the blocks that can hold keys with a prefix. A damaged index costs the whole table, and other damage costs one block. */
    void read(ByteString prefix, LevelDbFiles.Reader reader, DamageHandler handler) throws IOException {
        // The key of a row of the index is at least the last key of its block, and at most the first key of the next.
        for (Entry block : entries(file.read(file.size() - FOOTER, FOOTER), 1, handler)) {
            if (ByteString.unsignedLexicographicalComparator().compare(block.key(), prefix) >= 0) {
                for (Entry entry : entries(block.value().orElseThrow().toByteArray(), 0, handler)) {
                    reader.read(entry);
                }
                if (!block.key().startsWith(prefix)) {
                    return;
                }
            }
        }
    }

    /**
     * The entries of the block that one of several handles names; none if it is damaged. A handle is an offset and a size.
     *
     * @throws IOException also if the file cannot be read, which is no damage and may pass
     */
    private List<Entry> entries(byte[] handles, int number, DamageHandler handler) throws IOException {
        long offset = file.size() - FOOTER;
        int size = 0;
        try {
            CodedInputStream input = CodedInputStream.newInstance(handles);
            for (int handle = 0; handle <= number; handle++) {
                offset = input.readRawVarint64();
                size = input.readRawVarint32();
            }
            if (offset < 0
                    || size < 0
                    || size > Integer.MAX_VALUE - BLOCK_TRAILER
                    || offset > file.size() - size - BLOCK_TRAILER) {
                throw new IOException("a block lies outside the file");
            }
        } catch (IOException e) {
            return damaged(offset, e, handler);
        }
        byte[] stored = file.read(offset, size + BLOCK_TRAILER);
        try {
            return parse(unpack(stored), number > 0);
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return damaged(offset, e, handler);
        }
    }

    private List<Entry> damaged(long offset, Exception cause, DamageHandler handler) throws IOException {
        handler.handle(new IOException(path + " is damaged at byte " + offset + ": " + cause.getMessage(), cause));
        return List.of();
    }

    private static byte[] unpack(byte[] stored) throws IOException {
        int end = stored.length - BLOCK_TRAILER;
        if (littleEndian(stored).getInt(end + 1) != LogFile.checksum(ByteBuffer.wrap(stored, 0, end + 1))) {
            throw new IOException("a block has a wrong checksum");
        }
        byte[] block = Arrays.copyOf(stored, end);
        return stored[end] == SNAPPY ? decompress(block) : block;
    }

    /** @throws IOException if the bytes are not in Snappy's raw format, or do not expand to the size that they declare */
    static byte[] decompress(byte[] packed) throws IOException {
        int size = CodedInputStream.newInstance(packed).readRawVarint32();
        if (size < 0 || size / HIGHEST_RATIO > packed.length) {
            throw new IOException("a compressed block of " + packed.length + " bytes declares the size " + size);
        }
        byte[] block = new byte[size];
        ByteBuf output = Unpooled.wrappedBuffer(block).clear();
        try {
            new Snappy().decode(Unpooled.wrappedBuffer(packed), output);
        } catch (DecompressionException | IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new IOException("a compressed block refers to bytes outside itself", e);
        }
        if (output.isWritable()) {
            throw new IOException("a compressed block is shorter than it declares");
        }
        return block;
    }

    /** Each key shares a prefix with the key before it, and ends with the sequence number and the kind of the entry. */
    private static List<Entry> parse(byte[] block, boolean isIndex) throws IOException {
        int restarts = littleEndian(block).getInt(block.length - Integer.BYTES);
        // CodedInputStream does not check its range, and would allocate whatever an entry within it declares.
        if (restarts < 0 || restarts >= block.length / Integer.BYTES) {
            throw new IOException("a block declares more restart points than it can hold");
        }
        CodedInputStream input = CodedInputStream.newInstance(block, 0, block.length - (restarts + 1) * Integer.BYTES);
        List<Entry> entries = new ArrayList<>();
        ByteString key = ByteString.EMPTY;
        while (!input.isAtEnd()) {
            int shared = input.readRawVarint32();
            int own = input.readRawVarint32();
            int valueSize = input.readRawVarint32();
            key = key.substring(0, shared).concat(UnsafeByteOperations.unsafeWrap(input.readRawBytes(own)));
            ByteString value = UnsafeByteOperations.unsafeWrap(input.readRawBytes(valueSize));
            int keyEnd = key.size() - Long.BYTES;
            long sequenceAndKind = key.substring(keyEnd).newCodedInput().readFixed64();
            entries.add(new Entry(
                    key.substring(0, keyEnd),
                    sequenceAndKind >>> Byte.SIZE,
                    isIndex || (byte) sequenceAndKind == LevelDbFiles.PUT ? Optional.of(value) : Optional.empty()));
        }
        return entries;
    }

    private static ByteBuffer littleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
