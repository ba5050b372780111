package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.files.FileLookup;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Reads the blocks of one channel from a Go peer's files {@code blockfile_000000} and so on. A record is its length and then the number, the data
 * hash, the previous hash, the counted envelopes and the counted metadata. Numbers are varints, and byte strings have their length before them.
 */
final class BlockFiles implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 16;

    private final Deque<Path> files;
    private final long from;
    private InputStream current = InputStream.nullInputStream();
    private @Nullable Path currentFile;
    private long offset;
    private @Nullable Bookmark bookmark;

    /** The place of a block's record, after which reading can resume without a search. */
    record Bookmark(Path file, long start, long end, long number) {
        /** Whether the record is still there. A rollback of the Go peer cuts its files, and they may grow again with other signatures. */
        private boolean holds() throws IOException {
            if (!FileLookup.exists(file) || Files.size(file) < end) {
                return false;
            }
            try (InputStream in = Files.newInputStream(file)) {
                in.skipNBytes(start);
                CodedInputStream record = CodedInputStream.newInstance(in, 2 * (Long.BYTES + 2));
                return record.readRawVarint64() == end - start - record.getTotalBytesRead()
                        && record.readRawVarint64() == number;
            } catch (InvalidProtocolBufferException otherBytes) {
                return false;
            }
        }
    }

    private BlockFiles(List<Path> files, long from) {
        this.files = new ArrayDeque<>(files);
        this.from = from;
    }

    /** The blocks from a number on. Files that end before it are not read. */
    static BlockFiles open(Path folder, long from) throws IOException {
        List<Path> files = in(folder);
        int first = 0;
        while (first + 1 < files.size() && firstNumber(files.get(first + 1)) <= from) {
            first++;
        }
        return new BlockFiles(files.subList(first, files.size()), from);
    }

    /** The blocks of one file, whatever has happened to the others. */
    static BlockFiles of(Path file) {
        return new BlockFiles(List.of(file), 0);
    }

    /** Lists the files in the order of their blocks. */
    static List<Path> in(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.getFileName().toString().matches("blockfile_\\d+"))
                    .sorted()
                    .toList();
        }
    }

    /** The blocks from a number on, which is after the bookmark. Only the files that exist now are read, so each but the last is complete. */
    static BlockFiles after(Bookmark last, long from) throws IOException {
        if (!last.holds()) {
            return open(last.file().resolveSibling("."), from);
        }
        List<Path> later = new ArrayList<>();
        for (Path file = successor(last.file()); FileLookup.exists(file); file = successor(file)) {
            later.add(file);
        }
        BlockFiles blocks = new BlockFiles(later, from);
        blocks.enter(last.file(), last.end());
        return blocks;
    }

    private static Path successor(Path file) {
        int number = Integer.parseInt(String.valueOf(file.getFileName()).replace("blockfile_", ""));
        return file.resolveSibling(String.format(Locale.ROOT, "blockfile_%06d", number + 1));
    }

    private void enter(Path file, long start) throws IOException {
        current.close();
        currentFile = file;
        offset = start;
        current = new BufferedInputStream(
                Channels.newInputStream(FileChannel.open(file).position(start)), BUFFER_BYTES);
    }

    /** The place of the last block that {@link #next} has returned or skipped. */
    Optional<Bookmark> bookmark() {
        return Optional.ofNullable(bookmark);
    }

    /** Whether files are left. After {@link #next} has returned nothing, that means that a record is damaged. */
    boolean hasMoreFiles() {
        return !files.isEmpty();
    }

    /** One past the number of the last whole block; 0 if there is none. */
    static long height(Path folder) throws IOException {
        try (BlockFiles last = open(folder, Long.MAX_VALUE - 1)) {
            // A crash may have cut the first record of the last file.
            long first = last.files.isEmpty() ? Long.MAX_VALUE : firstNumber(last.files.element());
            long height = first == Long.MAX_VALUE ? 0 : first;
            for (byte[] record = last.nextRecord(); record != null; record = last.nextRecord()) {
                height = last.number(CodedInputStream.newInstance(record)) + 1;
            }
            return height;
        }
    }

    /** Returns the number of the first block; {@link Long#MAX_VALUE} if there is none. */
    static long first(Path folder) throws IOException {
        try (BlockFiles all = open(folder, 0)) {
            return all.files.isEmpty() ? Long.MAX_VALUE : firstNumber(all.files.element());
        }
    }

    private static long firstNumber(Path file) throws IOException {
        try (InputStream start = Files.newInputStream(file)) {
            CodedInputStream record = CodedInputStream.newInstance(start);
            record.readRawVarint64();
            long number = record.readRawVarint64();
            return number < 0 ? Long.MAX_VALUE : number;
        } catch (InvalidProtocolBufferException endsBefore) {
            return Long.MAX_VALUE;
        }
    }

    /**
     * The next block; empty at the end, and at a record that a crash has cut.
     *
     * @throws IOException if a record is no block
     */
    Optional<Block> next() throws IOException {
        for (byte[] record = nextRecord(); record != null; record = nextRecord()) {
            CodedInputStream fields = UnsafeByteOperations.unsafeWrap(record).newCodedInput();
            fields.enableAliasing(true);
            long number = number(fields);
            bookmark = new Bookmark(
                    Objects.requireNonNull(currentFile), offset - sizeInFile(record.length), offset, number);
            if (number >= from) {
                return Optional.of(block(number, fields));
            }
        }
        return Optional.empty();
    }

    private long number(CodedInputStream record) throws IOException {
        try {
            long number = record.readRawVarint64();
            if (number < 0 || number == Long.MAX_VALUE) {
                throw new InvalidProtocolBufferException("the block number is out of range");
            }
            return number;
        } catch (InvalidProtocolBufferException e) {
            throw malformed(e);
        }
    }

    private Block block(long number, CodedInputStream fields) throws IOException {
        try {
            return Block.newBuilder()
                    .setHeader(BlockHeader.newBuilder()
                            .setNumber(number)
                            .setDataHash(fields.readBytes())
                            .setPreviousHash(fields.readBytes()))
                    .setData(BlockData.newBuilder().addAllData(counted(fields)))
                    .setMetadata(BlockMetadata.newBuilder().addAllMetadata(counted(fields)))
                    .build();
        } catch (InvalidProtocolBufferException e) {
            throw malformed(e);
        }
    }

    private InvalidProtocolBufferException malformed(InvalidProtocolBufferException cause) {
        return new InvalidProtocolBufferException(
                currentFile + " has a malformed record that ends at byte " + offset, cause);
    }

    private static long sizeInFile(int length) {
        return (long) CodedOutputStream.computeUInt32SizeNoTag(length) + length;
    }

    private static List<ByteString> counted(CodedInputStream fields) throws IOException {
        List<ByteString> items = new ArrayList<>();
        for (long left = fields.readRawVarint64(); left > 0; left--) {
            items.add(fields.readBytes());
        }
        return items;
    }

    private byte @Nullable [] nextRecord() throws IOException {
        int firstByte = current.read();
        while (firstByte < 0) {
            if (files.isEmpty()) {
                return null;
            }
            enter(files.remove(), 0);
            firstByte = current.read();
        }
        try {
            int length = CodedInputStream.readRawVarint32(firstByte, current);
            // A length may be damaged, or belong to a block that is still being written.
            boolean isBeyondEnd = length > BUFFER_BYTES
                    && offset + sizeInFile(length) > Files.size(Objects.requireNonNull(currentFile));
            return length < 0 || isBeyondEnd ? null : readRecord(length);
        } catch (InvalidProtocolBufferException cut) {
            return null;
        }
    }

    /** Reads in pieces, because a file channel needs a direct buffer of each piece's size. */
    private byte @Nullable [] readRecord(int length) throws IOException {
        byte[] record = new byte[length];
        for (int filled = 0; filled < length; ) {
            int read = current.read(record, filled, Math.min(BUFFER_BYTES, length - filled));
            if (read < 0) {
                return null;
            }
            filled += read;
        }
        offset += sizeInFile(length);
        return record;
    }

    @Override
    public void close() throws IOException {
        current.close();
    }
}
