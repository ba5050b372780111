package dev.grapevine.ledger.update;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.ReadWriteSet;
import dev.grapevine.ledger.form.ReadWriteSet.Namespace;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.SpaceKey;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.state.WorldState;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gathers what the valid transactions of a block change, one after the other. */
public final class UpdateBuilder {
    private final WorldState state;
    private final Updates updates = new Updates();

    public UpdateBuilder(WorldState state) {
        this.state = state;
    }

    /** The updates so far; they grow with every transaction that is added. */
    public Updates updates() {
        return updates;
    }

    /** Adds a configuration, a serialised common.ConfigEnvelope. */
    public void addConfiguration(ByteString envelope, Height version) {
        updates.put(Space.CHANNEL, Space.CONFIGURATION_KEY, new StateEntry(envelope, ByteString.EMPTY, version));
    }

    /** Adds the writes of a valid transaction. */
    public void add(ReadWriteSet transaction, Height version) {
        Map<SpaceKey, KeyChange> changes = new LinkedHashMap<>();
        for (Namespace namespace : transaction.namespaces()) {
            gather(namespace.publicKeys(), changes);
            namespace.collections().forEach(access -> gather(access, changes));
        }
        changes.forEach((key, change) -> put(key.space(), key.key(), change, version));
    }

    private static void gather(KeyAccess access, Map<SpaceKey, KeyChange> changes) {
        for (KeyAccess.Write write : access.writes()) {
            changes.merge(new SpaceKey(access.space(), write.key()), KeyChange.of(write), KeyChange::then);
        }
        for (KeyAccess.MetadataWrite write : access.metadataWrites()) {
            changes.merge(new SpaceKey(access.space(), write.key()), KeyChange.of(write), KeyChange::then);
        }
    }

    private void put(Space space, ByteString key, KeyChange change, Height version) {
        if (change.isDeletion()) {
            updates.put(space, key, StateEntry.deletion(version));
            return;
        }
        StateEntry before = change.isComplete() ? null : before(space, key, change);
        StateEntry after = change.applyTo(before, version);
        if (after == null) {
            return;
        }
        if (change.isComplete() || change.keepsMetadata()) {
            updates.put(space, key, after);
        } else {
            updates.putMetadata(space, key, after);
        }
    }

    private @Nullable StateEntry before(Space space, ByteString key, KeyChange change) {
        StateEntry earlier = updates.get(space, key);
        if (earlier != null) {
            return earlier;
        }
        boolean irrelevant = change.keepsMetadata() && !state.hasMetadata(space.namespace());
        return irrelevant ? null : state.get(space, key);
    }
}
