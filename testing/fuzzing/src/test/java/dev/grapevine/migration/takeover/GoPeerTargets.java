package dev.grapevine.migration.takeover;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.fuzzing.Target;
import dev.grapevine.ledger.pvtstore.PlainValue;
import dev.grapevine.ledger.rocks.LogFile;
import dev.grapevine.ledger.rocks.LogFile.DamageHandler;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;

/** The files of a Go peer. Each target adds the checksums and hashes to its input, so that the parsers behind them are reached. */
public final class GoPeerTargets {
    private static final ChannelId CHANNEL = new ChannelId("lab");
    private static final String PRIVATE = "ledgersData/pvtdataStore";
    private static final String TRANSIENT = "transientstore";
    private static final int FOOTER = 48;
    private static final long MAGIC = 0xdb4775248b80fb57L;

    private interface Reading {
        void read(GoPeerFolder goPeer) throws IOException;
    }

    private interface SortedReading {
        void read(GoPeerFolder goPeer, ScratchRows scratch) throws IOException;
    }

    private record RowKind(String database, String prefix, Reading reading) {}

    private static final List<RowKind> ROWS = List.of(
            new RowKind("ledgersData/ledgerProvider", "slab", goPeer -> goPeer.status(CHANNEL)),
            new RowKind(PRIVATE, "lab\0\1", goPeer -> goPeer.privateDataHeight(CHANNEL)),
            new RowKind(
                    PRIVATE,
                    "lab\0\2",
                    goPeer -> goPeer.readCommittedSets(
                            CHANNEL, (id, set) -> PlainValue.in(id.collection(), set), DamageHandler.FAIL)),
            new RowKind(PRIVATE, "lab\0e", goPeer -> goPeer.readPurges(CHANNEL, (id, key) -> {})),
            new RowKind(PRIVATE, "lab\0\4", sorting(GoPeerTargets::readMissing)),
            new RowKind(PRIVATE, "lab\0\5", sorting(GoPeerTargets::readMissing)),
            new RowKind(
                    "ledgersData/stateLeveldb",
                    "lab\0d",
                    goPeer -> goPeer.readPrivateState(CHANNEL, value -> {}, DamageHandler.FAIL)),
            new RowKind(
                    TRANSIENT,
                    "lab\0P\0",
                    goPeer -> goPeer.readUncommittedSets(CHANNEL, set -> {}, DamageHandler.FAIL)),
            new RowKind(
                    TRANSIENT,
                    "lab\0P\0",
                    sorting((goPeer, scratch) ->
                            new GoTransientStore(goPeer.transientStore(), CHANNEL, scratch).close())),
            new RowKind(
                    "ledgersData/bookkeeper",
                    "lab/0\0" + "1",
                    sorting((goPeer, scratch) ->
                            new GoExpirySchedule(goPeer.expirySchedule(), CHANNEL, Set.of(), scratch).load())));

    private GoPeerTargets() {}

    private static void readMissing(GoPeerFolder goPeer, ScratchRows scratch) throws IOException {
        goPeer.readMissingSets(CHANNEL, scratch, id -> {});
    }

    private static Reading sorting(SortedReading reading) {
        return goPeer -> {
            try (ScratchRows scratch = new ScratchRows(goPeer.root().resolve("scratch"))) {
                reading.read(goPeer, scratch);
            }
        };
    }

    private static Path recorded() throws IOException {
        return unpack("v3.1.5-restarted");
    }

    private static Path unpack(String name) throws IOException {
        Path directory = Target.directory();
        RecordedNetwork.unpack("go-peer/" + name + ".zip", directory);
        return directory;
    }

    private static ByteString bytes(int first, int second) {
        return ByteString.copyFrom(new byte[] {(byte) first, (byte) second});
    }

    /** The input has the kind of the row, the length of its key, the key after the prefix, and the value. */
    public static Target row() throws IOException {
        Path recorded = unpack("v3.1.5");
        List<ByteString> seeds = new ArrayList<>();
        for (int index = 0; index < ROWS.size(); index++) {
            ByteString prefix = ByteString.copyFromUtf8(ROWS.get(index).prefix());
            seeds.add(bytes(index, 0));
            seeds.add(bytes(index, 2).concat(ByteString.fromHex("00000801")));
            for (var row : Iterables.limit(
                    LevelDbFiles.current(recorded.resolve(ROWS.get(index).database()), prefix)
                            .entrySet(),
                    5)) {
                ByteString key = row.getKey().substring(prefix.size());
                seeds.add(bytes(index, key.size()).concat(key).concat(row.getValue()));
            }
        }
        GoPeerFolder goPeer = new GoPeerFolder(Target.directory());
        return Target.refusing(seeds, input -> {
            if (input.size() >= 2) {
                RowKind kind = ROWS.get(Math.floorMod(input.byteAt(0), ROWS.size()));
                int end = Math.min(input.size(), 2 + Byte.toUnsignedInt(input.byteAt(1)));
                LevelDbLog.write(
                        goPeer.root().resolve(kind.database()),
                        Map.of(
                                ByteString.copyFromUtf8(kind.prefix()).concat(input.substring(2, end)),
                                input.substring(end)));
                kind.reading().read(goPeer);
            }
        });
    }

