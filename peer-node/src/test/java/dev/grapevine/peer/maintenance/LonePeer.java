package dev.grapevine.peer.maintenance;

import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.InPlaceRestore;
import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.ledger.backup.Restore;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.privatedata.OldCopies;
import dev.grapevine.ledger.privatedata.OldCopies.Order;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.BlockSupply;
import dev.grapevine.ledger.repair.LedgerRepair;
import dev.grapevine.ledger.rocks.ChannelMarks.Mark;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.PreResetHeight;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.migration.takeover.PrivateDataTakeover;
import dev.grapevine.migration.takeover.Takeover;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.ErasureStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A peer's directory and ledger without a network, and its operator's commands. No other peer has its private data. */
final class LonePeer implements AutoCloseable {
    private static final MspId ORG1 = new MspId("Org1MSP");
    private static final ValidationSettings SETTINGS = new ValidationSettings(
            StateDatabase.LEVELDB, SignatureProvider.fastest(), Runnable::run, new PrivateDataSettings(ORG1, 1000));
    private static final Pattern ITEM = Pattern.compile("<(secret|block) [0-9a-f ]+>");

    /** Blocks are stored compressed, so this file in a directory that is set aside lists them. It is deleted with the directory. */
    private static final String BLOCK_LIST = "listed-blocks";

    final PrivateChain chain = new PrivateChain();
    final Path data;
    private final BackupDirectory backups;
    private final Path root;
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private final Map<Long, List<PrivateChain.Entry>> backedUp = new HashMap<>();
    private final Object erasing = new Object();
    private LedgerDirectory ledgers;
    private RocksLedger ledger;
    private volatile @Nullable RocksLedger served;
    private int snapshots;

    LonePeer(Path root) throws IOException {
        this.root = root;
        this.data = Files.createDirectories(root.resolve("data"));
        this.backups = new BackupDirectory(root.resolve("backups"));
    }

    /** Starts in the directory of a Go peer that has the chain so far. */
    void takeOver() throws IOException {
        chain.writeGoPeer(data);
        Files.write(data.resolve("ledgersData/chains/chains/" + NAME).resolve(BLOCK_LIST), blocksFrom(0));
        whileStopped(stopped -> stopped.takeover().copyChains());
        start();
    }

    void join() throws IOException {
        whileStopped(stopped -> {
            stopped.ledgers().create(NAME, chain.entries.getFirst().block().toByteString());
            return true;
        });
        start();
    }

    private void whileStopped(StoppedLedgers.Work<?> work) throws IOException {
        var unused = StoppedLedgers.change(new StoppedLedgers.Settings(data, ORG1, SettingValues.DEFAULTS), stopped -> {
            stopped.lock().claim();
            return work.run(stopped);
        });
    }

    private void start() throws IOException {
        ledgers = LedgerDirectory.open(LedgerFile.rootIn(data), root.resolve("snapshots" + snapshots++), Meters.NONE);
        new Takeover(data, data.resolve("snapshots"), ledgers, SETTINGS).copyChains();
        OldCopies copies = Erasures.oldCopies(data, backups, NAME, any -> Optional.ofNullable(served));
        ledger = ledgers.open(NAME, loop, SETTINGS.with(purges -> {
            synchronized (erasing) {
                return copies.erase(purges);
            }
        }));
        while (ledger.chain().height() < chain.height()) {
            append(chain.entries.get((int) ledger.chain().height()));
        }
        ledger.caughtUp();
        await(() -> ledger.validatedHeight() == chain.height()
                && Stream.of(Condition.VALIDATING, Condition.SCANNING).noneMatch(ledger.conditions()::has));
        if (!ledgers.marks().has(NAME, Mark.UNJOINED)) {
            join(PrivateDataTakeover.start(data, ledger, loop, task -> new Thread(task).start()));
        }
        served = ledger;
    }

