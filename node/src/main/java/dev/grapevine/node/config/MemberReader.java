package dev.grapevine.node.config;

import dev.grapevine.base.GoDuration;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.data.WriteRules;
import dev.grapevine.discovery.DiscoveryConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the keys of connections, membership and gossip, and corrects the invalid values with which a Go peer starts. */
public final class MemberReader {
    private static final List<Key<?>> KEYS = Stream.of(
                    ConnectionKeys.SECTION, ExtensionKeys.SECTION, MembershipKeys.SECTION, GossipKeys.SECTION)
            .flatMap(section -> section.keys().stream())
            .filter(key -> key.treatment() != Key.Treatment.IGNORED)
            .toList();

    private MemberReader() {}

    /** Reads the keys. The address is advertised unless {@code peer.gossip.endpoint} is set. */
    public static MemberSettings read(Settings settings, String address) {
        String endpoint = Addresses.internal(settings).orElse(address);
        settings.replace(MembershipKeys.EXTERNAL_ENDPOINT, Optional.of(Addresses.external(settings, endpoint)));
        settings.replace(MembershipKeys.BOOTSTRAP, Optional.of(List.copyOf(Addresses.bootstrap(settings))));
        correctExpiration(settings);
        SettingValues values = SettingValues.DEFAULTS.withAll(KEYS, settings).with(MembershipKeys.ENDPOINT, endpoint);
        return new MemberSettings(
                settings.checked(() -> DiscoveryConfig.of(values), MemberSettings.of(address)::discovery),
                settings.checked(
                        () -> WriteRules.parse(values.get(ExtensionKeys.SHARED_DATA_WRITERS)), () -> WriteRules.NONE));
    }

    /** A Go peer starts with any timeout, also if only the interval of Fabric's sample file was raised. */
    private static void correctExpiration(Settings settings) {
        Key<Duration> key = MembershipKeys.ALIVE_EXPIRATION_TIMEOUT;
        if (settings.get(key).compareTo(settings.get(MembershipKeys.ALIVE_TIME_INTERVAL)) <= 0) {
            settings.tolerate(
                    key.name(),
                    GoDuration.text(settings.get(key)),
                    "it must be longer than " + MembershipKeys.ALIVE_TIME_INTERVAL,
                    GoDuration.text(key.defaultAmong(settings)));
            settings.replace(key, Optional.empty());
        }
    }
}
