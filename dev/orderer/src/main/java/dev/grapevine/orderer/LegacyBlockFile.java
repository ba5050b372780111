package dev.grapevine.orderer;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.BlockHash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A chain as the first version kept it: one file {@code blocks} with length, CRC-32C and bytes of each block. The file is converted into a
 * {@link BlockFolder} beside it, and then renamed.
 */
final class LegacyBlockFile {
    private static final Logger log = LoggerFactory.getLogger(LegacyBlockFile.class);
    private static final int HEADER_BYTES = 8;

    private final Path path;
    private final FileChannel file;
    private final long size;
    private long position;
    private long number;

    private LegacyBlockFile(Path path, FileChannel file) throws IOException {
        this.path = path;
        this.file = file;
        this.size = file.size();
    }

    /**
     * Puts such a file's blocks into a folder beside it, if there is one. An interrupted conversion is resumed.
     *
     * @throws IOException if the file is damaged, if a process of the first version has it open, or if another chain was begun beside it
     */
    static void convert(Path path, BlockFolder folder) throws IOException {
        if (!Files.isRegularFile(path)) {
            return;
        }
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            if (file.tryLock() == null) {
                throw new IOException(path + " is in use by another process; stop that one");
            }
            log.info("Converting a block file of format 1 to one file per block: {}", path);
            new LegacyBlockFile(path, file).copyTo(folder);
        }
        Path converted = path.resolveSibling(path.getFileName() + ".converted");
        Files.move(path, converted, StandardCopyOption.ATOMIC_MOVE);
        log.info(
                "Conversion finished: directory={} blocks={}; {} is no longer needed",
                folder,
                folder.height(),
                converted);
    }

    private void copyTo(BlockFolder folder) throws IOException {
        for (Block block = next(); block != null; block = next()) {
            if (number == folder.height()) {
                folder.append(block);
            } else if (!folder.read(number).getHeader().equals(block.getHeader())) {
                throw new IOException(twoChains());
            }
            number++;
        }
        if (number == 0 && size > 0) {
            throw damaged("cannot be read");
        }
        if (position < size) {
            log.warn("Ignoring an incomplete last block, which was never delivered: {}", path);
        }
    }

    private String twoChains() {
        Path channel = path.getParent();
        return channel + " has two chains, which differ from block " + number + " on: one in the file " + path
                + ", and a newer one in the files " + path.resolveSibling("0.block")
                + " and so on. Peers that have blocks of one chain halt on the other. To continue the"
                + " first, move the .block files away; to continue the second, move " + path + " away";
    }

    /** The next block; null at the end of the file, and before a record that a crash has left incomplete. */
    private @Nullable Block next() throws IOException {
        if (size - position < HEADER_BYTES) {
            return null;
        }
        ByteBuffer header = read(position, HEADER_BYTES);
        int length = header.getInt();
        int checksum = header.getInt();
        long end = position + HEADER_BYTES + length;
        if (length <= 0 || end > size) {
            return null;
        }
        ByteBuffer bytes = read(position + HEADER_BYTES, length);
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate());
        if ((int) crc.getValue() != checksum) {
            if (end == size) {
                return null;
            }
            throw damaged("has the wrong checksum");
        }
        Block block = parse(bytes);
        position = end;
        return block;
    }

    private Block parse(ByteBuffer bytes) throws IOException {
        try {
            Block block = Block.parseFrom(bytes);
            if (block.getHeader().getNumber() != number
                    || !BlockHash.ofData(block).equals(block.getHeader().getDataHash())) {
                throw damaged("does not match its header");
            }
            return block;
        } catch (InvalidProtocolBufferException e) {
            throw damaged("is not a block");
        }
    }

    private ByteBuffer read(long from, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(length);
        while (buffer.hasRemaining()) {
            if (file.read(buffer, from + buffer.position()) < 0) {
                throw damaged("is truncated");
            }
        }
        return buffer.flip();
    }

    private IOException damaged(String how) {
        return new IOException(path + " is damaged: block " + number + " at byte " + position + " " + how
                + ". Restore the file; or remove " + path.getParent()
                + ", create the channel again, and have its peers join it again");
    }
}
