package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.definition.CollectionHistory;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.PlainValue;
import dev.grapevine.ledger.rocks.LogFile.DamageHandler;
import dev.grapevine.ledger.rocks.PreResetHeight;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionPvtReadWriteSet;
import org.hyperledger.fabric.protos.transientstore.TxPvtReadWriteSetWithConfigInfo;

/** Where a Go peer keeps what below its {@code peer.fileSystemPath}. */
record GoPeerFolder(Path root) {
    /** Other entries of {@code ledgersData} are not the ledgers', and often include the snapshots. */
    private static final List<String> DATABASES = List.of(
            "ledgerProvider",
            "chains",
            "pvtdataStore",
            "stateLeveldb",
            "historyLeveldb",
            "configHistory",
            "bookkeeper",
            "couchdbRedoLogs");

    /** Before a channel's name, in the keys of the database that lists the ledgers. */
    private static final ByteString STATUS = ByteString.copyFromUtf8("s");
    /** The tag of the status in a ledger's metadata. An active ledger has the default status, which is not written. */
    private static final byte STATUS_TAG = 8;

    /** The status that {@code peer node pause} sets. */
    private static final byte INACTIVE = 1;

    /** The field of a row of the state database that has the value. */
    private static final int STATE_VALUE = 2;

    /** What the Go peer would do with a channel at its next start. */
    enum Status {
        ACTIVE,
        PAUSED,
        /** The channel is half created or half removed. */
        INCOMPLETE
    }

    private Path chains() {
        return root.resolve("ledgersData/chains/chains");
    }

    /** The channels that have block files; none if no Go peer has run here. */
    List<ChannelId> channels() throws IOException {
        return FileLookup.entries(chains()).stream()
                .map(folder -> folder.getFileName().toString())
                .filter(ChannelId::isLegal)
                .map(ChannelId::new)
                .toList();
    }

    /** The block files get this name first, so that nothing is taken over from half-deleted databases. */
    private Path deletedChains() {
        return chains().resolveSibling("deleted");
    }

    /** Deletes all ledgers and the transient store. The directories stay, since each may be a volume, and so do the locks. */
    void deleteLedgers() throws IOException {
        if (FileLookup.exists(chains())) {
            Files.move(chains(), deletedChains(), StandardCopyOption.ATOMIC_MOVE);
            DurableDirectories.sync(deletedChains().resolveSibling(""));
        } else {
            DurableDirectories.create(deletedChains());
        }
        finishDeletion();
    }

    /** Completes a deletion that a crash has interrupted. */
    void finishDeletion() throws IOException {
        if (!FileLookup.exists(deletedChains())) {
            return;
        }
        empty(transientStore());
        for (String database : DATABASES) {
            empty(root.resolve("ledgersData").resolve(database));
        }
        PrivateFiles.deleteTree(deletedChains());
        DurableDirectories.sync(deletedChains().resolveSibling(""));
    }

    private void empty(Path database) throws IOException {
        for (Path entry : FileLookup.entries(database)) {
            if (!entry.equals(deletedChains()) && !entry.endsWith("lost+found")) {
                PrivateFiles.deleteTree(entry);
            }
        }
        if (FileLookup.exists(database)) {
            DurableDirectories.sync(database);
        }
    }

    boolean has(ChannelId channel) {
        return FileLookup.existsUnchecked(chains().resolve(channel.name()));
    }

    Status status(ChannelId channel) throws IOException {
        ByteString key = STATUS.concat(ByteString.copyFromUtf8(channel.name()));
        List<LevelDbFiles.Entry> versions = new ArrayList<>();
        LevelDbFiles.read(root.resolve("ledgersData/ledgerProvider"), entry -> {
            if (entry.key().equals(key)) {
                versions.add(entry);
            }
        });
        return versions.stream()
                .max(Comparator.comparingLong(LevelDbFiles.Entry::sequence))
                .map(newest -> newest.value().map(GoPeerFolder::status).orElse(Status.INCOMPLETE))
                .orElse(Status.ACTIVE);
    }

    private static Status status(ByteString metadata) {
        if (metadata.isEmpty() || metadata.byteAt(0) != STATUS_TAG) {
            return Status.ACTIVE;
        }
        return metadata.size() > 1 && metadata.byteAt(1) == INACTIVE ? Status.PAUSED : Status.INCOMPLETE;
    }

    BlockFiles blocks(ChannelId channel, long from) throws IOException {
        return BlockFiles.open(chains().resolve(channel.name()), from);
    }

    List<Path> blockFiles(ChannelId channel) throws IOException {
        return BlockFiles.in(chains().resolve(channel.name()));
    }

    /** The height of a channel's block files; only the last of them is read. */
    long height(ChannelId channel) throws IOException {
        return BlockFiles.height(chains().resolve(channel.name()));
    }

    long firstBlock(ChannelId channel) throws IOException {
        return BlockFiles.first(chains().resolve(channel.name()));
    }

    /** The height that Fabric's own {@code peer node rollback} or {@code reset} has recorded. */
    PreResetHeight preResetHeight(ChannelId channel) {
        return new PreResetHeight(chains().resolve(channel.name()));
    }

