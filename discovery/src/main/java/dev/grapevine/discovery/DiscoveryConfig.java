package dev.grapevine.discovery;

import dev.grapevine.proto.Capability;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.GoDuration;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.settings.GossipKeys;
import dev.grapevine.proto.settings.Key;
import dev.grapevine.proto.settings.MembershipKeys;
import dev.grapevine.proto.settings.SettingValues;
import java.time.Duration;
import java.util.List;

/**
 * The settings of membership: the addresses that a peer advertises, its bootstrap peers, and failure detection. A
 * shorter {@link #aliveTimeInterval} detects failures sooner, but each alive message costs every peer a signature
 * check.
 *
 * <p>{@code PeerOptions.with} sets each key by its name, and docs/reference/configuration.md explains the keys.
 *
 * @param revision the announced revision of Grapevine's extensions; with 0 the peer gossips like a Go peer
 * @param detection the failure detector for Grapevine peers; Go peers expire after {@link #aliveExpirationTimeout}
 */
@PublicApi
public record DiscoveryConfig(@Internal SettingValues values, int revision, FailureDetection detection) {
    private static final int CHECKS_PER_TIMEOUT = 10;

    /** Checks the values, and throws an {@link IllegalArgumentException} that names an invalid key. */
    @Internal
    public DiscoveryConfig {
        requireEndpoint(MembershipKeys.ENDPOINT, values.get(MembershipKeys.ENDPOINT));
        String external = values.get(MembershipKeys.EXTERNAL_ENDPOINT);
        if (!external.isEmpty()) {
            requireEndpoint(MembershipKeys.EXTERNAL_ENDPOINT, external);
        }
        values.get(MembershipKeys.BOOTSTRAP).forEach(each -> requireEndpoint(MembershipKeys.BOOTSTRAP, each));
        ZoneLabel.check(values.get(MembershipKeys.ZONE));
        values = values.checked(MembershipKeys.SECTION, GossipKeys.SECTION);
        Duration publishCertPeriod = values.get(MembershipKeys.PUBLISH_CERT_PERIOD);
        Duration aliveTimeInterval = values.get(MembershipKeys.ALIVE_TIME_INTERVAL);
        Duration aliveExpirationTimeout = values.get(MembershipKeys.ALIVE_EXPIRATION_TIMEOUT);
        if (publishCertPeriod.isNegative()) {
            throw new IllegalArgumentException("peer.gossip.publishCertPeriod is " + GoDuration.text(publishCertPeriod)
                    + "; it must not be negative");
        }
        if (aliveExpirationTimeout.compareTo(aliveTimeInterval) <= 0) {
            throw new IllegalArgumentException("peer.gossip.aliveExpirationTimeout is "
                    + GoDuration.text(aliveExpirationTimeout)
                    + "; it must be longer than peer.gossip.aliveTimeInterval (" + GoDuration.text(aliveTimeInterval)
                    + "), and five times that interval tolerates four lost heartbeats");
        }
    }

    /** Sets the keys that earlier releases had. All other keys have their defaults. */
    @Internal
    public DiscoveryConfig(
            String endpoint,
            String externalEndpoint,
            List<String> bootstrap,
            Duration aliveTimeInterval,
            Duration aliveExpirationTimeout,
            Duration reconnectInterval,
            int maxConnectionAttempts,
            int msgExpirationFactor,
            Duration publishCertPeriod,
            Duration pullInterval,
            int pullPeerNum,
            int revision,
            FailureDetection detection) {
        this(
                SettingValues.DEFAULTS
                        .with(MembershipKeys.ENDPOINT, endpoint)
                        .with(MembershipKeys.EXTERNAL_ENDPOINT, externalEndpoint)
                        .with(MembershipKeys.BOOTSTRAP, List.copyOf(bootstrap))
                        .with(MembershipKeys.ALIVE_TIME_INTERVAL, aliveTimeInterval)
                        .with(MembershipKeys.ALIVE_EXPIRATION_TIMEOUT, aliveExpirationTimeout)
                        .with(MembershipKeys.RECONNECT_INTERVAL, reconnectInterval)
                        .with(MembershipKeys.MAX_CONNECTION_ATTEMPTS, maxConnectionAttempts)
                        .with(MembershipKeys.MSG_EXPIRATION_FACTOR, msgExpirationFactor)
                        .with(MembershipKeys.PUBLISH_CERT_PERIOD, publishCertPeriod)
                        .with(GossipKeys.PULL_INTERVAL, pullInterval)
                        .with(GossipKeys.PULL_PEER_NUM, pullPeerNum),
                revision,
                detection);
    }

    /** Returns the defaults for a peer that its own organisation reaches at this {@code host:port}. */
    public static DiscoveryConfig defaults(String endpoint) {
        return new DiscoveryConfig(
                SettingValues.DEFAULTS.with(MembershipKeys.ENDPOINT, endpoint),
                Capability.REVISION,
                FailureDetection.DEFAULT);
    }

