package dev.grapevine.peer.config;

import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.config.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of the services for clients.
 *
 * @param authenticationTimeWindow how far a client's clock may be off ({@code peer.authentication.timewindow})
 * @param endorserConcurrency calls of ProcessProposal under way at once ({@code peer.limits.concurrency.endorserService})
 * @param deliverConcurrency Deliver streams open at once ({@code peer.limits.concurrency.deliverService})
 * @param gateway of the gateway for applications
 * @param discoveryEnabled whether service discovery answers ({@code peer.discovery.enabled})
 * @param orgMembersAllowedAccess whether it answers plain members about local peers, not only admins
 *     ({@code peer.discovery.orgMembersAllowedAccess})
 * @param stateDatabase the database of the channel's Go peers, on which some verdicts depend ({@code ledger.state.stateDatabase})
 * @param snapshots where snapshots of ledgers go, if not into the folder {@code snapshots} beside the ledgers
 *     ({@code ledger.snapshots.rootDir})
 * @param chaincode of chaincodes that run here
 * @param trustsGoPeer whether a takeover uses the Go peer's validation codes for all blocks ({@code ledger.takeover.trustValidationCodes})
 */
public record ServiceSettings(
        Duration authenticationTimeWindow,
        int endorserConcurrency,
        int deliverConcurrency,
        GatewaySettings gateway,
        boolean discoveryEnabled,
        boolean orgMembersAllowedAccess,
        StateDatabase stateDatabase,
        Optional<Path> snapshots,
        ChaincodeSettings chaincode,
        CouchDbSettings couchDb,
        BackupSettings backups,
        RetentionSettings retention,
        boolean trustsGoPeer,
        VerificationSettings verification) {
    /** For a peer that verifies its ledgers on the default schedule. */
    public ServiceSettings(
            Duration authenticationTimeWindow,
            int endorserConcurrency,
            int deliverConcurrency,
            GatewaySettings gateway,
            boolean discoveryEnabled,
            boolean orgMembersAllowedAccess,
            StateDatabase stateDatabase,
            Optional<Path> snapshots,
            ChaincodeSettings chaincode,
            CouchDbSettings couchDb,
            BackupSettings backups,
            RetentionSettings retention,
            boolean trustsGoPeer) {
        this(
                authenticationTimeWindow,
                endorserConcurrency,
                deliverConcurrency,
                gateway,
                discoveryEnabled,
                orgMembersAllowedAccess,
                stateDatabase,
                snapshots,
                chaincode,
                couchDb,
                backups,
                retention,
                trustsGoPeer,
                VerificationSettings.defaults());
    }

    /** For a peer that validates a replaced Go peer's blocks again. */
    public ServiceSettings(
            Duration authenticationTimeWindow,
            int endorserConcurrency,
            int deliverConcurrency,
            GatewaySettings gateway,
            boolean discoveryEnabled,
            boolean orgMembersAllowedAccess,
            StateDatabase stateDatabase,
            Optional<Path> snapshots,
            ChaincodeSettings chaincode,
            CouchDbSettings couchDb,
            BackupSettings backups,
            RetentionSettings retention) {
        this(
                authenticationTimeWindow,
                endorserConcurrency,
                deliverConcurrency,
                gateway,
                discoveryEnabled,
                orgMembersAllowedAccess,
                stateDatabase,
                snapshots,
                chaincode,
                couchDb,
                backups,
                retention,
                false);
    }

    /** For a peer that keeps all blocks and has the default settings for backups. */
    public ServiceSettings(
            Duration authenticationTimeWindow,
            int endorserConcurrency,
            int deliverConcurrency,
            GatewaySettings gateway,
            boolean discoveryEnabled,
            boolean orgMembersAllowedAccess,
            StateDatabase stateDatabase,
            Optional<Path> snapshots,
            ChaincodeSettings chaincode,
            CouchDbSettings couchDb) {
        this(
                authenticationTimeWindow,
                endorserConcurrency,
                deliverConcurrency,
                gateway,
                discoveryEnabled,
                orgMembersAllowedAccess,
                stateDatabase,
                snapshots,
                chaincode,
                couchDb,
                BackupSettings.defaults(),
                RetentionSettings.OFF);
    }

    /** With Fabric's defaults for CouchDB. */
    public ServiceSettings(
            Duration authenticationTimeWindow,
            int endorserConcurrency,
            int deliverConcurrency,
            GatewaySettings gateway,
            boolean discoveryEnabled,
            boolean orgMembersAllowedAccess,
            StateDatabase stateDatabase,
            Optional<Path> snapshots,
            ChaincodeSettings chaincode) {
        this(
                authenticationTimeWindow,
                endorserConcurrency,
                deliverConcurrency,
                gateway,
                discoveryEnabled,
                orgMembersAllowedAccess,
                stateDatabase,
                snapshots,
                chaincode,
                CouchDbSettings.defaults());
    }

    /** Fabric's defaults. */
    public static ServiceSettings defaults() {
        return new ServiceSettings(
                Duration.ofMinutes(15),
                2500,
                2500,
                GatewaySettings.defaults(),
                true,
                false,
                StateDatabase.LEVELDB,
                Optional.empty(),
                ChaincodeSettings.defaults());
    }

    /** The same for channels whose Go peers have another database. */
    public ServiceSettings withStateDatabase(StateDatabase database) {
        return new ServiceSettings(
                authenticationTimeWindow,
                endorserConcurrency,
                deliverConcurrency,
                gateway,
                discoveryEnabled,
                orgMembersAllowedAccess,
                database,
                snapshots,
                chaincode,
                couchDb,
                backups,
                retention,
                trustsGoPeer,
                verification);
    }

    /** The same for a peer that builds and launches chaincode in the given ways. */
    public ServiceSettings withLaunch(LaunchSettings launch) {
        return new ServiceSettings(
                authenticationTimeWindow,
                endorserConcurrency,
                deliverConcurrency,
                gateway,
                discoveryEnabled,
                orgMembersAllowedAccess,
                stateDatabase,
                snapshots,
                chaincode.withLaunch(launch),
                couchDb,
                backups,
                retention,
                trustsGoPeer,
                verification);
    }

    /** The same for a peer that prunes old blocks. */
    public ServiceSettings withRetention(RetentionSettings kept) {
        return new ServiceSettings(
                authenticationTimeWindow,
                endorserConcurrency,
                deliverConcurrency,
                gateway,
                discoveryEnabled,
                orgMembersAllowedAccess,
                stateDatabase,
                snapshots,
                chaincode,
                couchDb,
                backups,
                kept,
                trustsGoPeer,
                verification);
    }

    static ServiceSettings read(Settings settings) {
        return new ServiceSettings(
                settings.duration("peer.authentication.timewindow", Duration.ofMinutes(15)),
                settings.limit("peer.limits.concurrency.endorserService", 2500),
                settings.limit("peer.limits.concurrency.deliverService", 2500),
                GatewaySettings.read(settings),
                settings.flag("peer.discovery.enabled", true),
                settings.flag("peer.discovery.orgMembersAllowedAccess", false),
                database(settings),
                settings.path("ledger.snapshots.rootDir"),
                ChaincodeSettings.read(settings),
                CouchDbSettings.read(settings),
                BackupSettings.read(settings),
                RetentionSettings.read(settings),
                settings.flag("ledger.takeover.trustValidationCodes", false),
                VerificationSettings.read(settings));
    }

    private static StateDatabase database(Settings settings) {
        String name = settings.text("ledger.state.stateDatabase", "goleveldb");
        return name.equalsIgnoreCase("CouchDB") ? StateDatabase.COUCHDB : StateDatabase.LEVELDB;
    }
}
