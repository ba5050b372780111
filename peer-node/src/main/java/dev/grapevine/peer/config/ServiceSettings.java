package dev.grapevine.peer.config;

import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.settings.Key;
import dev.grapevine.proto.settings.LedgerKeys;
import dev.grapevine.proto.settings.ServiceKeys;
import dev.grapevine.proto.settings.SettingValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a peer's ledger, chaincode and services. A new key needs nothing here, because {@link #get} reads it.
 * The other accessors and the long constructors are those of earlier releases.
 *
 * @param values the values of all keys, without the changes that {@code PeerOptions.withSettings} has made
 * @param launch how chaincode may be built and launched
 */
public record ServiceSettings(SettingValues values, LaunchSettings launch) {
    private static final String COUCHDB = "CouchDB";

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
                chaincode
                        .values()
                        .with(ServiceKeys.AUTHENTICATION_TIMEWINDOW, authenticationTimeWindow)
                        .with(ServiceKeys.CONCURRENCY_ENDORSER_SERVICE, endorserConcurrency)
                        .with(ServiceKeys.CONCURRENCY_DELIVER_SERVICE, deliverConcurrency)
                        .with(ServiceKeys.DISCOVERY_ENABLED, discoveryEnabled)
                        .with(ServiceKeys.DISCOVERY_ORG_MEMBERS_ALLOWED_ACCESS, orgMembersAllowedAccess)
                        .with(LedgerKeys.SNAPSHOTS_ROOT_DIR, snapshots)
                        .with(ServiceKeys.GATEWAY_ENABLED, gateway.enabled())
                        .with(ServiceKeys.GATEWAY_ENDORSEMENT_TIMEOUT, gateway.endorsementTimeout())
                        .with(ServiceKeys.GATEWAY_BROADCAST_TIMEOUT, gateway.broadcastTimeout())
                        .with(ServiceKeys.GATEWAY_DIAL_TIMEOUT, gateway.dialTimeout())
                        .with(ServiceKeys.CONCURRENCY_GATEWAY_SERVICE, gateway.concurrency())
                        .with(LedgerKeys.STATE_DATABASE, nameOf(stateDatabase))
                        .with(LedgerKeys.INTERNAL_QUERY_LIMIT, couchDb.internalQueryLimit())
                        .with(LedgerKeys.CACHE_SIZE, couchDb.cacheSize())
                        .with(LedgerKeys.BACKUPS_ROOT_DIR, backups.directory())
                        .with(LedgerKeys.BACKUPS_KEEP, backups.keep())
                        .with(LedgerKeys.RETENTION_BLOCKS, retention.blocks())
                        .with(LedgerKeys.RETENTION_ARCHIVE_DIR, retention.archive()),
                chaincode.launch());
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

    public static ServiceSettings defaults() {
        return new ServiceSettings(SettingValues.DEFAULTS, LaunchSettings.servicesOnly());
    }

    public <T> T get(Key<T> key) {
        return values.get(key);
    }

    public <T> ServiceSettings with(Key<T> key, T value) {
        return new ServiceSettings(values.with(key, value), launch);
    }

    public Duration authenticationTimeWindow() {
        return get(ServiceKeys.AUTHENTICATION_TIMEWINDOW);
    }

    public int endorserConcurrency() {
        return get(ServiceKeys.CONCURRENCY_ENDORSER_SERVICE);
    }

    public int deliverConcurrency() {
        return get(ServiceKeys.CONCURRENCY_DELIVER_SERVICE);
    }

    public boolean discoveryEnabled() {
        return get(ServiceKeys.DISCOVERY_ENABLED);
    }

    public boolean orgMembersAllowedAccess() {
        return get(ServiceKeys.DISCOVERY_ORG_MEMBERS_ALLOWED_ACCESS);
    }

    public Optional<Path> snapshots() {
        return get(LedgerKeys.SNAPSHOTS_ROOT_DIR);
    }

    public GatewaySettings gateway() {
        return GatewaySettings.of(values);
    }

    public CouchDbSettings couchDb() {
        return CouchDbSettings.of(values);
    }

    public BackupSettings backups() {
        return BackupSettings.of(values);
    }

    public RetentionSettings retention() {
        return RetentionSettings.of(values);
    }

    public ChaincodeSettings chaincode() {
        return ChaincodeSettings.of(values, launch);
    }

    public StateDatabase stateDatabase() {
        return get(LedgerKeys.STATE_DATABASE).equalsIgnoreCase(COUCHDB) ? StateDatabase.COUCHDB : StateDatabase.LEVELDB;
    }

    public ServiceSettings withStateDatabase(StateDatabase database) {
        return with(LedgerKeys.STATE_DATABASE, nameOf(database));
    }

    public ServiceSettings withLaunch(LaunchSettings changed) {
        return new ServiceSettings(values, changed);
    }

    public ServiceSettings withRetention(RetentionSettings kept) {
        return with(LedgerKeys.RETENTION_BLOCKS, kept.blocks()).with(LedgerKeys.RETENTION_ARCHIVE_DIR, kept.archive());
    }

    private static String nameOf(StateDatabase database) {
        return database == StateDatabase.COUCHDB ? COUCHDB : "goleveldb";
    }
}
