package dev.grapevine.ledger.pvtstore;

import dev.grapevine.base.Printable;
import dev.grapevine.ledger.privatedata.OldCopies;
import dev.grapevine.ledger.privatedata.OldCopies.Order;
import dev.grapevine.ledger.privatedata.OldCopies.Remaining;
import dev.grapevine.ledger.pvtstore.rows.PurgeHeights;
import dev.grapevine.proto.admin.ErasureStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends a channel's purges: it has the database's files rewritten and the {@link OldCopies} deleted, and only then reports the erasure. */
public final class ChannelErasure {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelErasure.class);

    private final PrivateTables tables;
    private final Erasure files;
    private final Executor upkeep;
    private volatile Optional<String> obstacleInDatabase = Optional.empty();
    private volatile Remaining remaining = Remaining.NOTHING;

    /** @param upkeep the one thread that erases */
    ChannelErasure(PrivateTables tables, Erasure files, Executor upkeep) {
        this.tables = tables;
        this.files = files;
        this.upkeep = upkeep;
    }

    private Optional<PurgeHeights> heights() {
        return tables.chain.use(open -> PurgeHeights.read(open.db()));
    }

    /** Reads the status; empty while an upgraded ledger is searched for its last purge. */
    public Optional<ErasureStatus> status() {
        return heights()
                .map(heights -> ErasureStatus.newBuilder()
                        .setPurgedHeight(heights.purged())
                        .setErasedHeight(heights.erased())
                        .setObstacle(obstacleInDatabase.or(this::remainingCopy).orElse(""))
                        .build());
    }

    /** Says why the last erasure has left an old copy of purged or expired data. */
    public Optional<String> remainingCopy() {
        return Optional.of(String.join("; also, ", remaining.obstacles())).filter(text -> !text.isEmpty());
    }

    Remaining remaining() {
        return remaining;
    }

    /** Whether only an old copy keeps the purges from being erased, so that another attempt rewrites no files. */
    boolean awaitsCopy() {
        return obstacleInDatabase.isEmpty() && remaining.hasPurged();
    }

    /** Erases now, also the expired data that is not due yet. The future never completes if the ledger is closed before the erasure begins. */
    public CompletableFuture<ErasureStatus> request() {
        return request(Order.REQUESTED);
    }

    /** As {@link #request()}, with an order that may accept a loss. */
    public CompletableFuture<ErasureStatus> request(Order order) {
        return CompletableFuture.supplyAsync(
                () -> {
                    run(order);
                    return status().orElseThrow();
                },
                upkeep);
    }

    /** Carries out an erasure that is due or was interrupted. */
    void run(Order order) {
        tables.write(changes -> PurgeHeights.forgetIfOutdated(
                changes.open, changes.batch, tables.state.savepoint().height()));
        // The heights are read first, so that the rewriting covers every purge that they count.
        PurgeHeights before = heights().orElseGet(this::recoverHeights);
        tables.write(changes -> PurgeHeights.read(changes.open.db()).ifPresent(tables::publish));
        long height = tables.state.savepoint().height();
        boolean isOrdered = files.orderWhatIsDue(order != Order.SCHEDULED);
        obstacleInDatabase = isOrdered ? files.rewrite() : Optional.empty();
        // Reads may need the private data of a copy, so its import does not wait for the database's files.
        boolean isErased = eraseCopies(before, order);
        if (obstacleInDatabase.isPresent()) {
            LOG.info(
                    "Erasure of private data is repeated in an hour: channel={} reason={}",
                    tables.channel,
                    obstacleInDatabase.get());
        } else if (isErased && (isOrdered || !before.isErased())) {
            tables.erasures.increment();
            LOG.info("Erasure of private data completed: channel={} height={}", tables.channel, height);
        }
    }

    private PurgeHeights recoverHeights() {
        PurgeHeights found = PurgeHeights.search(tables.chain);
        tables.write(changes -> {
            if (PurgeHeights.read(changes.open.db()).isEmpty()) {
                found.put(changes.open, changes.batch);
            }
        });
        return heights().orElse(found);
    }

    /** It also looks after a completed erasure, because a restore may have set an older ledger aside. */
    private boolean eraseCopies(PurgeHeights before, Order order) {
        try {
            remaining =
                    tables.settings.oldCopies().erase(new OldCopies.Purges(before.purged(), order, before.isErased()));
        } catch (IOException | UncheckedIOException e) {
            remaining = Remaining.because(
                    "old files cannot be read or deleted: " + Printable.reason(e), before.purged() > 0);
        }
        boolean isErased = !remaining.hasPurged() && (obstacleInDatabase.isEmpty() || before.isErased());
        if (before.purged() > 0 && isErased != before.isErased()) {
            long erased = isErased ? before.purged() : 0;
            Runnable sync = tables.chain.laterSync();
            tables.write(changes -> {
                long purged =
                        PurgeHeights.read(changes.open.db()).orElse(before).purged();
                tables.record(changes, new PurgeHeights(purged, Math.min(purged, erased)));
            });
            sync.run();
        }
        return isErased;
    }
}
