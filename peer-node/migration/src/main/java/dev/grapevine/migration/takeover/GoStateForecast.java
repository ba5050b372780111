package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.PrivateHistory;
import dev.grapevine.ledger.pvtstore.PrivateHistory.Change;
import dev.grapevine.ledger.rocks.LogFile.DamageHandler;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.migration.takeover.GoKey.Event;
import dev.grapevine.migration.takeover.GoKey.Kind;
import dev.grapevine.migration.takeover.HandBack.Obstacle;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Works out the private state that a Go peer will have at our height, if it gets no private data from other peers. A key can differ from ours only
 * if the Go peer lacks one of its write sets or renews it, so only those keys are followed. What the Go peer has is read from its files.
 */
final class GoStateForecast {
    private static final List<Kind> KINDS = List.of(Kind.values());
    private static final List<Obstacle> OBSTACLES = List.of(Obstacle.values());

    private final PrivateHistory history;
    private final long goHeight;
    private final boolean followsEveryKey;
    private final ScratchRows.Table followed;

    /** By collection, key hash and position. */
    private final ScratchRows.Table events;

    /** The positions at which the Go peer will find a write set, by the name that {@link GoTransientStore} gives to its content. */
    private final ScratchRows.Table delivered;

    /** The write sets that the Go peer lists as missing, by position and collection. */
    private final ScratchRows.Table missing;

    private GoStateForecast(PrivateHistory history, long goHeight, ScratchRows scratch) {
        this.history = history;
        this.goHeight = goHeight;
        this.followsEveryKey = history.isBeforeSnapshot(goHeight);
        this.followed = scratch.table();
        this.events = scratch.table();
        this.delivered = scratch.table();
        this.missing = scratch.table();
    }

    static GoStateForecast of(
            GoPeerFolder goPeer,
            ChannelId channel,
            long goHeight,
            GoTransientStore store,
            PrivateHistory history,
            ScratchRows scratch)
            throws IOException {
        GoStateForecast forecast = new GoStateForecast(history, goHeight, scratch);
        goPeer.readMissingSets(channel, scratch, id -> history.of(id).ifPresent(forecast::addMissing));
        history.read(goHeight, change -> forecast.add(change, store));
        if (forecast.followsEveryKey || !forecast.followed.isEmpty()) {
            forecast.addGoPeersSets(goPeer, channel);
        }
        return forecast;
    }

    private void addMissing(Change change) {
        missing.put(row(change.id()), ByteString.EMPTY);
        addLacking(change, Obstacle.ALREADY_COMMITTED);
    }

    private static ByteString row(SetId id) {
        return id.place().toBytes().concat(id.collection().qualifiedName());
    }

    private void add(Change change, GoTransientStore store) {
        SetId id = change.id();
        ByteString name =
                GoTransientStore.contentName(id.collection(), change.keys().hash(), id.block());
        ByteString ownName =
                GoTransientStore.ownName(id.collection(), change.keys().hash(), change.transaction());
        boolean isAdded = store.has(name, change.transaction());
        if (!isAdded && !store.hasOwn(ownName)) {
            addLacking(change, obstacle(history.holding(id)));
        } else if (!history.wasMember(id)) {
            addLacking(change, Obstacle.NOT_A_MEMBER);
        } else if (change.transaction().isEmpty() && history.holding(id) == PrivateHistory.Holding.PERHAPS_TRIMMED) {
            addLacking(change, Obstacle.PRUNED);
        } else {
            delivered.put((isAdded ? name : ownName).concat(id.place().toBytes()), ByteString.EMPTY);
            change.keys().metadata().stream()
                    .filter(keyHash -> keyHash.size() == Sha256.LENGTH
                            && !change.keys().writes().containsKey(keyHash))
                    .forEach(keyHash -> followed.put(entry(id.collection(), keyHash), ByteString.EMPTY));
        }
    }

    private static Obstacle obstacle(PrivateHistory.Holding holding) {
        return switch (holding) {
            case COMPLETE -> Obstacle.NOT_WRITTEN;
            case TRIMMED, PERHAPS_TRIMMED -> Obstacle.PARTLY_PURGED;
            case WITHOUT_BLOCK -> Obstacle.NO_BLOCK;
            case EXPIRED -> Obstacle.EXPIRED;
            case MISSING -> Obstacle.MISSING;
        };
    }

