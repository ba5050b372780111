package dev.grapevine.node.config;

import dev.grapevine.comm.CommConfig;
import dev.grapevine.comm.TransportConfig;
import dev.grapevine.data.WriteRules;
import dev.grapevine.discovery.DiscoveryConfig;
import dev.grapevine.discovery.FailureDetection;
import dev.grapevine.discovery.liveness.LivenessConfig;
import dev.grapevine.gossip.pull.PullConfig;
import dev.grapevine.gossip.push.PushConfig;
import dev.grapevine.node.MemberSettings;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.GoDuration;
import dev.grapevine.proto.settings.ExtensionKeys;
import dev.grapevine.proto.settings.Key;
import dev.grapevine.proto.settings.MembershipKeys;
import dev.grapevine.proto.settings.SettingValues;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Applies a reading to the settings of connections, membership and gossip. */
public record MemberReader(Settings settings) {
    /** @param address is advertised unless {@code peer.gossip.endpoint} is set */
    MemberSettings read(String address) {
        return over(MemberSettings.of(address), () -> address);
    }

    /** Replaces those of the current settings that the reading decides. */
    public MemberSettings over(MemberSettings current) {
        return over(current, () -> Addresses.advertised(settings));
    }

    private MemberSettings over(MemberSettings current, Supplier<String> address) {
        return new MemberSettings(
                new CommConfig(
                        settings.over(current.comm().values()),
                        new TransportConfig(
                                settings.over(current.comm().transport().values()))),
                settings.checked(() -> discovery(current.discovery(), address), current::discovery),
                new PushConfig(settings.over(current.push().values())),
                new PullConfig(settings.over(current.pull().values())),
                settings.checked(() -> writers(current.writers()), current::writers));
    }

    private WriteRules writers(WriteRules current) {
        return settings.changes(ExtensionKeys.SHARED_DATA_WRITERS)
                ? WriteRules.parse(settings.get(ExtensionKeys.SHARED_DATA_WRITERS))
                : current;
    }

    private DiscoveryConfig discovery(DiscoveryConfig current, Supplier<String> address) {
        String endpoint = Addresses.isChanged(settings) || settings.changes(MembershipKeys.ENDPOINT)
                ? Addresses.internal(settings).orElseGet(address)
                : current.endpoint();
        SettingValues values = settings.over(current.values()).with(MembershipKeys.ENDPOINT, endpoint);
        if (settings.changes(MembershipKeys.EXTERNAL_ENDPOINT)) {
            values = values.with(MembershipKeys.EXTERNAL_ENDPOINT, Addresses.external(settings, endpoint));
        }
        if (settings.changes(MembershipKeys.BOOTSTRAP)) {
            values = values.with(MembershipKeys.BOOTSTRAP, List.copyOf(Addresses.bootstrap(settings)));
        }
        return new DiscoveryConfig(withUsableExpiration(values), revision(current), detection(current.detection()));
    }

    /** A Go peer starts with any timeout, also if only the interval of Fabric's sample file was raised. */
    private SettingValues withUsableExpiration(SettingValues values) {
        Key<Duration> key = MembershipKeys.ALIVE_EXPIRATION_TIMEOUT;
        if (values.get(key).compareTo(values.get(MembershipKeys.ALIVE_TIME_INTERVAL)) > 0) {
            return values;
        }
        Duration usable = key.defaultAmong(values);
        settings.tolerate(
                key.name(),
                GoDuration.text(values.get(key)),
                "it must be longer than " + MembershipKeys.ALIVE_TIME_INTERVAL,
                GoDuration.text(usable));
        return values.with(key, usable);
    }

    /** The revision announces whether this peer has Grapevine's extensions, and whether it replicates data. */
    private int revision(DiscoveryConfig current) {
        if (!settings.changes(ExtensionKeys.EXTENSIONS, ExtensionKeys.SHARED_DATA_ENABLED)) {
            return current.revision();
        }
        int revision =
                settings.get(ExtensionKeys.SHARED_DATA_ENABLED) ? Capability.REVISION : Capability.WITHOUT_SHARED_DATA;
        return settings.getOrKeep(ExtensionKeys.EXTENSIONS, current.extensions()) ? revision : 0;
    }

    private FailureDetection detection(FailureDetection current) {
        return new FailureDetection(
                settings.changes(ExtensionKeys.LIVENESS_DETECTOR)
                        ? FailureDetection.Kind.named(settings.get(ExtensionKeys.LIVENESS_DETECTOR))
                        : current.kind(),
                timing(current.swim()),
                settings.changes(ExtensionKeys.LIVENESS_PHI_THRESHOLD)
                        ? settings.get(ExtensionKeys.LIVENESS_PHI_THRESHOLD)
                        : current.phiThreshold());
    }

    private LivenessConfig timing(LivenessConfig current) {
        LivenessConfig preset = settings.changes(ExtensionKeys.LIVENESS_PRESET)
                ? LivenessConfig.preset(settings.get(ExtensionKeys.LIVENESS_PRESET))
                : current;
        LivenessConfig probing = preset.withProbes(
                ExtensionKeys.LIVENESS_PROBE_INTERVAL.name(),
                chosen(ExtensionKeys.LIVENESS_PROBE_INTERVAL).orElse(preset.probeInterval()),
                ExtensionKeys.LIVENESS_PROBE_TIMEOUT.name(),
                chosen(ExtensionKeys.LIVENESS_PROBE_TIMEOUT).orElse(preset.probeTimeout()));
        return chosen(ExtensionKeys.LIVENESS_SUSPICION_TIME)
                .map(time -> probing.withSuspicionTime(ExtensionKeys.LIVENESS_SUSPICION_TIME.name(), time))
                .orElse(probing);
    }

    /** A time that a key has set also holds after a later change of the preset or the interval, as it does in a file. */
    private Optional<Duration> chosen(Key<Duration> key) {
        return settings.changes(key, ExtensionKeys.LIVENESS_PRESET, ExtensionKeys.LIVENESS_PROBE_INTERVAL)
                ? Optional.of(settings.get(key)).filter(time -> !time.isZero())
                : Optional.empty();
    }
}