    Path transientStore() {
        return root.resolve("transientstore");
    }

    /** The first block for which the Go peer looks for private data. After its own rollback, its private data store is ahead of its blocks. */
    long privateDataHeight(ChannelId channel) throws IOException {
        long height = has(channel) ? height(channel) : 0;
        for (ByteString lastBlock : currentPrivateRows(channel + "\0\1").values()) {
            long last = LevelDbFiles.decode(
                            root.resolve("ledgersData/pvtdataStore"),
                            DamageHandler.FAIL,
                            lastBlock.newCodedInput()::readRawVarint64)
                    .orElseThrow();
            height = Math.max(height, last + 1);
        }
        return height;
    }

    Path expirySchedule() {
        return root.resolve("ledgersData/bookkeeper");
    }

    /**
     * Reads the write sets without which the Go peer has committed their blocks, from its two lists for members and its list for other
     * collections. A key has the block number and the collection, in either order.
     */
    void readMissingSets(ChannelId channel, ScratchRows scratch, Consumer<SetId> reader) throws IOException {
        for (String list : List.of("\4", "\10", "\5")) {
            LevelDbFiles.readCurrent(
                    root.resolve("ledgersData/pvtdataStore"),
                    ByteString.copyFromUtf8(channel + "\0" + list),
                    scratch,
                    UnaryOperator.identity(),
                    (key, bits) -> readMissingRow(key, !list.equals("\5"), bits, reader));
        }
    }

    /** As {@link #readMissingSets}, for the two lists for members. It needs no scratch space. */
    void readMissingSetsOfMember(ChannelId channel, Consumer<SetId> reader) throws IOException {
        for (String list : List.of("\4", "\10")) {
            currentPrivateRows(channel + "\0" + list)
                    .forEach((key, bits) -> readMissingRow(afterList(channel, key), true, bits, reader));
        }
    }

    /** Reads the write sets of a collection that the Go peer was not entitled to. */
    void readWithheldSets(ChannelId channel, Space collection, Consumer<SetId> reader) throws IOException {
        currentPrivateRows(channel + "\0\5" + collection.namespace().toStringUtf8() + "\0"
                        + collection.collection().toStringUtf8() + "\0")
                .forEach((key, bits) -> readMissingRow(afterList(channel, key), false, bits, reader));
    }

    private static ByteString afterList(ChannelId channel, ByteString key) {
        return key.substring(channel.bytes().size() + 2);
    }

    private static void readMissingRow(ByteString key, boolean isBlockFirst, ByteString bits, Consumer<SetId> reader) {
        Space collection = collection(isBlockFirst ? key.substring(reversedSize(key)) : key);
        long block = reversed(isBlockFirst ? key : afterCollection(key));
        // The bit set of the transactions has its length before its words.
        BitSet.valueOf(bits.substring(Long.BYTES).asReadOnlyByteBuffer().asLongBuffer()).stream()
                .forEach(index -> reader.accept(new SetId(new Height(block, index), collection)));
    }

    /** Returns all definitions of each collection, the newest first. A key has the chaincode, a fixed word and the complement of the block number. */
    Map<Space, List<Definition.Collection>> collectionHistory(ChannelId channel) throws IOException {
        ByteString prefix = ByteString.copyFromUtf8(channel + "\0slscc\0");
        Map<ByteString, ByteString> rows = new TreeMap<>(KeyOrder.BYTES);
        rows.putAll(LevelDbFiles.current(root.resolve("ledgersData/configHistory"), prefix));
        Map<Space, List<Definition.Collection>> history = new HashMap<>();
        rows.forEach((key, collections) -> {
            ByteString chaincode = key.substring(prefix.size(), key.size() - "~collection".length() - Long.BYTES);
            CollectionHistory.all(collections, chaincode)
                    .forEach((name, definition) -> history.computeIfAbsent(
                                    new Space(chaincode, name), first -> new ArrayList<>())
                            .add(definition));
        });
        return history;
    }

    /** Reads the complement of a number, which is written without its leading bytes of ones and after their count. */
    private static long reversed(ByteString bytes) {
        return ~number(bytes.substring(1, reversedSize(bytes)), -1);
    }

    private static int reversedSize(ByteString bytes) {
        return 1 + Long.BYTES - bytes.byteAt(0);
    }

    /** Reads a chaincode's name, a zero and a collection's name, which ends with another zero or with the key. */
    private static Space collection(ByteString key) {
        ByteString chaincode = untilZero(key);
        return new Space(
                chaincode, untilZero(key.substring(chaincode.size() + 1).concat(ByteString.copyFrom(new byte[1]))));
    }

    private static ByteString afterCollection(ByteString key) {
        Space collection = collection(key);
        return key.substring(
                collection.namespace().size() + collection.collection().size() + 2);
    }

    /** Reads the transactions that have purged keys, each with the hash of a key. */
    void readPurges(ChannelId channel, BiConsumer<SetId, ByteString> reader) throws IOException {
        readRows(
                "ledgersData/pvtdataStore",
                channel + "\0e",
                DamageHandler.FAIL,
                ofPairs(reader),
                (key, place) ->
                        List.of(Map.entry(new SetId(Height.parse(place), collection(key)), afterCollection(key))));
    }

