package dev.grapevine.peer.config;

import dev.grapevine.node.config.Settings;
import dev.grapevine.proto.settings.ChaincodeKeys;
import dev.grapevine.proto.settings.LedgerKeys;

/** Applies a reading to a peer's settings. A file is applied to the defaults, and single keys to current settings. */
public record PeerReader(Settings settings) {
    public ServiceSettings over(ServiceSettings current) {
        ArchiveStores.check(settings);
        String database = settings.get(LedgerKeys.STATE_DATABASE);
        if (settings.changes(LedgerKeys.STATE_DATABASE) && !database.matches("(?i)[\"']?(go)?leveldb[\"']?|couchdb")) {
            settings.fault(
                    LedgerKeys.STATE_DATABASE,
                    database,
                    "it must be goleveldb or CouchDB. A Go peer uses goleveldb for such a value");
        }
        if (settings.changes(ChaincodeKeys.STARTUP_TIMEOUT)
                && settings.get(ChaincodeKeys.STARTUP_TIMEOUT).compareTo(ChaincodeSettings.LEAST_START) < 0) {
            settings.warn(ChaincodeKeys.STARTUP_TIMEOUT + " must be at least 5s. Using 5s instead");
        }
        return new ServiceSettings(settings.over(current.values()), new LaunchReader(settings).over(current.launch()));
    }
}