    /** Returns {@code peer.gossip.endpoint}. */
    public String endpoint() {
        return values.get(MembershipKeys.ENDPOINT);
    }

    /** Returns {@code peer.gossip.externalEndpoint}. */
    public String externalEndpoint() {
        return values.get(MembershipKeys.EXTERNAL_ENDPOINT);
    }

    /** Returns {@code peer.gossip.zone}. */
    public String zone() {
        return values.get(MembershipKeys.ZONE);
    }

    /** Returns {@code peer.gossip.bootstrap}. */
    public List<String> bootstrap() {
        return values.get(MembershipKeys.BOOTSTRAP);
    }

    /** Returns {@code peer.gossip.aliveTimeInterval}. */
    public Duration aliveTimeInterval() {
        return values.get(MembershipKeys.ALIVE_TIME_INTERVAL);
    }

    /** Returns {@code peer.gossip.aliveExpirationTimeout}. */
    public Duration aliveExpirationTimeout() {
        return values.get(MembershipKeys.ALIVE_EXPIRATION_TIMEOUT);
    }

    /** Returns {@code peer.gossip.reconnectInterval}. */
    public Duration reconnectInterval() {
        return values.get(MembershipKeys.RECONNECT_INTERVAL);
    }

    /** Returns {@code peer.gossip.maxConnectionAttempts}. */
    public int maxConnectionAttempts() {
        return values.get(MembershipKeys.MAX_CONNECTION_ATTEMPTS);
    }

    /** Returns {@code peer.gossip.msgExpirationFactor}. */
    public int msgExpirationFactor() {
        return values.get(MembershipKeys.MSG_EXPIRATION_FACTOR);
    }

    /** Returns {@code peer.gossip.publishCertPeriod}. */
    public Duration publishCertPeriod() {
        return values.get(MembershipKeys.PUBLISH_CERT_PERIOD);
    }

    /** Returns {@code peer.gossip.pullInterval}. */
    public Duration pullInterval() {
        return values.get(GossipKeys.PULL_INTERVAL);
    }

    /** Returns {@code peer.gossip.pullPeerNum}. */
    public int pullPeerNum() {
        return values.get(GossipKeys.PULL_PEER_NUM);
    }

    /**
     * Returns a copy that advertises this {@code host:port} to other organisations. An empty text hides the peer from
     * them.
     */
    public DiscoveryConfig withExternalEndpoint(String endpointForAll) {
        return new DiscoveryConfig(values.with(MembershipKeys.EXTERNAL_ENDPOINT, endpointForAll), revision, detection);
    }

    /** Returns a copy that announces this name for the peer's site. */
    public DiscoveryConfig withZone(String name) {
        return new DiscoveryConfig(values.with(MembershipKeys.ZONE, name), revision, detection);
    }

    /** Returns a copy whose alive messages always carry the certificate, so that a newcomer need not pull it first. */
    @Internal
    public DiscoveryConfig withCertificateAlwaysPublished() {
        return new DiscoveryConfig(
                values.with(MembershipKeys.PUBLISH_CERT_PERIOD, Duration.ofNanos(Long.MAX_VALUE)), revision, detection);
    }

    /** Returns a copy that dials these peers of its organisation at startup, each given as {@code host:port}. */
    public DiscoveryConfig withBootstrap(String... endpoints) {
        return new DiscoveryConfig(values.with(MembershipKeys.BOOTSTRAP, List.of(endpoints)), revision, detection);
    }

    /** Returns a copy that announces all of Grapevine's extensions, or none. */
    public DiscoveryConfig withExtensions(boolean announced) {
        return withRevision(announced ? Capability.REVISION : 0);
    }

    /** Returns a copy that announces this revision of the extensions. */
    public DiscoveryConfig withRevision(int announced) {
        return new DiscoveryConfig(values, announced, detection);
    }

    /** Returns a copy with another failure detector. */
    public DiscoveryConfig withDetection(FailureDetection chosen) {
        return new DiscoveryConfig(values, revision, chosen);
    }

    /** Returns whether the peer announces Grapevine's extensions. */
    public boolean extensions() {
        return revision > 0;
    }

    /** Whether failures of capable peers are noticed by probes, which need no heartbeats. */
    boolean probes() {
        return extensions() && detection.kind() == FailureDetection.Kind.SWIM;
    }

    /** Returns the interval of checks for silent peers, which is a tenth of the expiration timeout as in Fabric. */
    public Duration expirationCheckInterval() {
        return aliveExpirationTimeout().dividedBy(CHECKS_PER_TIMEOUT);
    }

    /** Returns how long a silent peer is remembered. Its old messages are refused for twice as long. */
    public Duration memory() {
        return aliveExpirationTimeout().multipliedBy(msgExpirationFactor());
    }

    private static void requireEndpoint(Key<?> key, String value) {
        Endpoint.fault(value).ifPresent(fault -> {
            throw new IllegalArgumentException(
                    key + " is '" + value + "': " + fault + "; it must be like peer0.org1.example.com:7051");
        });
    }
}
