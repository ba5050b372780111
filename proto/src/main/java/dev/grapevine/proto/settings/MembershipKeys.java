package dev.grapevine.proto.settings;

import java.time.Duration;
import java.util.List;

/** Declares the keys of membership in Fabric's protocol. */
public final class MembershipKeys {
    public static final Section SECTION = new Section("Membership");

    public static final Key<List<String>> BOOTSTRAP =
            SECTION.list("peer.gossip.bootstrap").same("Peers of this organisation to dial at startup.");

    public static final Key<String> ENDPOINT = SECTION.text("peer.gossip.endpoint")
            .defaultNote("peer.address")
            .same("Address advertised within the organisation.");

    public static final Key<String> EXTERNAL_ENDPOINT = SECTION.text("peer.gossip.externalEndpoint")
            .same("Address advertised to other organisations. Without it they do not see this peer.");

    public static final Key<String> ZONE = SECTION.text("peer.gossip.zone")
            .added("Name of this peer's site. A block [enters each zone once](../operate/regions.md).");

    public static final Key<Duration> PUBLISH_CERT_PERIOD = SECTION.duration("peer.gossip.publishCertPeriod", "10s")
            .trait(Key.Trait.MAY_BE_ZERO)
            .different("How long alive messages carry the certificate, counted from first contact with a peer "
                    + "instead of from startup.");

    public static final Key<Duration> ALIVE_TIME_INTERVAL =
            SECTION.duration("peer.gossip.aliveTimeInterval", "5s").same("Interval of alive messages.");

    public static final Key<Duration> ALIVE_EXPIRATION_TIMEOUT = SECTION.duration(
                    "peer.gossip.aliveExpirationTimeout",
                    others -> others.get(ALIVE_TIME_INTERVAL).multipliedBy(5))
            .defaultNote("5 × aliveTimeInterval")
            .same("Silence after which a peer counts as dead.");

    public static final Key<Duration> RECONNECT_INTERVAL = SECTION.duration(
                    "peer.gossip.reconnectInterval", others -> others.get(ALIVE_EXPIRATION_TIMEOUT))
            .defaultNote("aliveExpirationTimeout")
            .different("Interval for redialling dead peers. In the first minute they are also pinged every second.");

    public static final Key<Integer> MAX_CONNECTION_ATTEMPTS = SECTION.count("peer.gossip.maxConnectionAttempts", 120)
            .different("Logged dial failures and unanswered membership requests per bootstrap or anchor peer. "
                    + "Dialling never stops.");

    public static final Key<Integer> MSG_EXPIRATION_FACTOR = SECTION.count("peer.gossip.msgExpirationFactor", 20)
            .same("Dead peers are forgotten after this multiple of `aliveExpirationTimeout`.");

    private MembershipKeys() {}
}
