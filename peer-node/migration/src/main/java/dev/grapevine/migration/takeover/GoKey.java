package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.PrivateHistory;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.migration.takeover.HandBack.Difference;
import dev.grapevine.migration.takeover.HandBack.Obstacle;
import dev.grapevine.migration.takeover.HandBack.WrongKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Models what a Go peer does to the plain value of one private key. The Go peer changes the key's hash with every transaction, but the value only
 * if it has the write set. A value that it fails to overwrite or delete stays visible to range queries until its own block expires.
 */
final class GoKey {
    private final PrivateHistory history;
    private final long goHeight;
    private final Space collection;
    private final ByteString hash;
    private ByteString key = ByteString.EMPTY;

    /** The version of the Go peer's value; null if it has none. */
    private @Nullable Height version;

    /** The other blocks whose version the Go peer's value may have, because it may or may not take the write set of a pruned block. */
    private final Set<Long> otherVersions = new TreeSet<>();

    /** The last write set from which the Go peer's private data store knows the plain key. */
    private @Nullable Height indexed;

    /** The first transaction since {@link #version} whose write or deletion the Go peer lacks. */
    private @Nullable Height outdatedBy;

    private @Nullable Event cause;
    private Height last = Height.ofBlock(0);
    private boolean exists = true;

    /** The write sets of an expiring collection may have left the Go peer's store while their values were renewed. */
    private boolean mayBeRenewed = true;

    /** A transaction changes a key in one of these ways. */
    enum Kind {
        WRITE,
        DELETION,
        PURGE,
        /** Only the metadata is written. The key gets a new version, and its lifetime begins again. */
        RENEWAL
    }

    /**
     * A change of the key.
     *
     * @param obstacle why the Go peer does not get the write set; null if it does
     * @param key empty if only the hash is known
     */
    record Event(Height place, Kind kind, @Nullable Obstacle obstacle, ByteString key) {}

    GoKey(PrivateHistory history, long goHeight, Space collection, ByteString hash) {
        this.history = history;
        this.goHeight = goHeight;
        this.collection = collection;
        this.hash = hash;
    }

    /** Applies the next event in the order of the chain. */
    void apply(Event event) {
        last = event.place();
        expireBelow(last.block());
        key = event.key().isEmpty() ? key : event.key();
        if (event.kind() == Kind.RENEWAL) {
            renew(event);
            return;
        }
        exists = event.kind() == Kind.WRITE;
        mayBeRenewed = false;
        boolean needsNoWriteSet = event.kind() == Kind.PURGE
                && indexed != null
                && !history.isExpired(collection, indexed.block(), last.block());
        if (event.obstacle() == null || needsNoWriteSet) {
            version = exists ? last : null;
            otherVersions.clear();
            indexed = last;
            outdatedBy = null;
            cause = null;
            return;
        }
        cause = event;
        if (event.obstacle() == Obstacle.PRUNED && exists) {
            // The Go peer may or may not get this value, so it counts as present and wrong.
            if (version != null) {
                otherVersions.add(version.block());
            }
            version = last;
            outdatedBy = last;
        } else if (outdatedBy == null) {
            outdatedBy = last;
        }
    }

    private void renew(Event event) {
        boolean isAssumed =
                mayBeRenewed && last.block() < goHeight && history.isExpired(collection, last.block(), Long.MAX_VALUE);
        boolean isUncertain = event.obstacle() == Obstacle.PRUNED
                || (event.obstacle() == null && cause != null && cause.obstacle() == Obstacle.PRUNED);
        if (isUncertain && version != null) {
            otherVersions.addAll(List.of(version.block(), last.block()));
        }
        if (event.obstacle() != null) {
            cause = cause == null ? event : cause;
        } else if (outdatedBy == null && (version != null || (isAssumed && cause == null))) {
            version = last;
            cause = null;
        }
    }

    private void expireBelow(long block) {
        if (version != null && history.isExpired(collection, version.block(), block)) {
            version = null;
            mayBeRenewed = true;
        }
    }

    /**
     * Has the Go peer remove its value if the key is deleted. The value of a key that still exists is left alone, because the Go peer may replace
     * it with the current one after it has prepared the removal.
     */
    void scheduleRemoval(GoExpirySchedule schedule) {
        expireBelow(history.height());
        boolean isDeleted = !exists && history.version(collection, hash).isEmpty();
        if (isDeleted && cause != null && !key.isEmpty()) {
            for (long written : unscheduledVersions(schedule)) {
                long due = Math.max(Math.max(cause.place().block(), written + 1), goHeight);
                schedule.add(collection, key, written, due, history.height());
            }
        }
    }

    boolean isRemoved(GoExpirySchedule schedule) {
        return version != null
                && outdatedBy != null
                && unscheduledVersions(schedule).isEmpty();
    }

    /** Returns the blocks whose version the Go peer's value may have, and for which no row removes it. */
    private List<Long> unscheduledVersions(GoExpirySchedule schedule) {
        return Stream.concat(Stream.ofNullable(version).map(Height::block), otherVersions.stream())
                .distinct()
                .filter(written -> !history.isExpired(collection, written, history.height()))
                .filter(written -> !schedule.removes(collection, hash, written))
                .toList();
    }

    /** Compares the Go peer's key after all events with ours. Where the events go beyond our state, they take its place. */
    Optional<WrongKey> compare(GoExpirySchedule schedule) {
        expireBelow(Math.max(history.height(), last.block() + 1));
        boolean isAhead = last.block() >= history.height();
        Optional<Height> current =
                isAhead ? Optional.of(last).filter(place -> exists) : history.version(collection, hash);
        boolean isExplained = cause != null || history.isBeforeSnapshot(goHeight);
        if (version == null || isRemoved(schedule)) {
            return current.flatMap(place -> history.readableKey(collection, hash)
                    .or(() -> Optional.of(key).filter(any -> isAhead))
                    .map(readable -> wrong(Difference.UNREADABLE, readable, place)));
        }
        if (current.isEmpty()) {
            return isExplained ? Optional.of(wrong(Difference.NOT_DELETED, key, version)) : Optional.empty();
        }
        if (outdatedBy != null) {
            return Optional.of(wrong(Difference.OUTDATED, key, version));
        }
        // Neither peer has a value that was written after the organisation left the collection.
        return version.equals(current.get())
                        || (!isExplained
                                && history.readableKey(collection, hash).isEmpty())
                ? Optional.empty()
                : Optional.of(wrong(Difference.UNREADABLE, key, current.get()));
    }

    /** Without a cause, the write set that the Go peer lacks has left no trace here, because its block is gone. */
    private WrongKey wrong(Difference difference, ByteString plainKey, Height place) {
        Obstacle obstacle = cause == null ? null : cause.obstacle();
        return new WrongKey(
                new SetId(cause == null ? place : cause.place(), collection),
                hash,
                plainKey.isEmpty() ? history.readableKey(collection, hash).orElse(plainKey) : plainKey,
                difference,
                obstacle == null ? Obstacle.NO_BLOCK : obstacle);
    }
}