    private Map<ByteString, ByteString> currentPrivateRows(String prefix) throws IOException {
        return LevelDbFiles.current(root.resolve("ledgersData/pvtdataStore"), ByteString.copyFromUtf8(prefix));
    }

    /** The keys of these rows are the place of the transaction, the chaincode, a zero and the collection. */
    void readCommittedSets(ChannelId channel, BiConsumer<SetId, ByteString> reader, DamageHandler handler)
            throws IOException {
        readRows("ledgersData/pvtdataStore", channel + "\0\2", handler, ofPairs(reader), (key, value) -> {
            // Each of the place's two numbers has its length before it.
            int middle = 1 + key.byteAt(0);
            int end = middle + 1 + key.byteAt(middle);
            CollectionPvtReadWriteSet set = CollectionPvtReadWriteSet.parseFrom(value);
            Space collection = new Space(untilZero(key.substring(end)), set.getCollectionNameBytes());
            return List.of(Map.entry(new SetId(Height.parse(key.substring(0, end)), collection), set.getRwset()));
        });
    }

    /** Reads the private values in the state database, unless that is a CouchDB. The keys are {@code CHAINCODE$$pCOLLECTION}, a zero and the key. */
    void readPrivateState(ChannelId channel, Consumer<PlainValue> reader, DamageHandler handler) throws IOException {
        readRows("ledgersData/stateLeveldb", channel + "\0d", handler, reader, (key, row) -> {
            ByteString space = untilZero(key);
            String[] names = space.toStringUtf8().split("\\$\\$p", 2);
            if (names.length == 2) {
                Space collection = new Space(ByteString.copyFromUtf8(names[0]), ByteString.copyFromUtf8(names[1]));
                List<ByteString> values =
                        UnknownFieldSet.parseFrom(row).getField(STATE_VALUE).getLengthDelimitedList();
                return values.stream()
                        .map(value -> new PlainValue(collection, key.substring(space.size() + 1), value))
                        .toList();
            }
            return List.of();
        });
    }

    /**
     * The names and sizes of the files that hold private data. They change whenever a Go peer runs, because it begins a new log in each database
     * that it opens.
     */
    String privateFiles() throws IOException {
        StringBuilder list = new StringBuilder();
        for (String database : List.of("ledgersData/pvtdataStore", "transientstore")) {
            for (Path file : LevelDbFiles.withEntries(root.resolve(database))) {
                list.append(database + "/" + file.getFileName() + " " + Files.size(file) + "\n");
            }
        }
        return list.toString();
    }

    /**
     * The key of such a row is the transaction's id, a zero, a random id, a zero and the endorser's height. A zero precedes the message in the
     * value. The message has the height only if the Go peer was the endorser.
     */
    void readUncommittedSets(ChannelId channel, Consumer<PrivateWriteSet> reader, DamageHandler handler)
            throws IOException {
        readRows("transientstore", channel + "\0P\0", handler, reader, (key, value) -> {
            ByteString transaction = untilZero(key);
            ByteString rest = key.substring(transaction.size() + 1);
            long height = number(rest.substring(untilZero(rest).size() + 2), 0);
            TxPvtReadWriteSetWithConfigInfo entry = TxPvtReadWriteSetWithConfigInfo.parseFrom(value.substring(1));
            return PrivateWriteSet.split(
                    transaction, entry.toBuilder().setEndorsedAt(height).build());
        });
    }

    /** Reads a big-endian number whose leading bytes are those of {@code start}. */
    private static long number(ByteString bytes, long start) {
        long number = start;
        for (byte next : bytes.toByteArray()) {
            number = (number << Byte.SIZE) | Byte.toUnsignedLong(next);
        }
        return number;
    }

    private interface RowDecoder<T> {
        T decode(ByteString keyAfterPrefix, ByteString value) throws IOException;
    }

    /** The reader runs apart from the decoder, so that its failures never pass for damage. */
    private <T> void readRows(
            String database, String prefix, DamageHandler handler, Consumer<T> reader, RowDecoder<List<T>> decoder)
            throws IOException {
        ByteString start = ByteString.copyFromUtf8(prefix);
        Path directory = root.resolve(database);
        LevelDbFiles.Reader ofWrites = entry -> {
            if (entry.value().isPresent()) {
                LevelDbFiles.decode(
                                directory,
                                handler,
                                () -> decoder.decode(
                                        entry.key().substring(start.size()),
                                        entry.value().orElseThrow()))
                        .ifPresent(items -> items.forEach(reader));
            }
        };
        LevelDbFiles.read(directory, start, ofWrites, handler);
    }

    private static Consumer<Map.Entry<SetId, ByteString>> ofPairs(BiConsumer<SetId, ByteString> reader) {
        return pair -> reader.accept(pair.getKey(), pair.getValue());
    }

    private static ByteString untilZero(ByteString text) {
        int end = 0;
        while (text.byteAt(end) != 0) {
            end++;
        }
        return text.substring(0, end);
    }
}