    /** The input is a record of a log, a record of a manifest, and a whole log. */
    public static Target log() throws IOException {
        List<ByteString> seeds = new ArrayList<>();
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(recorded().resolve(PRIVATE), "{*.log,MANIFEST-*}")) {
            for (Path log : logs) {
                LogFile.readRecords(log, seeds::add, DamageHandler.FAIL);
                seeds.add(ByteString.copyFrom(Files.readAllBytes(log)));
            }
        }
        Path database = Target.directory();
        return new Target(seeds, input -> {
            byte[] framed = LogFile.frame(input.toByteArray(), 0);
            readAlone(database, "000001.log", framed);
            readAlone(database, "MANIFEST-000001", framed);
            readAlone(database, "000001.log", input.toByteArray());
        });
    }

    /** An error must name the file. */
    private static void readAlone(Path database, String name, byte[] content) throws IOException {
        Path file = Files.write(database.resolve(name), content);
        try {
            LevelDbFiles.read(database, entry -> {});
            LevelDbFiles.lastSequence(database);
        } catch (IOException refused) {
            if (!String.valueOf(refused.getMessage()).contains(name)) {
                throw refused;
            }
        } finally {
            Files.delete(file);
        }
    }

    /** The input is a table whose last block is the index, without that block's checksum. Its first two bytes say where the index begins. */
    public static Target table() throws IOException {
        byte[] table = Files.readAllBytes(recorded().resolve(PRIVATE).resolve("000004.ldb"));
        List<ByteString> seeds = new ArrayList<>();
        // This block has a negative number of restart points, and a key of nearly 2 GiB.
        seeds.add(ByteString.fromHex("0000" + "00808080f80700" + "000100e0" + "00"));
        // Each block is followed by its checksum. Any block can be read as an index, which has the same format.
        for (int start = 0, end = 1; end + Integer.BYTES <= table.length; end++) {
            if (end > start
                    && LogFile.checksum(ByteBuffer.wrap(table, start, end - start))
                            == ByteBuffer.wrap(table)
                                    .order(ByteOrder.LITTLE_ENDIAN)
                                    .getInt(end)) {
                seeds.add(bytes(0, 0).concat(ByteString.copyFrom(table, start, end - start)));
                seeds.add(bytes(start >> Byte.SIZE, start).concat(ByteString.copyFrom(table, 0, end)));
                start = end + Integer.BYTES;
            }
        }
        Path database = Target.directory();
        return new Target(seeds, input -> {
            if (input.size() > 2) {
                ByteString blocks = input.substring(2);
                readAlone(
                        database,
                        "000001.ldb",
                        withFooter(blocks, input.asReadOnlyByteBuffer().getChar() % blocks.size()));
            }
        });
    }

    private static byte[] withFooter(ByteString blocks, int index) throws IOException {
        byte[] table = new byte[blocks.size() + Integer.BYTES + FOOTER];
        CodedOutputStream out = CodedOutputStream.newInstance(table);
        out.writeRawBytes(blocks);
        out.writeFixed32NoTag(LogFile.checksum(blocks.substring(index).asReadOnlyByteBuffer()));
        for (int number : List.of(0, 0, index, blocks.size() - index - 1)) {
            out.writeUInt32NoTag(number);
        }
        return ByteBuffer.wrap(table)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(table.length - Long.BYTES, MAGIC)
                .array();
    }

    /** The input is a block file. Its blocks get the hashes of a chain before they are reviewed. */
    public static Target blockFile() throws IOException {
        String chain = "ledgersData/chains/chains/lab";
        CodedInputStream records = CodedInputStream.newInstance(
                Files.readAllBytes(unpack("v3.1.5").resolve(chain).resolve("blockfile_000000")));
        List<ByteString> seeds = new ArrayList<>();
        while (seeds.size() < 10) {
            ByteString record = Fields.serialise(1, records.readBytes()).substring(1);
            seeds.add(record.concat(record));
        }
        GoPeerFolder goPeer = new GoPeerFolder(Target.directory());
        Path file = Files.createDirectories(goPeer.root().resolve(chain)).resolve("blockfile_000000");
        return Target.refusing(seeds, input -> {
            Files.write(file, input.toByteArray());
            if (goPeer.height(CHANNEL) < 0) {
                throw new AssertionError("the height is negative");
            }
            review(goPeer);
        });
    }

    private static void review(GoPeerFolder goPeer) throws IOException {
        ChainReview review = new ChainReview(CHANNEL);
        ByteString previous = ByteString.EMPTY;
        try (BlockFiles files = goPeer.blocks(CHANNEL, 0)) {
            for (Optional<Block> block = files.next(); block.isPresent(); block = files.next()) {
                BlockHeader header = BlockHeader.newBuilder()
                        .setNumber(review.height())
                        .setPreviousHash(previous)
                        .setDataHash(BlockHash.ofData(block.get()))
                        .build();
                review.add(block.get().toBuilder().setHeader(header).build());
                previous = BlockHash.ofHeader(header);
            }
        }
    }
}
