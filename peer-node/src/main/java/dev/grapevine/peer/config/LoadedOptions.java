package dev.grapevine.peer.config;

import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.node.NodeOptions;
import java.nio.file.Path;
import java.util.concurrent.Executor;

/**
 * The credentials and values that a peer derives from its {@code PeerOptions}.
 *
 * @param nodeOptions the identity and the TLS credentials, as they were loaded from the files that the keys name
 * @param settings the values with which the peer runs
 */
public record LoadedOptions(NodeOptions nodeOptions, SettingValues settings) {
    public <T> T get(Key<T> key) {
        return settings.get(key);
    }

    /** Returns the directory for snapshots of ledgers. */
    public Path snapshots() {
        return LedgerSettings.snapshots(nodeOptions.storage(), settings);
    }

    /** Returns the settings with which the peer's ledgers validate blocks. */
    public ValidationSettings validation(Executor workers) {
        return LedgerSettings.validation(nodeOptions.identity().mspId(), settings, nodeOptions.provider(), workers);
    }
}
