package dev.grapevine.base.settings;

import java.time.Duration;

/** Declares the keys of the client that pulls blocks from the ordering service. */
public final class DeliveryKeys {
    public static final Section SECTION = new Section("Blocks from the ordering service");

    public static final Key<Duration> KEEPALIVE_INTERVAL = SECTION.duration(
                    "peer.keepalive.deliveryClient.interval", "60s")
            .same("Idle time before an orderer is pinged.");

    public static final Key<Duration> KEEPALIVE_TIMEOUT =
            SECTION.duration("peer.keepalive.deliveryClient.timeout", "20s").same("Timeout of that ping.");

    public static final Key<Boolean> BLOCK_GOSSIP_ENABLED = SECTION.flag("peer.deliveryclient.blockGossipEnabled", true)
            .inImage("false")
            .defaultNote("unset")
            .goPeerDefault("true")
            .different(
                    "Pushes blocks from the orderer to all peers of the organisation, or to none. If it is unset, normally [only Grapevine peers](connections.md#which-go-peers-get-blocks) get them.");

    public static final Key<Boolean> DETECT_STATIC_FOLLOWERS = SECTION.flag(
                    "peer.deliveryclient.detectStaticFollowers", false)
            .added("While `blockGossipEnabled` is unset, true has the effect of setting that key to true.");

    public static final Key<Duration> RECONNECT_TOTAL_TIME_THRESHOLD = SECTION.duration(
                    "peer.deliveryclient.reconnectTotalTimeThreshold", "1h")
            .different(
                    "Duration of failures after which the log warns. Retries continue, and another peer [stands in](connections.md#when-the-leader-supplies-no-blocks) within seconds.");

    public static final Key<Duration> CONN_TIMEOUT = SECTION.duration("peer.deliveryclient.connTimeout", "3s")
            .different("Timeout for dialling an orderer, and for the health check of a silent one.");

    public static final Key<Duration> RECONNECT_BACKOFF_THRESHOLD = SECTION.duration(
                    "peer.deliveryclient.reConnectBackoffThreshold", "1h")
            .different(
                    "Longest reconnect backoff. The peer also has [lower limits](connections.md#timeouts) of its own.");

    public static final Key<Duration> MINIMAL_RECONNECT_INTERVAL = SECTION.duration(
                    "peer.deliveryclient.minimalReconnectInterval", "100ms")
            .same("First reconnect backoff (Fabric v3).");

    public static final Key<Object> ADDRESS_OVERRIDES = SECTION.mappings("peer.deliveryclient.addressOverrides")
            .different(
                    "Replacement orderer addresses: `from`, `to`, `caCertsFile`. A relative `caCertsFile` "
                            + "that is not in the file's directory starts at the working directory, as it always does on a Go peer.");

    public static final Key<Duration> BLOCK_CENSORSHIP_TIMEOUT_KEY = SECTION.duration(
                    "peer.deliveryclient.blockCensorshipTimeoutKey", "30s")
            .different("Longest time that the orderer in use may lag behind others. The peer usually switches after "
                    + "`connTimeout`.");

    public static final Key<String> POLICY = SECTION.word("peer.deliveryclient.policy", "cluster")
            .oneOf("cluster", "simple")
            .different("Under BFT, `cluster` detects withheld blocks from other orderers' headers; `simple` does "
                    + "not. Unlike in Fabric, `cluster` does not disable block gossip.");

    private DeliveryKeys() {}
}
