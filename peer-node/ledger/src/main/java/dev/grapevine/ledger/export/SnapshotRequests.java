package dev.grapevine.ledger.export;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.lifecycle.Rule;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.api.OperationRefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots of a channel that administrators have asked for, each after a certain block. When that block has been committed, the
 * database is copied before the next one; the copy consists of links, so commits pause for a moment only, however large it is.
 * {@link SnapshotExport} makes the snapshot out of it.
 *
 * <p>A request is a folder named after its block, which holds the copy once there is one. So requests survive restarts. Safe from any
 * thread; everything here happens between two commits.
 *
 * <p>No snapshot is written if the state is not that of the requested block, or if the ledger has forked.
 */
public final class SnapshotRequests {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotRequests.class);

    /** More at once are a mistake. */
    private static final int MAX_PENDING = 1000;

    private final ChannelId channel;
    private final StateDatabase database;
    private final FabricRules rules;
    private final BlockStore chain;
    private final RocksStateStore state;
    private final SnapshotExport export;
    private final Path folder;
    private final NavigableSet<Long> pending = new TreeSet<>(Long::compareUnsigned);

    /** The callers of {@link #takeNow} whose snapshots are being written, by block. */
    private final Map<Long, CompletableFuture<Path>> awaited = new ConcurrentHashMap<>();

    /** @param folder where requests are kept, on the same disk as the chain */
    public SnapshotRequests(
            ChannelId channel,
            StateDatabase database,
            FabricRules rules,
            BlockStore chain,
            RocksStateStore state,
            SnapshotExport export,
            Path folder) {
        this.channel = channel;
        this.database = database;
        this.rules = rules;
        this.chain = chain;
        this.state = state;
        this.export = export;
        this.folder = folder;
        state.onCommit(this::committed);
        resume();
    }

    /** Goes on with the requests that there were when this ledger was last open. */
    private void resume() {
        try {
            FileLookup.entries(folder).stream()
                    .map(request -> request.getFileName().toString())
                    .forEach(name -> pending.add(Long.parseUnsignedLong(name)));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the snapshot requests in " + folder + " cannot be read: " + Printable.reason(e), e);
        }
        for (long block : List.copyOf(pending)) {
            if (export.isWritten(channel, block)) {
                forget(block);
            } else if (FileLookup.existsUnchecked(copy(block)) && isAllowed(block)) {
                export(block);
            }
        }
        committed(state.savepoint().height());
    }

    private Path copy(long block) {
        return LedgerFile.DATABASE.in(request(block));
    }

    private Path request(long block) {
        return folder.resolve(Long.toUnsignedString(block));
    }

    private void committed(long height) {
        long last = height - 1;
        if (pending.contains(last) && !FileLookup.existsUnchecked(copy(last)) && isAllowed(last)) {
            take(last);
        }
        if (height > 0) {
            List.copyOf(pending.headSet(last)).stream()
                    .filter(block -> !FileLookup.existsUnchecked(copy(block)))
                    .forEach(this::giveUp);
        }
    }

    /** Drops a request that a condition rules out. The state of a ledger that is only behind is right for its block. */
    private boolean isAllowed(long block) {
        Optional<ActiveCondition> cause = chain.conditions()
                .strictest(Operation.SNAPSHOT)
                .filter(active -> active.condition().rule(Operation.SNAPSHOT) == Rule.NO);
        if (cause.isPresent()) {
            LOG.error("Snapshot request dropped: channel={} block={} reason={}", channel, block, cause.get());
            forget(block);
        }
        return cause.isEmpty();
    }

    private void take(long block) {
        try {
            chain.copyTo(copy(block));
            export(block);
        } catch (RuntimeException e) {
            // The request stays: after a disk error the ledger resumes at this block or before it.
            LOG.warn("Cannot copy the ledger for a snapshot: channel={} block={}", channel, block, e);
        }
    }

    private void giveUp(long block) {
        LOG.error(
                "Snapshot request dropped because later blocks are committed: channel={} block={}."
                        + " Request a new one",
                channel,
                block);
        forget(block);
    }

    private void export(long block) {
        export.write(channel, database, rules, block, copy(block), () -> state.exclusively(() -> forget(block)));
    }

    private void forget(long block) {
        pending.remove(block);
        Optional.ofNullable(awaited.remove(block)).ifPresent(caller -> report(block, caller));
        try {
            delete(block);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot delete a ledger copy made for a snapshot: channel={} directory={}. Remove it" + " manually",
                    channel,
                    request(block),
                    e);
        }
    }

    private void delete(long block) throws IOException {
        ChannelFolders.delete(request(block));
        ChannelFolders.sync(folder);
    }

    private void report(long block, CompletableFuture<Path> caller) {
        if (export.isWritten(channel, block)) {
            caller.complete(export.directory(channel, block));
        } else {
            caller.completeExceptionally(
                    new IOException("the snapshot cannot be written; the peer's log has the cause"));
        }
    }

    /**
     * Takes a snapshot at the last committed block. The future has its directory, and completes while commits wait.
     *
     * @throws OperationRefusedException if {@link #submit} refuses it
     */
    public CompletableFuture<Path> takeNow() {
        return state.betweenCommits(() -> {
            Verdict<Long> block = submit(0);
            if (!block.isAccepted()) {
                throw new OperationRefusedException(block.rejection().detail());
            }
            return awaited.computeIfAbsent(block.value(), number -> new CompletableFuture<>());
        });
    }

    /** Fails the futures of {@link #takeNow} after the database has been closed. The requests stay on disk. */
    public void close() {
        state.exclusively(() -> awaited.values()
                .forEach(caller -> caller.completeExceptionally(new CancellationException(
                        "the ledger of channel " + channel + " was closed before its snapshot was written"))));
    }

    /**
     * Asks for a snapshot.
     *
     * @param block after which one; 0 for the last that has been committed
     * @return after which block it is taken; refusals are in Fabric's words
     * @throws OperationRefusedException if a condition prevents it. A passing one does not prevent a request for a later block
     */
    public Verdict<Long> submit(long block) {
        return state.betweenCommits(() -> {
            long last = state.savepoint().height() - 1;
            if (block == 0 || block == last || chain.conditions().rule(Operation.SNAPSHOT) == Rule.NO) {
                chain.conditions().require(Operation.SNAPSHOT);
            }
            long wanted = block == 0 ? last : block;
            String refusal = refusal(wanted, last);
            if (!refusal.isEmpty()) {
                return Verdict.rejected("no-snapshot", refusal);
            }
            try {
                PrivateFiles.createFolder(request(wanted));
                ChannelFolders.sync(folder);
            } catch (IOException e) {
                return Verdict.rejected("not-noted", "the request cannot be stored: " + e);
            }
            pending.add(wanted);
            committed(last + 1);
            if (wanted == last && !FileLookup.existsUnchecked(copy(last))) {
                forget(last);
                return Verdict.rejected("not-noted", "the ledger cannot be copied; the peer's log has the cause");
            }
            return Verdict.accepted(wanted);
        });
    }

    private String refusal(long block, long last) {
        String number = "block number " + Long.toUnsignedString(block);
        if (last < 0) {
            return "no block of channel " + channel + " has been validated yet";
        }
        if (Long.compareUnsigned(block, last) < 0) {
            return "requested snapshot for " + number + " cannot be less than the last committed block number " + last;
        }
        if (pending.contains(block)) {
            return "duplicate snapshot request for " + number;
        }
        if (export.isWritten(channel, block)) {
            return "snapshot already generated for " + number;
        }
        return pending.size() < MAX_PENDING ? "" : MAX_PENDING + " snapshot requests are already pending";
    }

    /** Takes a request back. */
    public Verdict<Long> cancel(long block) {
        return state.betweenCommits(() -> {
            if (!pending.contains(block)) {
                return Verdict.rejected(
                        "no-request", "no snapshot request exists for block number " + Long.toUnsignedString(block));
            }
            if (FileLookup.existsUnchecked(copy(block))) {
                return Verdict.rejected(
                        "too-late", "cannot cancel the snapshot request because it is under processing");
            }
            try {
                delete(block);
            } catch (IOException e) {
                return Verdict.rejected("not-noted", "the cancellation cannot be stored: " + Printable.reason(e));
            }
            pending.remove(block);
            return Verdict.accepted(block);
        });
    }

    /** The blocks after which snapshots are to be taken or are being written, in order. */
    public List<Long> pending() {
        return state.betweenCommits(() -> List.copyOf(pending));
    }
}
