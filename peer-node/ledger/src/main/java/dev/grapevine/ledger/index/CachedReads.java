package dev.grapevine.ledger.index;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.statedb.StateParticipant;
import dev.grapevine.ledger.statedb.StateWrite;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import org.rocksdb.RocksDBException;

/** One channel's use of the {@link ReadCache}: what its reads and its commits do to a Go peer's cache. */
final class CachedReads implements StateParticipant {
    private static final ByteString SEPARATOR = ByteString.copyFrom(new byte[1]);

    private final ByteString channel;
    private final RocksStateStore state;
    private final ReadCache cache;
    private final JsonLibrary library;

    CachedReads(ChannelId channel, RocksStateStore state, ReadCache cache, JsonLibrary library) {
        this.library = library;
        this.channel = ByteString.copyFromUtf8(channel.name());
        this.state = state;
        this.cache = cache;
    }

    /** @param key as the state has it, which in a collection is its hash */
    private long fingerprint(Space space, ByteString key) {
        return Sha256.of(channel, SEPARATOR, space.qualifiedName(), SEPARATOR, key)
                .asReadOnlyByteBuffer()
                .getLong();
    }

    /** As {@link dev.grapevine.ledger.simulator.DocumentState#readByKey}. */
    ByteString read(Space space, ByteString key, StateEntry entry) {
        long fingerprint = fingerprint(space, space.isPublic() ? key : Sha256.of(key));
        return cache.read(fingerprint, entry.version(), entry.value().size())
                ? entry.value()
                : Document.normalForm(entry.value(), library);
    }

    @Override
    public void follow(StateWrite write) throws RocksDBException {
        ValidatedBlock block = write.block().orElse(null);
        if (block == null) {
            return;
        }
        block.expired().forEach(expired -> cache.evict(fingerprint(expired.space(), expired.key())));
        for (Space space : block.updates().spaces().keySet()) {
            // Where a namespace has used metadata, validation reads each written key to find its endorsement policy.
            boolean validationReads = space.isPublic() && write.hadMetadata(space.namespace());
            block.updates().of(space).forEach((key, after) -> {
                boolean sameValue = block.updates().changesOnlyMetadata(space, key);
                if (after.isDeletion() || !ReadCache.takes(after.value().size())) {
                    cache.evict(fingerprint(space, key));
                } else if (validationReads || sameValue) {
                    readBeforeWrite(space, key, after, sameValue);
                }
            });
        }
    }

    private void readBeforeWrite(Space space, ByteString key, StateEntry after, boolean sameValue) {
        StateEntry before = state.get(space, key);
        if (before != null) {
            long fingerprint = fingerprint(space, key);
            cache.read(fingerprint, before.version(), before.value().size());
            if (sameValue) {
                cache.keepForm(fingerprint, before.version(), after.version());
            }
        }
    }
}
