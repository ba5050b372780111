package dev.grapevine.services;

import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.archive.ArchiveAccess;
import dev.grapevine.ledger.archive.ObjectStore;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.ChaincodeStatus;
import dev.grapevine.services.admin.LedgerOperations;
import dev.grapevine.services.admin.LocalAdmin;
import dev.grapevine.services.admin.PeerAdmin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;

/** A peer with the ledger of a real channel, to which a test commits block by block. */
public final class RecordedLedger implements AutoCloseable {
    public static final String NAME = RecordedChain.CHANNEL.name();
    public static final List<Block> BLOCKS = RecordedChain.blocks();
    static final ChannelConfig CONFIG =
            ChannelConfig.ofBlock(BLOCKS.get(0), SignatureProvider.fastest()).value();
    private static final ValidationSettings VALIDATION = new ValidationSettings(
                    StateDatabase.LEVELDB, SignatureProvider.fastest(), ForkJoinPool.commonPool())
            .with(RecordedChain.RELEASE);

    public final ScriptedPeer peer = new ScriptedPeer();
    public final ServedChannels channels;

    private final NetworkTrust trust = new NetworkTrust(CONFIG.application()
            .organisation(new MspId("Org1MSP"))
            .orElseThrow()
            .msp());
    private final TestChain chain = new TestChain(RecordedChain.CHANNEL);
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private final ExecutorService executor = Executors.newFixedThreadPool(2);
    private final Optional<ArchiveAccess> archive;
    private final LedgerDirectory directory;
    private final RocksLedger stored;

    /** Begins with the genesis block. */
    public RecordedLedger(Path folder) throws IOException {
        this(folder, null, VALIDATION);
    }

    private RecordedLedger(Path folder, @Nullable Snapshot snapshot, ValidationSettings validation) throws IOException {
        this(folder, snapshot, validation, Optional.empty());
    }

    private RecordedLedger(
            Path folder, @Nullable Snapshot snapshot, ValidationSettings validation, Optional<ObjectStore> store)
            throws IOException {
        archive = store.map(ArchiveAccess::of);
        directory = LedgerDirectory.open(folder, folder.resolve("+snapshots"), archive, Meters.NONE);
        if (snapshot == null) {
            directory.create(RecordedChain.CHANNEL, BLOCKS.get(0).toByteString());
        } else {
            directory.create(snapshot, VALIDATION);
        }
        stored = directory.open(RecordedChain.CHANNEL, loop, validation);
        trust.apply(RecordedChain.CHANNEL, CONFIG, 0);
        channels = new ServedChannels(folder, directory.lifecycles());
        channels.add(new ServedChannel(stored, executor, trust, peer));
        // The peer has no state until another thread has validated the genesis block.
        commit((int) stored.chain().height());
    }

    /** A peer that has joined with the snapshot after the last block. */
    public static RecordedLedger ofSnapshot(Path folder) throws IOException {
        Path files = Files.createDirectories(folder.resolve("snapshot"));
        for (var file : RecordedChain.snapshot().entrySet()) {
            Files.write(files.resolve(file.getKey()), file.getValue().toByteArray());
        }
        return new RecordedLedger(folder.resolve("ledgers"), Snapshot.open(files), VALIDATION);
    }

    /** Returns a peer of this height that has pruned all blocks but the last into an archive. */
    public static RecordedLedger archived(Path folder, ObjectStore store, int height) throws IOException {
        RecordedLedger ledger = new RecordedLedger(folder, null, VALIDATION, Optional.of(store));
        ledger.commit(height);
        ledger.stored.pruner().prune(height - 1, Optional.empty(), Progress.NONE);
        return ledger;
    }

    /** A peer that keeps private data. */
    public static RecordedLedger withPrivateData(Path folder) throws IOException {
        PrivateDataSettings kept = new PrivateDataSettings(new MspId("Org1MSP"), 1000);
        return new RecordedLedger(
                folder,
                null,
                new ValidationSettings(VALIDATION.database(), VALIDATION.provider(), VALIDATION.workers(), kept)
                        .with(RecordedChain.RELEASE));
    }

    /** A peer whose validation has stopped at the genesis block. */
    public static RecordedLedger withoutState(Path folder) throws IOException {
        Executor broken = task -> {
            throw new UndecidableException("the test forbids it");
        };
        return new RecordedLedger(
                folder, null, new ValidationSettings(VALIDATION.database(), VALIDATION.provider(), broken));
    }

    /** Commits blocks up to this height and waits for their verdicts. */
    public void commit(int height) {
        CompletableFuture<Boolean> settled = new CompletableFuture<>();
        Runnable check = () -> {
            if (stored.settledHeight() == height) {
                settled.complete(true);
            }
        };
        Runnable unsubscribe = stored.onChange(check);
        for (Block block : BLOCKS.subList((int) stored.chain().height(), height)) {
            stored.append(chain.signed(block), failure -> {
                if (failure != null) {
                    settled.completeExceptionally(failure);
                }
            });
        }
        check.run();
        settled.orTimeout(60, TimeUnit.SECONDS).join();
        unsubscribe.run();
    }

    /** The administration of this peer, whose only chaincode is "shop". */
    public PeerAdmin admin(LedgerOperations operations) {
        List<ChaincodeStatus> shop =
                List.of(ChaincodeStatus.newBuilder().setName("shop").build());
        return new LocalAdmin(channels, peer, peer, channel -> shop, operations, executor);
    }

    /** The two threads on which the ledger is read. */
    public Executor serviceThreads() {
        return executor;
    }

    /** Puts the same configuration in force under a later sequence. */
    public void reconfigure() {
        trust.apply(
                RecordedChain.CHANNEL,
                ChannelConfig.of(
                                RecordedChain.CHANNEL,
                                CONFIG.message().toBuilder()
                                        .setSequence(CONFIG.sequence() + 1)
                                        .build(),
                                SignatureProvider.fastest())
                        .value(),
                0);
    }

    /** The id of a transaction that is in the channel, sooner or later. */
    public static String id(int block, int index) {
        return TransactionParser.id(BLOCKS.get(block).getData().getData(index)).toStringUtf8();
    }

    @Override
    public void close() {
        stored.close();
        directory.close();
        archive.ifPresent(ArchiveAccess::close);
        loop.close();
        executor.shutdownNow();
    }
}
