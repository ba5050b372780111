package dev.grapevine.replication.privdata;

import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.ledger.privatedata.MissingCount;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.ChannelId;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides which missing write sets are pulled until they arrive. Those that fail reads are pulled even if reconciliation is disabled. */
record Reconciliation(ChannelId channel, SettingValues config, PrivateLedger ledger) {
    boolean coversAny() {
        return config.get(PrivateDataKeys.RECONCILIATION_ENABLED) || !failing().isEmpty();
    }

    /** Returns a test for the collections that are covered now. */
    Predicate<Space> collections() {
        return config.get(PrivateDataKeys.RECONCILIATION_ENABLED) ? any -> true : failing()::contains;
    }

    private Set<Space> failing() {
        return ledger.missingCounts().stream()
                .filter(count -> count.outstanding() > 0)
                .map(MissingCount::collection)
                .filter(collection ->
                        !PrivateDataSettings.covers(config.get(PrivateDataKeys.ACCEPT_LOSS), channel, collection))
                .collect(Collectors.toSet());
    }
}
