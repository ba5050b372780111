package dev.grapevine.base.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Declares the keys of the services for clients. */
public final class ServiceKeys {
    public static final Section SECTION = new Section("Services for clients");

    public static final Key<Duration> AUTHENTICATION_TIMEWINDOW =
            SECTION.duration("peer.authentication.timewindow", "15m").same("Permitted clock skew of Deliver clients.");

    public static final Key<Integer> CONCURRENCY_ENDORSER_SERVICE = SECTION.limit(
                    "peer.limits.concurrency.endorserService", 2500)
            .goPeerDefault("0")
            .different("Concurrent proposals. A quarter more is reserved for chaincodes with few running calls. "
                    + "0 means unlimited, which is Fabric's default for these three keys.");

    public static final Key<Integer> CONCURRENCY_DELIVER_SERVICE = SECTION.limit(
                    "peer.limits.concurrency.deliverService", 2500)
            .goPeerDefault("0")
            .different("Concurrent Deliver streams.");

    public static final Key<Integer> CONCURRENCY_GATEWAY_SERVICE = SECTION.limit(
                    "peer.limits.concurrency.gatewayService", 500)
            .goPeerDefault("0")
            .different(
                    "Concurrent gateway calls, event streams included. Submit and CommitStatus are refused only at twice that number.");

    public static final Key<Boolean> DISCOVERY_ENABLED = SECTION.flag("peer.discovery.enabled", true)
            .goPeerDefault("false")
            .different("Enables service discovery. Fabric's default is false.");

    public static final Key<Boolean> DISCOVERY_ORG_MEMBERS_ALLOWED_ACCESS = SECTION.flag(
                    "peer.discovery.orgMembersAllowedAccess", false)
            .same("Lets non-administrators query the local peers.");

    public static final Key<Boolean> GATEWAY_ENABLED = SECTION.flag("peer.gateway.enabled", true)
            .same("Enables the gateway, which also needs `peer.discovery.enabled`.");

    public static final Key<Duration> GATEWAY_ENDORSEMENT_TIMEOUT = SECTION.duration(
                    "peer.gateway.endorsementTimeout", "10s")
            .inImage("30s")
            .same("Timeout of a call to an endorser.");

    public static final Key<Duration> GATEWAY_BROADCAST_TIMEOUT = SECTION.duration(
                    "peer.gateway.broadcastTimeout", "10s")
            .inImage("30s")
            .same("Timeout of a call to an orderer.");

    public static final Key<Duration> GATEWAY_DIAL_TIMEOUT = SECTION.duration("peer.gateway.dialTimeout", "30s")
            .inImage("2m")
            .same("Timeout for dialling endorsers and orderers.");

    public static final Key<List<String>> AUTH_FILTERS = SECTION.list("peer.handlers.authFilters")
            .trait(Key.Trait.PROTECTION)
            .different("`TimeWindowCheck` applies `peer.authentication.timewindow` to proposals. Expired "
                    + "certificates are always refused.");

    static {
        SECTION.ignored("peer.limits.concurrency.qscc", "Only in Fabric 2.0.");
        SECTION.ignored("peer.discovery.authCacheEnabled", "Authorisation is not cached.");
        SECTION.ignored("peer.discovery.authCacheMaxSize", "Authorisation is not cached.");
        SECTION.ignored("peer.discovery.authCachePurgeRetentionRatio", "Authorisation is not cached.");
        SECTION.ignored("peer.handlers.*", "Plugins are not supported.");
    }

    public static final Key<List<Path>> SETUP_CHANNELS = SECTION.paths("peer.setup.channels")
            .added(
                    "The genesis blocks of the channels that the peer [joins by itself](../operate/operations.md#a-peer-that-sets-itself-up). A directory stands for its `*.block` files.");
    public static final Key<List<Path>> SETUP_SNAPSHOTS = SECTION.paths("peer.setup.snapshots")
            .added(
                    "The snapshots from which the peer joins the channels that it lacks. A directory stands for the snapshots in it, and need not exist.");
    public static final Key<List<Path>> SETUP_CHAINCODES = SECTION.paths("peer.setup.chaincodes")
            .added(
                    "The chaincode packages that the peer installs by itself. A directory stands for its `*.tar.gz` and `*.tgz` files.");
    public static final Key<Optional<Path>> SETUP_BACKUP = SECTION.path("peer.setup.backup")
            .trait(Key.Trait.PROTECTION)
            .added(
                    "The backup directory of a peer of this organisation. Its newest intact backup fills an empty data directory, unless this peer has a usable backup of its own.");
    public static final Key<List<String>> READINESS_IGNORE_CHANNELS = SECTION.list("peer.readiness.ignoreChannels")
            .added("Channels that this peer only replicates. Their [conditions](conditions.md#conditions) do not fail"
                    + " `/readyz`, except for a rollback, and clients also get their"
                    + " [unvalidated blocks](compatibility.md#channels-that-are-not-validated).");

    public static final Key<Integer> RENEWAL_TURNS = SECTION.count("peer.renewal.turns", 1)
            .added(
                    "Number of peers that [take turns](../operate/operations.md#renewing-certificates) to restart with new certificates.");

    public static final Key<Integer> RENEWAL_TURN =
            SECTION.count("peer.renewal.turn", 0).atLeast(0).added("This peer's turn among them, counted from 0.");

    public static final Key<List<String>> RENEWAL_SERVICE_HOSTS = SECTION.list("peer.renewal.serviceHosts")
            .added(
                    "The host names of this peer's load balancers. The peer is unready if its TLS certificate has lost one.");

    public static final Key<Duration> SHUTDOWN_DELAY = SECTION.duration("peer.shutdown.delay", "3s")
            .added(
                    "How long a [stopping peer](../operate/operations.md#stopping-and-restarting) keeps accepting calls while `/readyz` fails."
                            + " It applies only if `/readyz` was requested in the last minute.");

    public static final Key<Duration> SHUTDOWN_TIMEOUT = SECTION.duration("peer.shutdown.timeout", "4s")
            .added("How long a stopping peer waits for its calls to finish, after that delay.");

    private ServiceKeys() {}
}
