package dev.grapevine.peer.config;

import dev.grapevine.proto.settings.ServiceKeys;
import dev.grapevine.proto.settings.SettingValues;
import java.time.Duration;

/**
 * The settings of the gateway for applications.
 *
 * @param enabled whether there is one ({@code peer.gateway.enabled})
 * @param endorsementTimeout how long one peer may take to run a chaincode ({@code peer.gateway.endorsementTimeout})
 * @param broadcastTimeout how long an ordering node may take to accept a transaction ({@code peer.gateway.broadcastTimeout})
 * @param dialTimeout how long connecting to either may take ({@code peer.gateway.dialTimeout})
 * @param concurrency calls under way at once ({@code peer.limits.concurrency.gatewayService})
 */
public record GatewaySettings(
        boolean enabled,
        Duration endorsementTimeout,
        Duration broadcastTimeout,
        Duration dialTimeout,
        int concurrency) {
    public static GatewaySettings defaults() {
        return of(SettingValues.DEFAULTS);
    }

    static GatewaySettings of(SettingValues values) {
        return new GatewaySettings(
                values.get(ServiceKeys.GATEWAY_ENABLED),
                values.get(ServiceKeys.GATEWAY_ENDORSEMENT_TIMEOUT),
                values.get(ServiceKeys.GATEWAY_BROADCAST_TIMEOUT),
                values.get(ServiceKeys.GATEWAY_DIAL_TIMEOUT),
                values.get(ServiceKeys.CONCURRENCY_GATEWAY_SERVICE));
    }
}
