package dev.grapevine.ledger.archive;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.RecordingMeters;
import dev.grapevine.proto.admin.RebindRequest;
import dev.grapevine.proto.admin.RebindResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.Payload;

/** One peer's ledger with a configured archive. Its blocks have metadata of their own, as if each peer had its own orderer. */
final class ArchivingLedger implements AutoCloseable {
    private static final HandmadeChannel CHANNEL = new HandmadeChannel();
    private static final ValidationSettings SETTINGS =
            new ValidationSettings(StateDatabase.LEVELDB, SignatureProvider.fastest(), Runnable::run);

    final RecordingMeters meters = new RecordingMeters();

    private final Path directory;
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private final TestChain orderer = new TestChain(NAME);
    private Optional<ArchiveAccess> access;
    private LedgerDirectory ledgers;
    private RocksLedger ledger;

    ArchivingLedger(Path directory, ObjectStore store) throws IOException {
        this.directory = directory;
        open(Optional.of(ArchiveAccess.of(store)));
        appendAll(List.of());
    }

    /** Returns another peer that has joined from a snapshot of this one. */
    ArchivingLedger joinFromSnapshot(Path other, ObjectStore store) throws IOException {
        try (LedgerDirectory created = LedgerDirectory.open(other, other.resolve("+snapshots"), Meters.NONE)) {
            created.create(Snapshot.open(ledger.snapshots().takeNow().join()), SETTINGS);
        }
        return new ArchivingLedger(other, store);
    }

    private void open(Optional<ArchiveAccess> archive) throws IOException {
        access = archive;
        ledgers = LedgerDirectory.open(directory, directory.resolve("+snapshots"), access, meters);
        if (!ledgers.contains(NAME)) {
            ledgers.create(NAME, CHANNEL.genesis().toByteString());
        }
        ledger = ledgers.open(NAME, loop, SETTINGS);
    }

    void restart(Optional<ArchiveAccess> archive) throws IOException {
        stop();
        open(archive);
    }

    void restart(ObjectStore store) throws IOException {
        restart(Optional.of(ArchiveAccess.of(store)));
    }

    RocksLedger ledger() {
        return ledger;
    }

    ServedBlocks blocks() {
        return ledger.blocks();
    }

    /** Commits blocks that are the same on every peer. Each has two invalid transactions. */
    void commit(int count) {
        appendAll(Collections.nCopies(count, "a text that repeats ".repeat(100)));
    }

    /** Commits a block for each text, and waits for the validation. */
    void appendAll(List<String> texts) {
        store(texts);
        await(() -> ledger.validatedHeight() == ledger.chain().height()
                && ledger.settledHeight() == ledger.chain().height());
    }

    /** Appends a block for each text, and waits until they are durable. */
    void store(List<String> texts) {
        long number = ledger.chain().height();
        ByteString previous = ledger.chain().info().currentHash();
        CompletableFuture<Optional<Throwable>> last = CompletableFuture.completedFuture(Optional.empty());
        for (String text : texts) {
            VerifiedBlock plain =
                    orderer.of(number, previous, transaction(number + "a", text), transaction(number + "b", ""));
            Block.Builder own = plain.block().toBuilder();
            own.getMetadataBuilder()
                    .addMetadata(ByteString.EMPTY)
                    .addMetadata(ByteString.EMPTY)
                    .addMetadata(copyFromUtf8(String.valueOf(directory.getFileName())));
            CompletableFuture<Optional<Throwable>> appended = new CompletableFuture<>();
            ledger.append(
                    orderer.verified(number++, own.build().toByteString()),
                    failure -> appended.complete(Optional.ofNullable(failure)));
            previous = plain.headerHash();
            last = appended;
        }
        assertThat(last.join()).isEmpty();
    }

    private static ByteString transaction(String id, String text) {
        ChannelHeader header = ChannelHeader.newBuilder()
                .setType(3)
                .setChannelId(NAME.name())
                .setTxId(id)
                .build();
        Payload payload = Payload.newBuilder()
                .setHeader(Header.newBuilder().setChannelHeader(header.toByteString()))
                .setData(copyFromUtf8(text))
                .build();
        return Envelope.newBuilder()
                .setPayload(payload.toByteString())
                .setSignature(copyFromUtf8("signed"))
                .build()
                .toByteString();
    }

    static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(Thread.interrupted()).as("the test has timed out").isFalse();
            LockSupport.parkNanos(1_000_000);
        }
    }

    void prune(long below) throws IOException {
        ledger.pruner().prune(below, Optional.empty(), Progress.NONE);
    }

    /** Checks the archive as a peer does at its start and every minute, and returns the mismatch. */
    Optional<String> review() throws IOException {
        blocks().binding().review(Progress.NONE);
        return ledger.conditions().detail(Condition.LACKS_ARCHIVE);
    }

    RebindResult rebind(boolean acceptLoss) throws IOException {
        return ledger.pruner()
                .rebind(RebindRequest.newBuilder().setAcceptLoss(acceptLoss).build(), Progress.NONE);
    }

    /** Reads one block as a client would. */
    Optional<ByteString> block(long number) {
        return read(blocks().reader(), number);
    }

    /** Reads all blocks that the peer serves, as a stream would. */
    List<ByteString> all() {
        try (BlockReader reader = blocks().streamReader(BlockMemory.LEDGER)) {
            return LongStream.range(blocks().first(), ledger.chain().height())
                    .mapToObj(number -> read(reader, number).orElseThrow())
                    .toList();
        }
    }

    static Optional<ByteString> read(BlockReader reader, long number) {
        try {
            return BlockPendingException.awaiting(() -> reader.block(number), Runnable::run)
                    .join();
        } catch (CompletionException e) {
            throw (RuntimeException) e.getCause();
        }
    }

    /** Returns the detail of the archive's condition. */
    Optional<String> failure() {
        return ledger.conditions().detail(Condition.ARCHIVE_FAILING);
    }

    private void stop() {
        ledger.close();
        ledgers.close();
        access.ifPresent(ArchiveAccess::close);
    }

    @Override
    public void close() {
        stop();
        loop.close();
    }
}
