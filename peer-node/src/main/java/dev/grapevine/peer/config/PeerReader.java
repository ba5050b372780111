package dev.grapevine.peer.config;

import dev.grapevine.node.config.Settings;

/** Applies a reading to a peer's settings. A file is applied to the defaults, and single keys to current settings. */
public record PeerReader(Settings settings) {
    public ServiceSettings over(ServiceSettings current) {
        ArchiveStores.check(settings);
        return new ServiceSettings(settings.over(current.values()), new LaunchReader(settings).over(current.launch()));
    }
}
