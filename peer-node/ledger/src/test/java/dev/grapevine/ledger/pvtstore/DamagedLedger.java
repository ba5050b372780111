package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.space;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.Manifest;
import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.pvtstore.PrivateDataChannel.Proposed;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.BlockSupply;
import dev.grapevine.ledger.repair.LedgerRepair;
import dev.grapevine.ledger.repair.RepairOutcome;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.snapshot.SnapshotWriter;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;

/** A peer's directory whose ledger has a file of every kind, to be damaged. Its oldest backup and a snapshot are from the middle of its life. */
record DamagedLedger(Path data) {
    static final String PURGED = "a purged secret";
    static final ValidationSettings SETTINGS = new ValidationSettings(
            StateDatabase.LEVELDB,
            SignatureProvider.fastest(),
            Runnable::run,
            new PrivateDataSettings(new MspId(PrivateDataChannel.ORG1), 1000));

    private static final int KEYS = 12;
    private static final ByteString BASIC = ByteString.copyFromUtf8("basic");

    /** Writes the ledger in two runs, so that the first is in tables and the second in the WAL. */
    static DamagedLedger create(Path data) throws IOException {
        DamagedLedger ledger = new DamagedLedger(data);
        Path folder = Files.createDirectories(ledger.database().getParent());
        try (IndexedChannel indexed = new IndexedChannel(folder)) {
            PrivateDataChannel channel = indexed.channel;
            indexed.declare("{\"index\":{\"fields\":[\"text\"]}}");
            indexed.build();
            channel.write("ours", set("purged", PURGED, "spared", "beside the purged key"));
            channel.write("short", set("brief", "expires"));
            channel.writeWithout("ours", set("absent", "nobody has pushed this"));
            write(channel, 0, KEYS);
            channel.purge("ours", "purged");
            channel.write("short", set("young", "expires later"));
            channel.push("pending", "ours", set("pending", "acknowledged").toByteString());
            channel.chain.write((open, batch) -> batch.put(open.of(Table.GO_RESULTS), Keys.number(0), new byte[1]));
            channel.chain.write((open, batch) -> batch.put(open.of(Table.REASONS), new byte[12], new byte[0]));
            channel.chain.sync();
            channel.chain.run(RocksTables::flush);
        }
        ledger.backUp();
        try (PrivateDataChannel channel = new PrivateDataChannel(folder, 1000).skipping(100)) {
            try (StoreView view = channel.store.view()) {
                SnapshotWriter.write(
                        ledger.snapshot(),
                        NAME,
                        channel.chain.lastBlock(channel.height() - 1),
                        view,
                        StateDatabase.LEVELDB,
                        FabricRules.ORIGINAL);
            }
            write(channel, KEYS - 2, KEYS);
            channel.chain.sync();
        }
        return ledger;
    }

    /** Each value takes most of a page, so that a table has several. */
    private static void write(PrivateDataChannel channel, int first, int end) {
        for (int key = first; key < end; key++) {
            String text = "{\"text\":\"" + ("block " + channel.height() + " ").repeat(200) + "\"}";
            KVRWSet secret = set("k" + key, text);
            Proposed transaction =
                    channel.propose(basic().write("k" + key, text).writePrivate("ours", secret));
            channel.push(transaction.id(), "ours", secret.toByteString());
            channel.commit(transaction);
        }
    }

    DamagedLedger copyTo(Path target) throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        target.resolve(data.relativize(file)),
                        StandardCopyOption.COPY_ATTRIBUTES,
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return new DamagedLedger(target);
    }

    Path database() {
        return data.resolve("ledgers").resolve(NAME.name()).resolve("chain");
    }

    Path snapshot() {
        return data.resolve("snapshot");
    }

    BackupDirectory backups() {
        return new BackupDirectory(data.resolve("backups"));
    }

    LedgerDirectory directory() throws IOException {
        return LedgerDirectory.open(data.resolve("ledgers"), Meters.NONE);
    }

    /** Makes a backup that displaces the one before it. */
    Manifest backUp() throws IOException {
        try (LedgerDirectory ledgers = directory()) {
            return new PeerBackup(data, ledgers, backups(), 1, (name, conditions) -> {})
                    .ofStopped(Optional.empty(), Progress.NONE)
                    .manifest();
        }
    }

    /** Works on an open ledger. */
    interface Use<T> {
        T with(RocksLedger ledger) throws IOException;
    }

    <T> T open(Use<T> use) throws IOException {
        try (LedgerDirectory ledgers = directory();
                RocksLedger ledger = ledgers.open(NAME, new VirtualTime(1).newNode(), SETTINGS)) {
            return use.with(ledger);
        }
    }

    RepairOutcome repair(Beginning beginning, BlockSupply supply, Progress progress) throws IOException {
        return new LedgerRepair(NAME, database(), SETTINGS, supply).run(beginning, Long.MAX_VALUE, progress);
    }

    /** Names the questions that clients and peers can ask of a ledger of this height. */
    static SortedMap<String, Function<RocksLedger, Object>> questions(long height) {
        SortedMap<String, Function<RocksLedger, Object>> questions = new TreeMap<>();
        LongStream.range(0, height).forEach(number -> {
            questions.put("block " + number, ledger -> ledger.chain().block(number));
            questions.put(
                    "index of block " + number,
                    ledger -> ledger.chain().block(number).map(block -> indexed(ledger.chain(), block)));
            questions.put(
                    "write set " + number,
                    ledger -> ledger.privateData().orElseThrow().set(new Height(number, 0), space("ours")));
        });
        Stream.concat(IntStream.range(0, KEYS).mapToObj(key -> "k" + key), Stream.of("purged", "spared", "absent"))
                .forEach(name -> {
                    ByteString key = ByteString.copyFromUtf8(name);
                    questions.put(
                            "state " + name, ledger -> ledger.currentState().get(Space.ofPublic("basic"), key));
                    questions.put(
                            "history " + name, ledger -> ledger.currentState().history(BASIC, key, 100, 1 << 20));
                    questions.put(
                            "secret " + name,
                            ledger -> ledger.privateData().orElseThrow().value(space("ours"), key));
                });
        questions.put(
                "secret young",
                ledger -> ledger.privateData().orElseThrow().value(space("short"), ByteString.copyFromUtf8("young")));
        questions.put(
                "secret brief",
                ledger -> ledger.privateData().orElseThrow().value(space("short"), ByteString.copyFromUtf8("brief")));
        questions.put(
                "state range",
                ledger -> ledger.currentState().range(BASIC, ByteString.EMPTY, ByteString.EMPTY, 100, 1 << 20));
        questions.put("state commit hash", ledger -> ledger.currentState().savepoint());
        questions.put("push", ledger -> pushed(ledger));
        return questions;
    }

    private static List<Object> indexed(Chain chain, ByteString bytes) {
        Block block = parse(bytes);
        return List.of(
                chain.blockByHash(BlockHash.ofHeader(block.getHeader())),
                chain.position(TransactionParser.id(block.getData().getData(0)).toStringUtf8()));
    }

    private static List<PvtDataElement> pushed(RocksLedger ledger) {
        PvtDataDigest wanted = PrivateDataChannel.digest("ours", new Height(1000, 0))
                .setTxId("pending")
                .build();
        return ledger.privateData().orElseThrow().find(List.of(wanted), policy -> true, 1 << 20);
    }

    static Block parse(ByteString block) {
        try {
            return Block.parseFrom(block);
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}
