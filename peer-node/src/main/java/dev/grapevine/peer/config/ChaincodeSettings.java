package dev.grapevine.peer.config;

import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.proto.settings.ChaincodeKeys;
import dev.grapevine.proto.settings.LedgerKeys;
import dev.grapevine.proto.settings.PrivateDataKeys;
import dev.grapevine.proto.settings.ServiceKeys;
import dev.grapevine.proto.settings.SettingValues;
import java.time.Duration;
import java.util.List;

/**
 * The settings for chaincodes that run on this peer.
 *
 * @param executeTimeout how long a chaincode may take for a transaction ({@code chaincode.executetimeout})
 * @param startTimeout how long a chaincode may take to register ({@code chaincode.startuptimeout})
 * @param queryResults most results of a query ({@code ledger.state.totalQueryLimit})
 * @param requiredCopies other peers of this organisation that must have its own private data before an endorsement ({@code
 *     peer.gossip.pvtData.implicitCollectionDisseminationPolicy.requiredPeerCount})
 * @param copies other peers that get it ({@code …maxPeerCount})
 * @param checksTime whether a proposal's timestamp must be near this peer's clock ({@code TimeWindowCheck} in {@code peer.handlers.authFilters})
 * @param launch how chaincode may be built and launched
 */
public record ChaincodeSettings(
        Duration executeTimeout,
        Duration startTimeout,
        int queryResults,
        int requiredCopies,
        int copies,
        boolean checksTime,
        LaunchSettings launch) {
    static final Duration LEAST_START = Duration.ofSeconds(5);
    private static final String TIME_FILTER = "TimeWindowCheck";

    /** For a peer that runs chaincode as a service only. */
    public ChaincodeSettings(
            Duration executeTimeout,
            Duration startTimeout,
            int queryResults,
            int requiredCopies,
            int copies,
            boolean checksTime) {
        this(
                executeTimeout,
                startTimeout,
                queryResults,
                requiredCopies,
                copies,
                checksTime,
                LaunchSettings.servicesOnly());
    }

    /** Returns the defaults, with which nothing is built or launched. */
    public static ChaincodeSettings defaults() {
        return of(SettingValues.DEFAULTS, LaunchSettings.servicesOnly());
    }

    static ChaincodeSettings of(SettingValues values, LaunchSettings launch) {
        Duration start = values.get(ChaincodeKeys.STARTUP_TIMEOUT);
        return new ChaincodeSettings(
                values.get(ChaincodeKeys.EXECUTE_TIMEOUT),
                start.compareTo(LEAST_START) < 0 ? LEAST_START : start,
                values.get(LedgerKeys.TOTAL_QUERY_LIMIT),
                values.get(PrivateDataKeys.REQUIRED_PEER_COUNT),
                values.get(PrivateDataKeys.MAX_PEER_COUNT),
                values.get(ServiceKeys.AUTH_FILTERS).stream().anyMatch(filter -> filter.contains(TIME_FILTER)),
                launch);
    }

    SettingValues values() {
        return SettingValues.DEFAULTS
                .with(ChaincodeKeys.EXECUTE_TIMEOUT, executeTimeout)
                .with(ChaincodeKeys.STARTUP_TIMEOUT, startTimeout)
                .with(LedgerKeys.TOTAL_QUERY_LIMIT, queryResults)
                .with(PrivateDataKeys.REQUIRED_PEER_COUNT, requiredCopies)
                .with(PrivateDataKeys.MAX_PEER_COUNT, copies)
                .with(ServiceKeys.AUTH_FILTERS, checksTime ? List.of(TIME_FILTER) : List.of());
    }
}
