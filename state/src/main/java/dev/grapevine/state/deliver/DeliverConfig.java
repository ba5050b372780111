package dev.grapevine.state.deliver;

import dev.grapevine.base.Check;
import dev.grapevine.base.GoDuration;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.SettingsView;
import java.time.Duration;
import java.util.List;

/** The settings for pulling blocks from the ordering service. */
public record DeliverConfig(SettingValues values) implements SettingsView {

    /** Checks the values, and throws an {@link IllegalArgumentException} that names an invalid key. */
    public DeliverConfig {
        Duration longest = values.get(DeliveryKeys.RECONNECT_BACKOFF_THRESHOLD);
        Duration shortest = values.get(DeliveryKeys.MINIMAL_RECONNECT_INTERVAL);
        if (longest.compareTo(shortest) < 0) {
            throw Check.wrong(
                    DeliveryKeys.RECONNECT_BACKOFF_THRESHOLD.name(),
                    longest,
                    "at least minimalReconnectInterval (" + GoDuration.text(shortest) + ")");
        }
    }

    /** Returns the entries of {@code peer.deliveryclient.addressOverrides}, which a reading has already loaded. */
    public List<AddressOverride> addressOverrides() {
        List<?> entries = (List<?>) get(DeliveryKeys.ADDRESS_OVERRIDES);
        return entries.stream().map(AddressOverride.class::cast).toList();
    }

    /** Whether a key tells this peer to push blocks to Go peers. The default of {@code blockGossipEnabled} covers only Grapevine peers. */
    public boolean pushesToGoPeers() {
        return values.find(DeliveryKeys.BLOCK_GOSSIP_ENABLED)
                .orElseGet(() -> values.get(DeliveryKeys.DETECT_STATIC_FOLLOWERS));
    }

    /** Returns whether {@code peer.deliveryclient.policy} is {@code cluster}. */
    public boolean comparing() {
        return values.get(DeliveryKeys.POLICY).equals("cluster");
    }
}
