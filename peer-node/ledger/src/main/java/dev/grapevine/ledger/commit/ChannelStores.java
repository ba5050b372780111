package dev.grapevine.ledger.commit;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.time.Pool;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.release.AnyRelease;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.BlockValidator;
import dev.grapevine.ledger.ChannelRules;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.index.ChannelIndexes;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.pvtstore.PrivateTables;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A channel's state with the participants that follow its writes. An open ledger and the import of a snapshot both get their state here, so
 * a participant that is registered here is on every write path.
 *
 * @param privateTables null if the peer stores no private data
 */
public record ChannelStores(RocksStateStore state, @Nullable PrivateTables privateTables, ChannelIndexes indexes) {
    public static ChannelStores open(
            ChannelId channel, BlockStore chain, ValidationSettings settings, Meters meters, Supplier<Instant> clock) {
        RocksStateStore state = new RocksStateStore(chain, settings.history());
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
                settings.rules(channel),
                settings.queries(),
                meters,
                Pool.LEDGER_INDEXES.ofChannel(channel.name()));
        return new ChannelStores(state, privateTables, indexes);
    }

    /** Returns a validator for the block that follows the state. */
    public BlockValidator validator(ChannelId channel, ValidationSettings settings, RuleHistory history) {
        FabricRules next = history.at(state.savepoint().height()).orElse(FabricRules.ORIGINAL);
        Verdict<ChannelConfig> config =
                AnyRelease.read(next, rules -> configuration(channel, settings.provider(), rules));
        if (!config.isAccepted()) {
            throw state.chain().damaged("the configuration in its state is refused: " + config.rejection(), null);
        }
        return new BlockValidator(state, settings.database(), new ChannelRules(config.value()), history::at);
    }

    /** The configuration after the last validated block, or the one that the channel begins with. */
    private Verdict<ChannelConfig> configuration(ChannelId channel, SignatureProvider provider, FabricRules rules) {
        BlockStore chain = state.chain();
        StateEntry stored = state.get(Space.CHANNEL, Space.CONFIGURATION_KEY);
        try {
            return stored == null
                    ? ChannelConfig.ofBlock(chain.genesis(), provider, rules)
                    : ChannelConfig.of(
                            channel, ChannelConfig.parseEnvelope(stored.value()).getConfig(), provider, rules);
        } catch (InvalidProtocolBufferException e) {
            throw chain.damaged("the configuration in its state does not parse", e);
        }
    }
}
