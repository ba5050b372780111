package dev.grapevine.node.config;

import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.data.WriteRules;
import dev.grapevine.discovery.DiscoveryConfig;
import java.util.List;

/** The keys of a member without channels, with the failure detector and the write policies that follow from them. */
public record MemberSettings(DiscoveryConfig discovery, WriteRules writers) {
    /** Throws an {@link IllegalArgumentException} that names an invalid key. */
    public static MemberSettings of(SettingValues values) {
        return new MemberSettings(
                DiscoveryConfig.of(values), WriteRules.parse(values.get(ExtensionKeys.SHARED_DATA_WRITERS)));
    }

    /**
     * Returns the defaults.
     *
     * @param endpoint the {@code host:port} at which the member's own organisation reaches it
     * @param bootstrap the addresses of members to dial at startup
     */
    public static MemberSettings of(String endpoint, String... bootstrap) {
        return of(SettingValues.DEFAULTS
                .with(MembershipKeys.ENDPOINT, endpoint)
                .with(MembershipKeys.BOOTSTRAP, List.of(bootstrap)));
    }

    public SettingValues values() {
        return discovery.values();
    }
}
