package dev.grapevine.gossipservice;

import com.google.common.io.Closer;
import dev.grapevine.base.files.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of a {@link FileLedger}. The chain file has each block after its {@link RecordHeader}. The index repeats the
 * headers of synced blocks, so either copy of a header may be lost. A damaged block's replacement can have another
 * length, so it gets a file of its own.
 *
 * <p>Opening never changes the chain file's content. Whatever follows the last intact block stays until the next append. Blocks whose
 * sync has failed are written and synced again before they count.
 */
final class BlockLog {
    static final String CHAIN = "chain";
    static final String INDEX = "offsets";

    private static final Logger log = LoggerFactory.getLogger(BlockLog.class);
    private static final int HEADER = RecordHeader.BYTES;
    private static final int WINDOW = 1 << 16;

    private final Path directory;
    private final LedgerFile chain;
    private final LedgerFile index;
    private long height;
    private long end;

    BlockLog(Path directory, LedgerFile chain, LedgerFile index) throws IOException {
        this.directory = directory;
        this.chain = chain;
        this.index = index;
        findLastIndexed();
        rewriteRemainder();
        indexRemainder();
        index.sync();
        if (hasRemainder()) {
            log.warn(
                    "Ledger ends with incomplete or damaged blocks, which must be fetched again: directory={} height={}",
                    directory,
                    height);
        }
    }

    static BlockLog open(Path directory, Closer resources) throws IOException {
        return new BlockLog(
                directory,
                LedgerFile.open(directory.resolve(CHAIN), resources),
                LedgerFile.open(directory.resolve(INDEX), resources));
    }

    /** In a copy of a running ledger, the index can be ahead of the chain. */
    private void findLastIndexed() throws IOException {
        for (long number = index.length() / HEADER - 1; number >= 0 && height == 0; number--) {
            Optional<RecordHeader> header = indexed(number);
            if (header.isPresent() && isIntact(header.get())) {
                height = number + 1;
                end = header.get().end();
            }
        }
    }

    /**
     * Blocks without an index entry may be only in the page cache, after a kill or a failed sync. A sync alone is not enough, because Linux does not
     * write a page again once that has failed.
     */
    private void rewriteRemainder() throws IOException {
        for (long start = end; start < chain.length(); start += WINDOW) {
            chain.write(start, chain.read(start, WINDOW));
        }
        chain.sync();
    }

    private void indexRemainder() throws IOException {
        long offset = end;
        long length = chain.length();
        for (long number = height; offset < length; number++) {
            Optional<RecordHeader> header = framed(number, offset);
            if (header.isPresent() && isIntact(header.get())) {
                height = number + 1;
                end = header.get().end();
            } else if (!wasConfirmed(number, header.map(RecordHeader::end).orElse(offset))) {
                return;
            } else if (header.isEmpty()) {
                throw new DamagedLedgerException(
                        directory,
                        "both the header and the index entry of block " + number
                                + " are lost. Restore a copy, or use an empty directory to fetch the blocks again");
            }
            index.write(number * HEADER, header.get().encode());
            offset = header.get().end();
        }
    }

    /**
     * Tells damage from a torn append, by searching for a header of a later append. A transaction could imitate a header,
     * so the search must never be used to locate blocks.
     */
    private boolean wasConfirmed(long number, long from) throws IOException {
        for (long start = from; start < chain.length(); start += WINDOW) {
            ByteBuffer window = ByteBuffer.wrap(chain.read(start, WINDOW + HEADER));
            for (int at = 0; at + HEADER <= window.limit(); at++) {
                if (window.getLong(at) == start + at
                        && RecordHeader.decode(chain.read(start + at, HEADER))
                                .filter(later -> later.confirmed() > number)
                                .isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    long height() {
        return height;
    }

    private boolean hasRemainder() throws IOException {
        return chain.length() > end || index.length() > height * HEADER;
    }

    void append(List<byte[]> blocks) throws IOException {
        if (hasRemainder()) {
            index.truncate(height * HEADER);
            index.sync();
            chain.truncate(end);
            chain.sync();
        }
        ByteBuffer headers = ByteBuffer.allocate(blocks.size() * HEADER);
        long offset = end;
        long number = height;
        for (byte[] block : blocks) {
            RecordHeader header = new RecordHeader(offset, number++, height, block.length, RecordHeader.crc(block));
            byte[] encoded = header.encode();
            chain.write(offset, encoded);
            chain.write(offset + HEADER, block);
            headers.put(encoded);
            offset = header.end();
        }
        chain.sync();
        index.write(height * HEADER, headers.array());
        index.sync();
        end = offset;
        height = number;
    }

    byte[] read(long number) throws IOException {
        return content(number, locate(number))
                .orElseThrow(() -> new DamagedLedgerException(directory, "block " + number + " has a wrong checksum"));
    }

    /** Does nothing if the stored block is intact. */
    void repair(long number, byte[] block) throws IOException {
        if (content(number, locate(number)).isEmpty()) {
            replacement(number)
                    .replace(ByteBuffer.allocate(block.length + Integer.BYTES)
                            .put(block)
                            .putInt(RecordHeader.crc(block))
                            .array());
            log.warn("Replaced a damaged block: directory={} block={}", directory, number);
        }
    }

    private DurableFile replacement(long number) {
        return new DurableFile(directory.resolve("repaired-" + number));
    }

    private boolean isIntact(RecordHeader header) throws IOException {
        return header.end() <= chain.length()
                && content(header.number(), Optional.of(header)).isPresent();
    }

    /** An empty record holds the place of a block that was already damaged in format 1. */
    private Optional<byte[]> content(long number, Optional<RecordHeader> header) throws IOException {
        if (header.isPresent()) {
            byte[] block =
                    chain.read(header.get().offset() + HEADER, header.get().length());
            if (block.length > 0 && RecordHeader.crc(block) == header.get().checksum()) {
                return Optional.of(block);
            }
        }
        return replacement(number)
                .read()
                .filter(RecordHeader::endsWithCrc)
                .map(bytes -> Arrays.copyOf(bytes, bytes.length - Integer.BYTES));
    }

    /** Restores damaged index entries by following the chain from the nearest intact one. */
    private Optional<RecordHeader> locate(long number) throws IOException {
        long known = number;
        Optional<RecordHeader> header = indexed(known);
        while (header.isEmpty() && --known >= 0) {
            header = indexed(known);
        }
        while (known < number) {
            header = framed(++known, header.map(RecordHeader::end).orElse(0L));
            if (header.isEmpty()) {
                break;
            }
            index.write(known * HEADER, header.get().encode());
        }
        return header;
    }

    private Optional<RecordHeader> indexed(long number) throws IOException {
        return RecordHeader.decode(index.read(number * HEADER, HEADER)).filter(header -> header.number() == number);
    }

    private Optional<RecordHeader> framed(long number, long offset) throws IOException {
        return RecordHeader.decode(chain.read(offset, HEADER))
                .filter(header -> header.number() == number && header.offset() == offset);
    }
}
