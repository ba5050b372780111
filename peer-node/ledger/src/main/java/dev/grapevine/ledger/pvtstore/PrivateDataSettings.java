package dev.grapevine.ledger.pvtstore;

import dev.grapevine.proto.MspId;
import dev.grapevine.proto.settings.PrivateDataKeys;
import java.time.Duration;

/**
 * How a ledger keeps private data.
 *
 * @param organisation whose collections are kept: that of the node
 * @param retention blocks after which a pushed set goes that no transaction has claimed; up to twice as many pass until it does
 * @param logsPurgedKeys whether the log names a purged key itself, and not only its hash
 * @param pullRetryThreshold how long a Go peer holds a commit for a missing set; queries of the set's collection fail for that long
 */
public record PrivateDataSettings(
        MspId organisation, int retention, boolean logsPurgedKeys, Duration pullRetryThreshold) {

    /** Settings that keep purged keys out of the log, with the threshold of Fabric's sample configuration. */
    public PrivateDataSettings(MspId organisation, int retention) {
        this(
                organisation,
                retention,
                PrivateDataKeys.PURGED_KEY_AUDIT_LOGGING.defaultValue(),
                PrivateDataKeys.PULL_RETRY_THRESHOLD.defaultValue());
    }
}
