package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.privatedata.OldCopies;
import dev.grapevine.ledger.pvtstore.rows.PurgeHeights;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.admin.ErasureStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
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
    private volatile Optional<String> remainingCopy = Optional.empty();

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
                        .setObstacle(obstacleInDatabase.or(() -> remainingCopy).orElse(""))
                        .build());
    }

    /** Says why the last erasure has left an old copy of purged data. */
    public Optional<String> remainingCopy() {
        return remainingCopy;
    }

    private boolean isPurged(Space collection, ByteString key, long fromBlock) {
        return tables.chain.use(
                open -> !PrivateBatch.purgedSince(open, collection, Set.of(Sha256.of(key)), Height.ofBlock(fromBlock))
                        .isEmpty());
    }

    /** Erases now, also the expired data that is not due yet. The future never completes if the ledger is closed before the erasure begins. */
    public CompletableFuture<ErasureStatus> request() {
        return CompletableFuture.supplyAsync(
                () -> {
                    run(true);
                    return status().orElseThrow();
                },
                upkeep);
    }

    /** Carries out an erasure that is due or was interrupted. */
    void run(boolean isRequested) {
        tables.write(changes -> PurgeHeights.forgetIfOutdated(
                changes.open, changes.batch, tables.state.savepoint().height()));
        // The heights are read first, so that the rewriting covers every purge that they count.
        PurgeHeights before = heights().orElseGet(this::recoverHeights);
        tables.write(changes -> PurgeHeights.read(changes.open.db()).ifPresent(tables::publish));
        long height = tables.state.savepoint().height();
        boolean isOrdered = files.orderWhatIsDue(isRequested);
        obstacleInDatabase = isOrdered ? files.rewrite() : Optional.empty();
        if (obstacleInDatabase.isPresent()) {
            LOG.info(
                    "Erasure of private data is repeated in an hour: channel={} reason={}",
                    tables.channel,
                    obstacleInDatabase.get());
        } else if (eraseCopies(before, isRequested) && (isOrdered || !before.isErased())) {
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
    private boolean eraseCopies(PurgeHeights before, boolean isRequested) {
        if (before.purged() == 0) {
            return true;
        }
        Optional<String> obstacle;
        try {
            obstacle = tables.settings
                    .oldCopies()
                    .erase(new OldCopies.Purges(before.purged(), this::isPurged, isRequested, before.isErased()));
        } catch (IOException | UncheckedIOException e) {
            obstacle = Optional.of("old files cannot be read or deleted: " + Printable.reason(e));
        }
        remainingCopy = obstacle;
        if (obstacle.isEmpty() != before.isErased()) {
            long erased = obstacle.isEmpty() ? before.purged() : 0;
            Runnable sync = tables.chain.laterSync();
            tables.write(changes -> {
                long purged =
                        PurgeHeights.read(changes.open.db()).orElse(before).purged();
                tables.record(changes, new PurgeHeights(purged, Math.min(purged, erased)));
            });
            sync.run();
        }
        return obstacle.isEmpty();
    }
}
