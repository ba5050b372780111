package dev.grapevine.base.settings;

import java.time.Duration;
import java.util.List;

/** Declares the keys of membership in Fabric's protocol. */
public final class MembershipKeys {
    public static final Section SECTION = new Section("Membership");

    public static final Key<List<String>> BOOTSTRAP =
            SECTION.list("peer.gossip.bootstrap").same("Peers of this organisation to dial at startup.");

    public static final Key<String> ENDPOINT = SECTION.text("peer.gossip.endpoint")
            .defaultNote("peer.address")
            .different("Address advertised within the organisation. The default replaces one without a host or "
                    + "with the port 0.");

    public static final Key<String> EXTERNAL_ENDPOINT = SECTION.text("peer.gossip.externalEndpoint")
            .different("Address advertised to other organisations. Without it they do not see this peer. A "
                    + "missing port is [added](#invalid-values).");

    public static final Key<String> ZONE = SECTION.text("peer.gossip.zone")
            .added("Name of this peer's site. A block normally [enters each zone once](../operate/regions.md).");

    public static final Key<Duration> PUBLISH_CERT_PERIOD = SECTION.duration("peer.gossip.publishCertPeriod", "10s")
            .trait(Key.Trait.MAY_BE_ZERO)
            .different("How long alive messages carry the certificate, counted from first contact with a peer "
                    + "instead of from startup.");

    public static final Key<Duration> ALIVE_TIME_INTERVAL = SECTION.duration("peer.gossip.aliveTimeInterval", "5s")
            .same("Interval of alive messages. Among Grapevine peers, SWIM probes replace them by default.");

    public static final Key<Duration> ALIVE_EXPIRATION_TIMEOUT = SECTION.duration(
                    "peer.gossip.aliveExpirationTimeout",
                    others -> others.get(ALIVE_TIME_INTERVAL).multipliedBy(5))
            .defaultNote("5 × aliveTimeInterval")
            .different("Silence after which a Go peer counts as dead. The default replaces a value that is not "
                    + "above `aliveTimeInterval`. Among Grapevine peers, the failure detector "
                    + "(`peer.gossip.liveness.detector`) decides.");

    public static final Key<Duration> RECONNECT_INTERVAL = SECTION.duration(
                    "peer.gossip.reconnectInterval", others -> others.get(ALIVE_EXPIRATION_TIMEOUT))
            .defaultNote("aliveExpirationTimeout")
            .different("Interval for redialling dead peers. In the first minute, up to eight of them are also pinged "
                    + "about once a second, or less often in a large network.");

    public static final Key<Integer> MAX_CONNECTION_ATTEMPTS = SECTION.count("peer.gossip.maxConnectionAttempts", 120)
            .different("Number of unanswered membership requests after which the peer gives up on a bootstrap or "
                    + "anchor peer. Failed dials are retried forever, but only this many are logged.");

    public static final Key<Integer> MSG_EXPIRATION_FACTOR = SECTION.count("peer.gossip.msgExpirationFactor", 20)
            .same("Dead peers are forgotten after this multiple of `aliveExpirationTimeout`.");

    private MembershipKeys() {}
}
