package dev.grapevine.ledger.archive;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Completions;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.VerifiedArchive;
import dev.grapevine.proto.metrics.LedgerMetrics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The blocks that a peer serves in a channel: those of its {@link Chain}, and the pruned ones that its configured archive has. An archived block is
 * checked against the ledger's own hashes, and gets the ledger's own validation result. The methods are thread-safe.
 */
public final class ServedBlocks {
    private static final Logger LOG = LoggerFactory.getLogger(ServedBlocks.class);

    /** A stream fetches this many bytes at once. */
    private static final int READ_AHEAD = 1 << 20;

    private final ChannelId channel;
    private final BlockStore store;
    private final Chain chain;
    private final Optional<ArchiveAccess> access;

    /** State requests and the clients that want a single block share this reader, so that each takes one request to the store. */
    private final Optional<BlockArchive> shared;

    private final Meters.Counter failures;
    private final Runnable onChange;
    private final Admission admission;
    private final AtomicReference<@Nullable ReadFailure> readFailure = new AtomicReference<>();
    private volatile Optional<String> writeFailure = Optional.empty();
    private final ArchiveBinding binding;

    private record ReadFailure(long block, String reason) {}

    /** Decides whether clients may have a block with its validation codes. */
    public interface Admission {
        /**
         * Returns nothing if they may, and otherwise a short wait for the block's validation.
         *
         * @throws NoStateException if waiting will not help
         */
        Optional<CompletableFuture<?>> check(long number);
    }

    /**
     * @param onChange runs whenever {@link #offeredFirst} may have changed
     *
     */
    public ServedBlocks(
            ChannelId channel,
            BlockStore store,
            Chain chain,
            Optional<ArchiveAccess> access,
            Meters meters,
            Runnable onChange,
            Admission admission) {
        this.channel = channel;
        this.store = store;
        this.chain = chain;
        this.access = access;
        this.shared = access.map(configured -> configured.sharedArchiveOf(channel));
        this.failures = LedgerMetrics.LEDGER_ARCHIVE_FAILURES.in(meters, channel.name());
        this.onChange = onChange;
        this.admission = admission;
        this.binding = new ArchiveBinding(
                channel, store, chain, access, failures, (fault, block) -> readFailed(block, fault), onChange);
        store.conditions().derive(Condition.LACKS_FIRST_BLOCKS, () -> BlockStore.missingBeginning(first()));
        store.conditions()
                .derive(
                        Condition.ARCHIVE_FAILING,
                        () -> Optional.ofNullable(readFailure.get())
                                .map(ReadFailure::reason)
                                .or(binding::failure)
                                .or(() -> writeFailure));
    }

    /** Returns the number of the first block that is served. */
    public long first() {
        long local = chain.first();
        return access.isPresent() ? Math.min(binding.note().first(), local) : local;
    }

    /** Returns the first block that other peers should ask for. They turn to another source while the archive fails. */
    public long offeredFirst() {
        return readFailure.get() == null ? first() : chain.first();
    }

    /** Returns whether a block is served, but only from the archive. The number is unsigned. */
    public boolean isArchived(long number) {
        return number >= first() && number < chain.first();
    }

    BlockArchive shared() {
        return shared.orElseThrow();
    }

    Optional<CompletableFuture<?>> admit(long number) {
        return admission.check(number);
    }

    ChannelId channel() {
        return channel;
    }

    Chain local() {
        return chain;
    }

    /** Returns the configured archive. */
    public Optional<BlockArchive> archive() {
        return access.map(configured -> configured.archiveOf(channel));
    }

    /** Returns a reader for a client that wants a single block or transaction. */
    public BlockReader reader() {
        return new BlockReader(this, store, BlockMemory.CLIENT, 0);
    }

    /** Returns a reader that reads ahead. Close it. */
    public BlockReader streamReader(BlockMemory memory) {
        return new BlockReader(this, store, memory, READ_AHEAD);
    }

    /** Fetches one or more consecutive blocks for a client. The first must be {@link #isArchived}. */
    public CompletableFuture<List<ByteString>> fetch(long first, long last, long maxBytes) {
        return fetch(shared(), first, last, maxBytes, BlockMemory.CLIENT);
    }

    CompletableFuture<List<ByteString>> fetch(
            BlockArchive archive, long first, long last, long maxBytes, BlockMemory memory) {
        return access.orElseThrow()
                .start(() -> read(archive, first, last, maxBytes, memory))
                .exceptionallyCompose(failure -> {
                    Throwable cause = Completions.cause(failure);
                    if (cause instanceof IOException fault) {
                        readFailed(first, fault);
                    }
                    return CompletableFuture.failedFuture(
                            cause instanceof IOException || cause instanceof RejectedExecutionException
                                    ? new ArchiveUnavailableException(channel, first)
                                    : failure);
                });
    }

