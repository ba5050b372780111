package dev.grapevine.peer.config;

import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.node.config.Settings;
import java.time.Duration;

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
    private static final Duration LEAST_START = Duration.ofSeconds(5);
    private static final String DISSEMINATION = "peer.gossip.pvtData.implicitCollectionDisseminationPolicy.";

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

    ChaincodeSettings withLaunch(LaunchSettings other) {
        return new ChaincodeSettings(
                executeTimeout, startTimeout, queryResults, requiredCopies, copies, checksTime, other);
    }

    /** Those of Fabric's sample configuration, except that nothing is built or launched. */
    public static ChaincodeSettings defaults() {
        return new ChaincodeSettings(Duration.ofSeconds(30), Duration.ofSeconds(300), 100_000, 0, 1, false);
    }

    static ChaincodeSettings read(Settings settings) {
        ChaincodeSettings standard = defaults();
        Duration start = settings.duration("chaincode.startuptimeout", standard.startTimeout());
        return new ChaincodeSettings(
                settings.duration("chaincode.executetimeout", standard.executeTimeout()),
                start.compareTo(LEAST_START) < 0 ? LEAST_START : start,
                settings.number("ledger.state.totalQueryLimit", standard.queryResults(), 1),
                settings.number(DISSEMINATION + "requiredPeerCount", standard.requiredCopies(), 0),
                settings.number(DISSEMINATION + "maxPeerCount", standard.copies(), 0),
                settings.list("peer.handlers.authFilters").stream()
                        .anyMatch(filter -> filter.contains("TimeWindowCheck")),
                new LaunchReader(settings).read());
    }
}
