package dev.grapevine.ledger.commit;

import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.index.ChannelIndexes;
import dev.grapevine.ledger.pvtstore.PrivateDataSettings;
import dev.grapevine.ledger.pvtstore.PrivateTables;
import dev.grapevine.ledger.rocks.OnDemandThread;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A channel's state with the participants that follow its writes. An open ledger and the import of a snapshot both get their state here, so
 * a participant that is registered here is on every write path.
 *
 * @param privateTables null if the peer stores no private data
 */
record ChannelStores(RocksStateStore state, @Nullable PrivateTables privateTables, ChannelIndexes indexes) {
    static ChannelStores open(
            ChannelId channel, BlockStore chain, ValidationSettings settings, Meters meters, Supplier<Instant> clock) {
        RocksStateStore state = new RocksStateStore(chain);
        PrivateDataSettings privateData = settings.privateData();
        PrivateTables privateTables = null;
        if (privateData != null) {
            privateTables = new PrivateTables(channel, state, privateData, meters, clock);
            state.register(privateTables);
        }
        ChannelIndexes indexes = new ChannelIndexes(
                channel,
                state,
                settings.database(),
                settings.queries(),
                meters,
                OnDemandThread.named("ledger-indexes-" + channel));
        return new ChannelStores(state, privateTables, indexes);
    }
}
