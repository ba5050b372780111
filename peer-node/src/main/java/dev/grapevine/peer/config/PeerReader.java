package dev.grapevine.peer.config;

import dev.grapevine.base.settings.ChaincodeKeys;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.gossipservice.assembly.ReplicationReader;
import dev.grapevine.node.config.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads all keys of a peer, from a file or after a change, and checks the rules that a key's declaration cannot state. */
public final class PeerReader {
    private static final Duration LEAST_START = Duration.ofSeconds(5);

    private PeerReader() {}

    /** Returns the values with which the peer runs. The reading has the errors afterwards. */
    public static SettingValues read(Settings settings) {
        ArchiveStores.check(settings);
        String database = settings.get(LedgerKeys.STATE_DATABASE);
        if (!database.matches("(?i)[\"']?(go)?leveldb[\"']?|couchdb")) {
            settings.fault(
                    LedgerKeys.STATE_DATABASE,
                    database,
                    "it must be goleveldb or CouchDB. A Go peer uses goleveldb for such a value");
        }
        if (settings.get(ChaincodeKeys.STARTUP_TIMEOUT).compareTo(LEAST_START) < 0) {
            settings.warn(ChaincodeKeys.STARTUP_TIMEOUT + " must be at least 5s. Using 5s instead");
            settings.replace(ChaincodeKeys.STARTUP_TIMEOUT, Optional.of(LEAST_START));
        }
        checkReleases(settings);
        return ReplicationReader.read(settings);
    }

    private static void checkReleases(Settings settings) {
        List<String> entries = settings.get(LedgerKeys.FABRIC_RELEASE);
        try {
            FabricReleases.parse(entries)
                    .warnings()
                    .forEach(warning -> settings.warn(LedgerKeys.FABRIC_RELEASE + " is unknown: " + warning));
        } catch (IllegalArgumentException e) {
            settings.fault(LedgerKeys.FABRIC_RELEASE, String.join(" ", entries), String.valueOf(e.getMessage()));
            settings.replace(LedgerKeys.FABRIC_RELEASE, Optional.empty());
        }
    }
}
