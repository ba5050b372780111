package dev.grapevine.peer.config;

import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.crypto.release.FabricRelease;
import dev.grapevine.node.doctor.Finding;
import java.util.Optional;

/** Asks the operator for the release of Fabric, with the same words at a start, in the doctor and before a takeover. */
public final class UnnamedRelease {
    private UnnamedRelease() {}

    /** Returns the request, unless the values name a release for all channels. */
    public static Optional<Finding> in(SettingValues values) {
        return LedgerSettings.releases(values).usual().isPresent()
                ? Optional.empty()
                : Optional.of(Finding.note(
                        "no release of Fabric is named for the peer, so a channel without its own stops before a transaction on which"
                                + " releases disagree",
                        LedgerKeys.FABRIC_RELEASE.name(),
                        "Set it to the version that 'peer version' prints on the Go peers, or to "
                                + FabricRelease.NEWEST + " if there are none."));
    }
}
