package dev.grapevine.ledger;

import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.store.Expiry;
import dev.grapevine.ledger.store.StateStore;
import dev.grapevine.ledger.update.Updates;
import java.util.ArrayList;
import java.util.List;

/**
 * The hashed keys whose time a block ends or begins. They vanish from everybody's state, members of the collection or not, but their
 * removal is not part of the commit hash.
 */
final class Expiries {
    private Expiries() {}

    /** Keys that go with a block: it does not write them, nor has any other since their time began. */
    static List<Expiry> due(long block, StateStore store, Updates updates) {
        List<Expiry> due = new ArrayList<>();
        for (Expiry expiry : store.expiring(block)) {
            Height version = store.version(expiry.space(), expiry.key());
            if (version != null
                    && version.block() == expiry.written()
                    && updates.get(expiry.space(), expiry.key()) == null) {
                due.add(expiry);
            }
        }
        return due;
    }

    /** Keys whose time begins with a block, by the definitions in force before it. */
    static List<Expiry> begun(long block, Updates updates, Definitions definitions) {
        List<Expiry> begun = new ArrayList<>();
        updates.spaces().forEach((space, entries) -> {
            long blocksToLive = space.isPublic() ? 0 : definitions.blocksToLive(space);
            if (blocksToLive != 0) {
                entries.forEach((key, entry) -> {
                    if (!entry.isDeletion()) {
                        Expiry.of(space, key, block, blocksToLive).ifPresent(begun::add);
                    }
                });
            }
        });
        return begun;
    }
}
