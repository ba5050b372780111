package dev.grapevine.gossipservice;

import com.google.common.io.Closer;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.node.storage.FolderLock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.hyperledger.fabric.protos.common.Block;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a {@link FileLedger} of format 1 into a {@link BlockLog}, and resumes after a crash. The old files stay unchanged
 * until the copy is durable.
 *
 * <p>The file {@code blocks} has the blocks without framing. The file {@code index} has an entry for each: the offset in eight
 * bytes, and in four bytes each the length, the block's CRC-32C and the entry's.
 */
final class FormatOneMigration {
    private static final Logger log = LoggerFactory.getLogger(FormatOneMigration.class);
    private static final int ENTRY_BYTES = 20;
    private static final int BATCH_BYTES = 4 << 20;
    private static final int TAG_AND_LENGTH_BYTES = 6;
    private static final int SECTOR_BYTES = 512;
    private static final byte[] DAMAGED = {};

    private final LedgerFile blocks;
    private final LedgerFile index;
    private long offset;

    private FormatOneMigration(LedgerFile blocks, LedgerFile index) {
        this.blocks = blocks;
        this.index = index;
    }

    /** Does nothing unless the directory has blocks of format 1. */
    static void run(Path directory, FolderLock lock) throws IOException {
        Path blocks = directory.resolve("blocks");
        Path index = directory.resolve("index");
        if (!FileLookup.exists(blocks)) {
            return;
        }
        log.info(
                "Converting a ledger to format 2, which needs room for a copy: directory={} bytes={}",
                directory,
                Files.size(blocks));
        requireRoom(directory, Files.getFileStore(directory).getUsableSpace());
        boolean isWhole;
        try (Closer files = Closer.create()) {
            isWhole = new FormatOneMigration(LedgerFile.open(blocks, files), LedgerFile.open(index, files))
                    .copyTo(BlockLog.open(directory, files));
        }
        lock.claim();
        if (isWhole) {
            Files.delete(blocks);
        } else {
            Path kept = Files.move(blocks, directory.resolve("blocks.damaged"), StandardCopyOption.ATOMIC_MOVE);
            log.warn("Keeping a ledger's old file, because it has incomplete or damaged blocks: file={}", kept);
        }
        DurableDirectories.sync(directory);
        Files.delete(index);
    }

    /** A copy that fills the disk would also stop the earlier version, to which the user can still return. */
    static void requireRoom(Path directory, long usable) throws IOException {
        ToLongFunction<String> size = name -> directory.resolve(name).toFile().length();
        long copy = size.applyAsLong("blocks") + size.applyAsLong("index") / ENTRY_BYTES * 2 * RecordHeader.BYTES;
        long lacking = copy - size.applyAsLong(BlockLog.CHAIN) - size.applyAsLong(BlockLog.INDEX) - usable;
        if (lacking > 0) {
            throw new IOException("the disk lacks " + lacking + " bytes to convert " + directory
                    + " to format 2; the old files are unchanged");
        }
    }

    /** Returns whether every byte belonged to an intact block. */
    private boolean copyTo(BlockLog target) throws IOException {
        long entries = index.length() / ENTRY_BYTES;
        long length = blocks.length();
        List<byte[]> batch = new ArrayList<>();
        long batchBytes = 0;
        boolean isWhole = true;
        for (long number = 0; offset < length; number++) {
            byte[] block = next(number);
            isWhole &= block.length > 0;
            if (block.length == 0 && number >= entries) {
                break;
            }
            if (number >= target.height()) {
                batch.add(block);
                batchBytes += RecordHeader.BYTES + block.length;
            }
            if (batchBytes >= BATCH_BYTES) {
                target.append(batch);
                batch.clear();
                batchBytes = 0;
            }
        }
        target.append(batch);
        return isWhole;
    }

    private byte[] next(long number) throws IOException {
        byte[] entry = index.read(number * ENTRY_BYTES, ENTRY_BYTES);
        if (entry.length < ENTRY_BYTES || !RecordHeader.endsWithCrc(entry)) {
            return nextWithoutEntry(number);
        }
        ByteBuffer fields = ByteBuffer.wrap(entry);
        long start = fields.getLong();
        int length = fields.getInt();
        byte[] block = blocks.read(start, length);
        offset = start + length;
        return RecordHeader.crc(block) == fields.getInt() ? block : DAMAGED;
    }

    /** Every stored block has exactly three fields, so their lengths lead to its end. */
    private byte[] nextWithoutEntry(long number) throws IOException {
        try {
            long end = offset;
            for (int field = Block.HEADER_FIELD_NUMBER; field <= Block.METADATA_FIELD_NUMBER; field++) {
                CodedInputStream input = CodedInputStream.newInstance(blocks.read(end, TAG_AND_LENGTH_BYTES));
                if (WireFormat.getTagFieldNumber(input.readTag()) != field) {
                    return DAMAGED;
                }
                end += Integer.toUnsignedLong(input.readRawVarint32()) + input.getTotalBytesRead();
            }
            byte[] bytes = blocks.read(offset, Ints.saturatedCast(end - offset));
            if (!isPlausible(Block.parseFrom(bytes), number)) {
                return DAMAGED;
            }
            offset = end;
            return bytes;
        } catch (InvalidProtocolBufferException e) {
            return DAMAGED;
        }
    }

    /** No hash covers the metadata, but a torn write leaves a sector of zeros there. */
    private static boolean isPlausible(Block block, long number) {
        return block.getHeader().getNumber() == number
                && (block.getHeader().getDataHash().isEmpty() || CheckedChain.isIntact(block, number))
                && Bytes.indexOf(block.getMetadata().toByteArray(), new byte[SECTOR_BYTES]) < 0;
    }
}
