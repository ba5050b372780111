package dev.grapevine.ledger.repair;

import com.google.common.collect.Sets;
import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.blockstore.ValidationResult;
import dev.grapevine.ledger.rocks.BlobFile;
import dev.grapevine.ledger.rocks.FileWindow;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.SalvagedRows;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.compression.CompressedBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;

/** Everything in the files of a damaged database that a new ledger cannot compute. The files are only read. */
final class Salvage implements RowSink {
    static final byte[] CONFIGURATION = StateKeys.entry(Space.CHANNEL, Space.CONFIGURATION_KEY);

    static final Set<Table> PRIVATE = EnumSet.of(Table.PRIVATE_SETS, Table.PRIVATE_KEYS, Table.TRANSIENT);
    private static final Set<Table> PUBLIC =
            EnumSet.of(Table.NOTES, Table.HASHES, Table.VERDICTS, Table.GO_RESULTS, Table.STATE);

    /** Stands for the index of a blob file in the row of a block that comes from the WAL, and so is in the row itself. */
    private static final int IN_THE_ROW = -1;

    private final SalvagedRows rows;
    private final List<Path> files;
    private final FormerContent former = new FormerContent();
    private long copies;
    private long height;

    private Salvage(SalvagedRows rows, List<Path> files) {
        this.rows = rows;
        this.files = files;
    }

    /** Reads a database's directory into an empty store. */
    static Salvage of(Path database, BlockStore scratch, Progress progress) throws IOException {

        // The WAL comes last, because it is the newest, and because only the tables tell what its IDs mean.
        List<Path> files = FileLookup.files(database).stream()
                .sorted(Comparator.comparing((Path file) -> file.toString().endsWith(".log"))
                        .thenComparingInt(file -> file.toString().length())
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        Salvage salvage = new Salvage(new SalvagedRows(scratch), files);
        TableSalvage tables = new TableSalvage(Sets.union(PRIVATE, PUBLIC), salvage);
        for (int index = 0; index < files.size(); index++) {
            progress.report("reading file " + (index + 1) + " of " + files.size());
            salvage.read(index, tables);
        }
        return salvage;
    }

    private void read(int index, TableSalvage tables) throws IOException {
        Path file = files.get(index);
        if (file.toString().endsWith(".sst")) {
            tables.read(file);
        } else if (file.toString().endsWith(".log")) {
            LogSalvage.read(file, tables::ofId, this);
        } else if (file.toString().endsWith(".blob")) {
            BlobFile.read(file, blob -> {
                ByteBuffer place = ByteBuffer.allocate(Long.BYTES + Integer.BYTES);
                addBlock(
                        blob.number(),
                        blob.searched(),
                        index,
                        place.putLong(blob.offset()).putInt(blob.length()).array());
            });
        }
    }

    @Override
    public void add(Table table, byte[] key, byte[] value, boolean searched) {
        if (!searched) {
            former.add(table, key, value);
        }
        if (table == Table.BLOCKS && key.length == Long.BYTES) {
            addBlock(Keys.number(key), searched, IN_THE_ROW, value);
        } else if (PRIVATE.contains(table)) {
            // A short row of this table is a mention, which follows from the blocks, or the mark of a purge.
            if (table != Table.PRIVATE_KEYS || value.length > (searched ? 1 : 0)) {
                rows.add(table, key, value);
            }
        } else if (!searched && table == Table.HASHES) {
            rows.add(table, value, key);
        } else if (!searched && PUBLIC.contains(table) && (table != Table.STATE || Arrays.equals(key, CONFIGURATION))) {
            rows.add(table, key, value);
        }
    }

    private void addBlock(long number, boolean searched, int file, byte[] content) {
        byte[] place = ByteBuffer.allocate(1 + Integer.BYTES)
                .put((byte) (searched ? 1 : 0))
                .putInt(file)
                .array();
        rows.add(Table.BLOCKS, Bytes.concat(Keys.number(number), Keys.number(copies++)), Bytes.concat(place, content));
        if (!searched || isIndexed(number)) {
            height = Math.max(height, number + 1);
        }
    }

    private boolean isIndexed(long number) {
        return !hashes(number).isEmpty();
    }

    SalvagedRows rows() {
        return rows;
    }

    FormerContent formerContent() {
        return former;
    }

    /** One more than the number of the highest block that was found. */
    long height() {
        return height;
    }

    /** Whether the ledger was pruned, or began with a snapshot. */
    boolean lacksFirstBlocks() {
        return !rows.of(Table.NOTES, ChainKeys.BASE).isEmpty();
    }

    /** The header hashes that the index had for a number. There are several after a rollback onto another history. */
    List<ByteString> hashes(long number) {
        return rows.of(Table.HASHES, Keys.number(number)).stream()
                .map(ByteString::copyFrom)
                .toList();
    }

    /** The header hashes of the blocks with a number that a rollback has removed. The same block may have returned since. */
    List<ByteString> removed(long number) {
        return rows.of(Table.NOTES, ChainKeys.removedBlock(number)).stream()
                .map(ByteString::copyFrom)
                .toList();
    }

    /** The commit hashes that were stored for the block with a header hash; none if another block has had its number, since they may be that one's. */
    List<ByteString> commitHashes(long number, ByteString current) throws IOException {
        return Stream.of(copies(number, any -> true).hashes(), hashes(number), removed(number))
                        .flatMap(List::stream)
                        .allMatch(current::equals)
                ? rows.of(Table.VERDICTS, Keys.number(number)).stream()
                        .map(row -> ValidationResult.parse(row).commitHash())
                        .toList()
                : List.of();
    }

    /**
     * The intact copies of a block.
     *
     * @param fitting the newest one that has passed the test
     * @param hashes the header hash of each copy
     * @param unfit the header hashes of those that have failed the test
     */
    record Copies(Optional<Block> fitting, List<ByteString> hashes, Set<ByteString> unfit) {}

    /** Reads all copies of a block. There are several after a rollback, since blob files keep the removed blocks. */
    Copies copies(long number, Predicate<Block> fits) throws IOException {
        List<byte[]> found = new ArrayList<>();
        rows.each(Table.BLOCKS, Keys.number(number), (key, row) -> found.add(row));
        Optional<Block> fitting = Optional.empty();
        List<ByteString> intact = new ArrayList<>();
        Set<ByteString> unfit = new HashSet<>();
        for (byte[] row : found) {
            boolean searched = row[0] == 1;
            Optional<Block> block = parse(content(row))
                    .filter(copy -> copy.getHeader().getNumber() == number
                            && copy.getHeader().getDataHash().equals(BlockHash.ofData(copy))
                            && (!searched || hashes(number).contains(BlockHash.ofHeader(copy.getHeader()))));
            if (block.isPresent()) {
                ByteString hash = BlockHash.ofHeader(block.get().getHeader());
                intact.add(hash);
                if (fits.test(block.get())) {
                    fitting = block;
                } else {
                    unfit.add(hash);
                }
            }
        }
        return new Copies(fitting, intact, unfit);
    }

    private ByteString content(byte[] row) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(row).position(1);
        int index = rest.getInt();
        if (index == IN_THE_ROW) {
            return UnsafeByteOperations.unsafeWrap(rest);
        }
        try (FileWindow file = new FileWindow(files.get(index))) {
            return UnsafeByteOperations.unsafeWrap(file.read(rest.getLong(), rest.getInt()));
        }
    }

    static Optional<Block> parse(ByteString stored) {
        try {
            CodedInputStream input = CompressedBytes.expand(stored).newCodedInput();
            input.enableAliasing(true);
            return Optional.of(Block.parser().parseFrom(input));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }
}
