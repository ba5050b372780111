package dev.grapevine.base.settings;

import java.time.Duration;
import java.util.List;

/** Declares the keys of private data. */
public final class PrivateDataKeys {
    public static final Section SECTION = new Section("Private data");

    public static final Key<Boolean> ENABLED = SECTION.flag("peer.gossip.pvtData.enabled", true)
            .trait(Key.Trait.PROTECTION)
            .added("Enables [private data](../develop/private-data.md).");

    public static final Key<Integer> TRANSIENTSTORE_MAX_BLOCK_RETENTION = SECTION.count(
                    "peer.gossip.pvtData.transientstoreMaxBlockRetention", 20_000)
            .trait(Key.Trait.PROTECTION)
            .different("Blocks for which the transient store keeps data (up to twice as many, as in Fabric).");

    public static final Key<Integer> TRANSIENTSTORE_MAX_SIZE = SECTION.size(
                    "peer.gossip.pvtData.transientstoreMaxSize", 512 << 20)
            .added(
                    "Room for other peers' pushes in a channel's transient store, below 2 GiB. One sender may use half of what the others are not using, "
                            + "and its further write sets are [refused](../operate/ledger-care.md#a-full-transient-store).");

    public static final Key<Duration> PUSH_ACK_TIMEOUT = SECTION.duration("peer.gossip.pvtData.pushAckTimeout", "3s")
            .trait(Key.Trait.MAY_BE_ZERO)
            .different("Time in which `requiredPeerCount` peers must acknowledge a push. A peer that fails or is "
                    + "late is replaced within this time. Zero selects the default.");

    public static final Key<Integer> REQUIRED_PEER_COUNT = SECTION.count(
                    "peer.gossip.pvtData.implicitCollectionDisseminationPolicy.requiredPeerCount", 0)
            .atLeast(0)
            .trait(Key.Trait.PROTECTION)
            .different("Other peers that must acknowledge implicit collection data before endorsement. [A "
                    + "mistake stops the peer](#keys-that-protect-or-keep-data).");

    public static final Key<Integer> MAX_PEER_COUNT = SECTION.count(
                    "peer.gossip.pvtData.implicitCollectionDisseminationPolicy.maxPeerCount", 1)
            .atLeast(0)
            .trait(Key.Trait.PROTECTION)
            .different("Other peers that are sent implicit collection data. [A mistake stops the "
                    + "peer](#keys-that-protect-or-keep-data).");

    public static final Key<Boolean> RECONCILIATION_ENABLED = SECTION.flag(
                    "peer.gossip.pvtData.reconciliationEnabled", true)
            .goPeerDefault("false")
            .trait(Key.Trait.PROTECTION)
            .different(
                    "If false (Fabric's default), data whose loss is accepted is pulled only for `pullRetryThreshold` and on "
                            + "`ledger reconcile`. Data that fails reads is always pulled.");

    public static final Key<Duration> PULL_RETRY_THRESHOLD = SECTION.duration(
                    "peer.gossip.pvtData.pullRetryThreshold", "60s")
            .defaultWithout(RECONCILIATION_ENABLED, Duration.ZERO)
            .trait(Key.Trait.MAY_BE_ZERO)
            .different("Commits never wait. `DeliverWithPrivateData` waits this long for missing data, and then "
                    + "fails. Without reconciliation, the default is 0 as in "
                    + "Fabric.");

    public static final Key<List<String>> ACCEPT_LOSS = SECTION.list("peer.gossip.pvtData.acceptLoss")
            .added("Collections whose queries and `DeliverWithPrivateData` [omit missing data]"
                    + "(../operate/ledger-care.md#accepting-a-loss) after `pullRetryThreshold`, as on a Go peer. Each "
                    + "is `CHANNEL/CHAINCODE/COLLECTION`, where any part may be `*`.");

    public static final Key<Integer> RECONCILE_BATCH_SIZE = SECTION.count("peer.gossip.pvtData.reconcileBatchSize", 10)
            .same("Most blocks covered by one reconciliation request.");

    public static final Key<Duration> RECONCILE_SLEEP_INTERVAL = SECTION.duration(
                    "peer.gossip.pvtData.reconcileSleepInterval", "1m")
            .different("Longest backoff for a missing write set in its first hour.");

    public static final Key<Boolean> DELIVER_IMPLICIT_COLLECTIONS_TO_ALL_READERS = SECTION.flag(
                    "peer.gossip.pvtData.deliverImplicitCollectionsToAllReaders", false)
            .added("Sends this organisation's implicit collections to every `DeliverWithPrivateData` client, as "
                    + "a Go peer does.");

    public static final Key<Duration> DEPRIORITIZED_DATA_RECONCILER_INTERVAL = SECTION.duration(
                    "ledger.pvtdataStore.deprioritizedDataReconcilerInterval", "1h")
            .different("Retry interval for a missing write set after its first hour.");

    public static final Key<Boolean> PURGED_KEY_AUDIT_LOGGING = SECTION.flag(
                    "ledger.pvtdataStore.purgedKeyAuditLogging", false)
            .trait(Key.Trait.PROTECTION)
            .different("Logs each purged key instead of its hash. Fabric's default is true.");

    static {
        SECTION.ignored("peer.gossip.pvtData.*", "Data of invalid transactions is not reconciled.");
        SECTION.ignored("ledger.pvtdataStore.*", "Expiry, purges and membership changes take effect at once.");
    }

    private PrivateDataKeys() {}
}