    private void stop() {
        // An erasure may still be deleting files, which the end of a process would stop.
        synchronized (erasing) {
            served = null;
        }
        if (ledger != null) {
            ledger.close();
            ledgers.close();
        }
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(deadline - System.nanoTime()).as("the time left").isPositive();
            LockSupport.parkNanos(1_000_000);
        }
    }

    private static <T> T join(CompletableFuture<T> result) {
        return result.orTimeout(1, TimeUnit.MINUTES).join();
    }

    ChannelPrivateData privateData() {
        return ledger.privateData().orElseThrow();
    }

    /** Endorses the transaction of a block. */
    void endorse(PrivateChain.Entry entry) {
        CompletableFuture<Boolean> kept = new CompletableFuture<>();
        privateData()
                .keepEndorsed(
                        new PrivateWriteSet(
                                ByteString.copyFromUtf8(entry.transaction()),
                                entry.space(),
                                entry.set().toByteString(),
                                ledger.chain().height(),
                                Optional.empty()),
                        (verdict, failure) -> kept.complete(verdict != null && verdict.isAccepted()));
        assertThat(join(kept)).isTrue();
    }

    /** Endorses and commits the chain's last block. */
    void commit(PrivateChain.Entry entry) {
        endorse(entry);
        append(entry);
        await(() -> ledger.validatedHeight() == chain.height());
    }

    private void append(PrivateChain.Entry entry) {
        CompletableFuture<Optional<Throwable>> appended = new CompletableFuture<>();
        ledger.append(
                new TestChain(NAME).signed(entry.block()), failure -> appended.complete(Optional.ofNullable(failure)));
        assertThat(join(appended)).isEmpty();
    }

    boolean hasGenesis() {
        return ledger.chain().first() == 0;
    }

    ErasureStatus erase(Order order) {
        return join(privateData().erasure().request(order));
    }

    long backUp() throws IOException {
        long number = new PeerBackup(data, ledgers, backups, 100, (channel, conditions) -> {})
                .ofRunning(Optional.empty(), any -> Optional.of(ledger), Progress.NONE)
                .manifest()
                .number();
        backedUp.put(number, List.copyOf(chain.entries));
        return number;
    }

    /** @param withOrderer whether the orderer loses the later blocks too, as it must have if the backup is of another history */
    void restore(long number, boolean withOrderer) throws IOException {
        stopAndListBlocks();
        new InPlaceRestore(new Restore(backups, backups.read(number)), data).run(Progress.NONE);
        List<PrivateChain.Entry> old = backedUp.get(number);
        if (withOrderer || !chain.entries.contains(old.getLast())) {
            chain.entries.clear();
            chain.entries.addAll(old);
        }
        endWait();
        start();
    }

    /** The operator ends the wait for blocks that no node has any more. */
    private void endWait() throws IOException {
        var former = new PreResetHeight(LedgerFile.rootIn(data).resolve(NAME.name()));
        if (former.read() > chain.height()) {
            former.delete();
        }
    }

    private void stopAndListBlocks() throws IOException {
        List<String> blocks = blocksFrom(ledger.chain().first());
        stop();
        Files.write(LedgerFile.DATABASE.in(data, NAME).resolve(BLOCK_LIST), blocks);
    }

    /** @param withOrderer whether the removed blocks never return */
    void rollBack(int height, boolean withOrderer) throws IOException {
        stop();
        whileStopped(stopped -> {
            new Rollback(stopped).rollback(NAME.name(), height - 1L);
            return true;
        });
        if (withOrderer) {
            chain.entries.subList(height, chain.height()).clear();
        }
        endWait();
        start();
    }

    private Path snapshot() {
        return join(ledger.snapshots().takeNow());
    }

    void rejoin(boolean fromSnapshot) throws IOException {
        rejoin(fromSnapshot, others -> {});
    }

    /** @param beforeUnjoin gets the {@link #contentsOfOthers} of the stopped peer */
    void rejoin(boolean fromSnapshot, Consumer<Set<String>> beforeUnjoin) throws IOException {
        Optional<Path> snapshot = fromSnapshot ? Optional.of(snapshot()) : Optional.empty();
        stop();
        beforeUnjoin.accept(contentsOfOthers());
        whileStopped(stopped -> {
            stopped.unjoin(NAME.name());
            if (snapshot.isPresent()) {
                stopped.ledgers().create(Snapshot.open(snapshot.get()), SETTINGS);
            } else {
                stopped.ledgers().create(NAME, chain.entries.getFirst().block().toByteString());
            }
            return true;
        });
        start();
    }

    /** Deletes the MANIFEST, and repairs the ledger. */
    void repair(boolean fromSnapshot) throws IOException {
        Beginning beginning = fromSnapshot ? Beginning.snapshot(NAME, snapshot()) : Beginning.GENESIS;
        stopAndListBlocks();
        Path database = LedgerFile.DATABASE.in(data, NAME);
        for (Path file : FileLookup.files(database)) {
            if (file.getFileName().toString().startsWith("MANIFEST")) {
                Files.delete(file);
            }
        }
        whileStopped(stopped -> {
            LedgerRepair repair = new LedgerRepair(NAME, database, SETTINGS, BlockSupply.NONE);
            Repairs.cleanUp(repair, repair.run(beginning, Long.MAX_VALUE, Progress.NONE), Progress.NONE);
            return true;
        });
        start();
    }

    /** Goes on with the files as they are at some moment of an erasure, which is what {@code kill -9} leaves. */
    void kill(Duration intoErasure) throws IOException {
        var unused = privateData().erasure().request(Order.REQUESTED);
        LockSupport.parkNanos(intoErasure.toNanos());
        Map<Path, String> image = files();
        stop();
        PrivateFiles.deleteTree(data);
        for (var file : image.entrySet()) {
            Files.createDirectories(file.getKey().getParent());
            Files.writeString(file.getKey(), file.getValue(), ISO_8859_1);
        }
        start();
    }

    /** Reads all files until two readings agree, and so show one moment. */
    private Map<Path, String> files() throws IOException {
        Optional<Map<Path, String>> before = Optional.empty();
        while (true) {
            Optional<Map<Path, String>> now = readFiles();
            if (now.isPresent() && now.equals(before)) {
                return now.get();
            }
            before = now;
        }
    }

    private Optional<Map<Path, String>> readFiles() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(data)) {
            for (Path file : all.filter(path -> !Files.isDirectory(path)).toList()) {
                files.put(file, Files.readString(file, ISO_8859_1));
            }
            // An interrupted deletion of the Go peer's files is marked by a directory, which may be empty.
            if (Files.exists(data.resolve("ledgersData/chains/deleted"))) {
                files.put(data.resolve("ledgersData/chains/deleted/mark"), "");
            }
            return Optional.of(files);
        } catch (NoSuchFileException | UncheckedIOException deletedMeanwhile) {
            return Optional.empty();
        }
    }

    /** Names the blocks and the private values in the data directory. */
    Set<String> contents() throws IOException {
        Set<String> items = contentsOf(any -> true);
        items.addAll(blocksFrom(ledger.chain().first()));
        return items;
    }

    /** The same without the channel's own directory. */
    Set<String> contentsOfOthers() throws IOException {
        return contentsOf(file -> !file.startsWith(LedgerFile.rootIn(data).resolve(NAME.name())));
    }

    private Set<String> contentsOf(Predicate<Path> which) throws IOException {
        Set<String> items = new TreeSet<>();
        files().forEach((file, text) -> {
            if (which.test(file)) {
                ITEM.matcher(text).results().forEach(item -> items.add(item.group()));
            }
        });
        return items;
    }

    private List<String> blocksFrom(long first) {
        return chain.entries.stream().skip(first).map(LonePeer::blockOf).toList();
    }

    static String blockOf(PrivateChain.Entry entry) {
        ByteString hash = BlockHash.ofHeader(entry.block().getHeader());
        return "<block " + entry.block().getHeader().getNumber() + " " + Hex.of(hash.substring(0, 8)) + ">";
    }

    @Override
    public void close() {
        stop();
        loop.close();
    }
}