    private void addLacking(Change change, Obstacle obstacle) {
        for (ByteString keyHash : change.keys().keys()) {
            ByteString valueHash = change.keys().writes().get(keyHash);
            Kind removal = change.purges().contains(keyHash) ? Kind.PURGE : Kind.DELETION;
            Kind kind = valueHash == null ? Kind.RENEWAL : valueHash.isEmpty() ? removal : Kind.WRITE;
            // No plain key has a hash of another length.
            if (keyHash.size() == Sha256.LENGTH) {
                followed.put(entry(change.id().collection(), keyHash), ByteString.EMPTY);
                put(change.id(), keyHash, kind, obstacle, ByteString.EMPTY);
            }
        }
    }

    /** The files may still have deleted rows of later blocks and of missing write sets, if the Go peer has left the channel before. */
    private void addGoPeersSets(GoPeerFolder goPeer, ChannelId channel) throws IOException {
        goPeer.readCommittedSets(
                channel,
                (id, writes) -> {
                    if (id.block() < goHeight
                            && history.isValid(id.place()).orElse(true)
                            && missing.get(row(id)).isEmpty()) {
                        addPresent(id, writes);
                    }
                },
                DamageHandler.FAIL);
        // The Go peer removes purged keys from its stored write sets only later.
        goPeer.readPurges(channel, (id, keyHash) -> {
            if (id.block() < goHeight) {
                put(id, keyHash, Kind.PURGE, null, ByteString.EMPTY);
            }
        });
        goPeer.readUncommittedSets(
                channel,
                set -> {
                    ByteString hash = Sha256.of(set.writes());
                    for (ByteString name : List.of(
                            GoTransientStore.contentName(set.collection(), hash, set.height()),
                            GoTransientStore.ownName(set.collection(), hash, set.transaction()))) {
                        delivered.forEach(
                                name,
                                (place, nothing) ->
                                        addPresent(new SetId(Height.parse(place), set.collection()), set.writes()));
                    }
                },
                DamageHandler.FAIL);
    }

    /** A write replaces the event of the same key's metadata. */
    private void addPresent(SetId id, ByteString writes) {
        KeyAccess.ofPrivate(writes).ifPresent(access -> {
            access.metadataWrites().forEach(write -> put(id, Sha256.of(write.key()), Kind.RENEWAL, null, write.key()));
            for (KeyAccess.Write write : access.writes()) {
                put(id, Sha256.of(write.key()), write.isDeletion() ? Kind.DELETION : Kind.WRITE, null, write.key());
            }
        });
    }

    private void put(SetId id, ByteString keyHash, Kind kind, @Nullable Obstacle obstacle, ByteString key) {
        ByteString entry = entry(id.collection(), keyHash);
        if (followsEveryKey) {
            followed.put(entry, ByteString.EMPTY);
        }
        if (followed.get(entry).isPresent()) {
            byte[] codes = {(byte) KINDS.indexOf(kind), (byte) (obstacle == null ? -1 : OBSTACLES.indexOf(obstacle))};
            events.put(
                    entry.concat(id.place().toBytes()),
                    ByteString.copyFrom(codes).concat(key));
        }
    }

    private static ByteString entry(Space collection, ByteString keyHash) {
        return ByteString.copyFrom(StateKeys.entry(collection, keyHash));
    }

    /** Visits the keys that may differ, by collection and hash, with all their events applied. */
    void forEachKey(Consumer<GoKey> visitor) {
        followed.forEach(ByteString.EMPTY, (entry, nothing) -> {
            byte[] row = entry.toByteArray();
            GoKey key = new GoKey(history, goHeight, Space.ofQualifiedName(StateKeys.space(row)), StateKeys.key(row));
            events.forEach(
                    entry,
                    (place, event) -> key.apply(new Event(
                            Height.parse(place),
                            KINDS.get(event.byteAt(0)),
                            event.byteAt(1) < 0 ? null : OBSTACLES.get(event.byteAt(1)),
                            event.substring(2))));
            visitor.accept(key);
        });
    }
}