    private List<ByteString> read(BlockArchive archive, long first, long last, long maxBytes, BlockMemory memory)
            throws IOException {
        List<ByteString> blocks = new ArrayList<>();
        int count = archive.read(
                first,
                Math.min(last, chain.first() - 1),
                maxBytes,
                memory,
                (number, block) -> blocks.add(
                        store.served(BlockRemains.restore(store, number, block, BlockRemains.read(store, number)))));
        ReadFailure failure = readFailure.get();
        if (failure != null && first <= failure.block() && failure.block() < first + count) {
            recover(failure);
        }
        return blocks;
    }

    private void readFailed(long block, IOException fault) {
        failures.increment();
        String reason = "block " + block + " cannot be read: " + Printable.reason(fault);
        if (readFailure.getAndSet(new ReadFailure(block, reason)) == null) {
            LOG.error("The archive is failing: channel={} reason={}", channel, reason);
            onChange.run();
        }
    }

    private void recover(ReadFailure failure) {
        if (readFailure.compareAndSet(failure, null)) {
            LOG.info("The archive can be read again: channel={} block={}", channel, failure.block());
            onChange.run();
        }
    }

    /** Tries the block again that could not be read, since other peers no longer ask for it. It does not wait for the result. */
    public void probe() {
        ReadFailure failure = readFailure.get();
        if (failure != null && isArchived(failure.block())) {
            CompletableFuture<?> unused = fetch(failure.block(), failure.block(), 0);
        } else if (failure != null) {
            recover(failure);
        }
    }

    /**
     * Reads all archived blocks on the calling thread, and returns the first one.
     *
     * @throws IOException if one of them cannot be read
     */
    public Optional<ByteString> readAll(Progress progress) throws IOException {
        return readFrom(0, progress, (next, bytes) -> {});
    }

    /** Is told how far a read of the archive has come. */
    public interface Reading {
        void advanced(long nextBlock, long bytes);
    }

    private Optional<ByteString> readFrom(long start, Progress progress, Reading reading) throws IOException {
        Optional<ByteString> oldest = Optional.empty();
        Optional<BlockArchive> archive = archive();
        for (long number = Math.max(start, first()); number < chain.first(); ) {
            progress.report(channel + ": checked " + number + " of " + chain.first() + " archived blocks");
            try {
                long next = number;
                List<ByteString> blocks = binding.await(
                        () -> read(archive.orElseThrow(), next, Long.MAX_VALUE, Long.MAX_VALUE, BlockMemory.LEDGER),
                        progress);
                oldest = oldest.or(() -> Optional.of(blocks.get(0)));
                number += blocks.size();
                reading.advanced(
                        number, blocks.stream().mapToLong(ByteString::size).sum());
            } catch (IOException e) {
                readFailed(number, e);
                throw e;
            }
        }
        return oldest;
    }

    public ArchiveBinding binding() {
        return binding;
    }

    /**
     * Checks the archive's identity, and reads its blocks and compares them with the ledger's hashes. Returns nothing if no archive is bound or
     * configured.
     *
     * @param start the blocks below this number have been checked by an interrupted run
     */
    public Optional<VerifiedArchive> verify(long start, Progress progress, Reading reading) {
        long end = chain.first();
        Optional<String> fault;
        try {
            binding.verify(progress);
            fault = store.conditions().detail(Condition.LACKS_ARCHIVE);
            ReadFailure failed = readFailure.get();
            if (fault.isEmpty()) {
                var unused = readFrom(failed == null ? start : Math.min(start, failed.block()), progress, reading);
            }
        } catch (IOException e) {
            fault = Optional.of(Printable.reason(e));
        }
        ArchiveNote note = binding.note();
        return Optional.of(VerifiedArchive.newBuilder()
                        .setLocation(archive().map(BlockArchive::location).orElse(note.location()))
                        .setBlocks(Math.max(0, end - note.first()))
                        .setFault(fault.orElse(""))
                        .build())
                .filter(verified -> !verified.getLocation().isEmpty());
    }

    /** Says why the archived blocks cannot all be had. It is safe for a damaged ledger. */
    public Optional<String> obstacle(Progress progress) throws IOException {
        Supplier<Optional<String>> survey = () -> ArchiveSurvey.obstacle(archive(), binding.note(), store.base());
        return access.isPresent() ? binding.await(survey::get, progress) : survey.get();
    }

    /** Reports why the pruning cannot use the configured archive, or that it can. */
    public void reportWrite(Optional<String> failure) {
        failure.ifPresent(any -> failures.increment());
        writeFailure = failure;
    }
}
