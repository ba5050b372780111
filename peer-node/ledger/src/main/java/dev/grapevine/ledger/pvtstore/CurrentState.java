package dev.grapevine.ledger.pvtstore;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.statedb.RocksStateStore;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The world state by which questions about private data are decided.
 *
 * @param config the configuration in force
 * @param obstacle why the state follows the chain no further; null while it follows
 */
public record CurrentState(
        RocksStateStore store,
        ChannelConfig config,
        @Nullable String obstacle) {
    /** Number of blocks that are worked into the state. */
    long height() {
        return store.savepoint().height();
    }

    boolean isCommitted(long block) {
        return Long.compareUnsigned(block, height()) < 0;
    }

    /** The definition of a collection; empty if there is none, or none that can be read. */
    Optional<Definition.Collection> definition(Space collection) {
        try {
            return store.ofDefinitions(config, definitions -> definitions.collection(collection));
        } catch (UndecidableException e) {
            return Optional.empty();
        }
    }
}
