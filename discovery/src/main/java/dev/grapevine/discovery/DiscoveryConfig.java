package dev.grapevine.discovery;

import dev.grapevine.base.GoDuration;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.SettingsView;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.Endpoint;
import java.time.Duration;

/**
 * The settings of membership: the addresses that a peer advertises, its bootstrap peers, and failure detection. A
 * shorter {@code aliveTimeInterval} detects failures sooner, but each alive message costs every peer a signature
 * check.
 *
 * @param detection the failure detector for Grapevine peers; Go peers expire after {@code aliveExpirationTimeout}
 */
public record DiscoveryConfig(SettingValues values, FailureDetection detection) implements SettingsView {
    private static final int CHECKS_PER_TIMEOUT = 10;

    /** Checks the values, and throws an {@link IllegalArgumentException} that names an invalid key. */
    public DiscoveryConfig {
        requireEndpoint(MembershipKeys.ENDPOINT, values.get(MembershipKeys.ENDPOINT));
        String external = values.get(MembershipKeys.EXTERNAL_ENDPOINT);
        if (!external.isEmpty()) {
            requireEndpoint(MembershipKeys.EXTERNAL_ENDPOINT, external);
        }
        values.get(MembershipKeys.BOOTSTRAP).forEach(each -> requireEndpoint(MembershipKeys.BOOTSTRAP, each));
        ZoneLabel.check(values.get(MembershipKeys.ZONE));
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

    /** Takes the failure detector from the keys too. */
    public static DiscoveryConfig of(SettingValues values) {
        return new DiscoveryConfig(values, FailureDetection.of(values));
    }

    /** The announced revision says whether this peer has Grapevine's extensions, and whether it replicates data. */
    public int revision() {
        if (!get(ExtensionKeys.EXTENSIONS)) {
            return 0;
        }
        return get(ExtensionKeys.SHARED_DATA_ENABLED) ? Capability.REVISION : Capability.WITHOUT_SHARED_DATA;
    }

    /** Whether failures of capable peers are noticed by probes, which need no heartbeats. */
    boolean probes() {
        return get(ExtensionKeys.EXTENSIONS) && detection.kind() == FailureDetection.Kind.SWIM;
    }

    /** Returns the interval of checks for silent peers, which is a tenth of the expiration timeout as in Fabric. */
    public Duration expirationCheckInterval() {
        return get(MembershipKeys.ALIVE_EXPIRATION_TIMEOUT).dividedBy(CHECKS_PER_TIMEOUT);
    }

    /** Returns how long a silent peer is remembered. Its old messages are refused for twice as long. */
    public Duration memory() {
        return get(MembershipKeys.ALIVE_EXPIRATION_TIMEOUT).multipliedBy(get(MembershipKeys.MSG_EXPIRATION_FACTOR));
    }

    private static void requireEndpoint(Key<?> key, String value) {
        Endpoint.fault(value).ifPresent(fault -> {
            throw new IllegalArgumentException(
                    key + " is '" + value + "': " + fault + "; it must be like peer0.org1.example.com:7051");
        });
    }
}
