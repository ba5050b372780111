package dev.grapevine.peer.config;

import dev.grapevine.node.config.Settings;
import java.time.Duration;

/**
 * The keys below {@code ledger.verification}.
 *
 * @param enabled whether ledgers are checked in the background
 * @param interval the time between two such checks of a ledger
 * @param mebibytesPerSecond the rate at which a check reads; 0 for no limit
 */
public record VerificationSettings(boolean enabled, Duration interval, int mebibytesPerSecond) {
    /** Checks once a week, at 16 MiB a second. */
    public static VerificationSettings defaults() {
        return new VerificationSettings(true, Duration.ofDays(7), 16);
    }

    static VerificationSettings read(Settings settings) {
        return new VerificationSettings(
                settings.flag("ledger.verification.enabled", true),
                settings.duration("ledger.verification.interval", defaults().interval()),
                settings.number(
                        "ledger.verification.mebibytesPerSecond", defaults().mebibytesPerSecond(), 0));
    }
}
