package dev.grapevine.ledger.privatedata;

import com.google.common.base.Splitter;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.time.Duration;
import java.util.List;

/**
 * How a ledger keeps private data.
 *
 * @param organisation whose collections are kept: that of the node
 * @param retention blocks after which a pushed set goes that no transaction has claimed; up to twice as many pass until it does
 * @param logsPurgedKeys whether the log names a purged key itself, and not only its hash
 * @param pullRetryThreshold how long a Go peer holds a commit for a missing set
 * @param transientBytes the size limit of other peers' pushes in the transient store
 * @param acceptedLosses the collections whose reads omit a set that has been missing for that long, each as {@code CHANNEL/CHAINCODE/COLLECTION}
 */
public record PrivateDataSettings(
        MspId organisation,
        int retention,
        boolean logsPurgedKeys,
        Duration pullRetryThreshold,
        long transientBytes,
        List<String> acceptedLosses,
        OldCopies oldCopies) {

    /** Reads the keys of private data. */
    public static PrivateDataSettings of(MspId organisation, SettingValues values) {
        return new PrivateDataSettings(
                organisation,
                values.get(PrivateDataKeys.TRANSIENTSTORE_MAX_BLOCK_RETENTION),
                values.get(PrivateDataKeys.PURGED_KEY_AUDIT_LOGGING),
                values.get(PrivateDataKeys.PULL_RETRY_THRESHOLD),
                values.get(PrivateDataKeys.TRANSIENTSTORE_MAX_SIZE),
                values.get(PrivateDataKeys.ACCEPT_LOSS),
                OldCopies.NONE);
    }

    /** Settings that keep purged keys out of the log, with the threshold of Fabric's sample configuration. */
    public PrivateDataSettings(MspId organisation, int retention) {
        this(
                organisation,
                retention,
                PrivateDataKeys.PURGED_KEY_AUDIT_LOGGING.defaultValue(),
                PrivateDataKeys.PULL_RETRY_THRESHOLD.defaultValue(),
                PrivateDataKeys.TRANSIENTSTORE_MAX_SIZE.defaultValue(),
                PrivateDataKeys.ACCEPT_LOSS.defaultValue(),
                OldCopies.NONE);
    }

    public PrivateDataSettings with(OldCopies copies) {
        return new PrivateDataSettings(
                organisation, retention, logsPurgedKeys, pullRetryThreshold, transientBytes, acceptedLosses, copies);
    }

    public boolean acceptsEveryLoss(ChannelId channel, Space collection) {
        return covers(acceptedLosses, channel, collection);
    }

    /** Whether the entries of {@code peer.gossip.pvtData.acceptLoss} name a collection. */
    public static boolean covers(List<String> acceptedLosses, ChannelId channel, Space collection) {
        return acceptedLosses.stream()
                .map(entry -> Splitter.on('/').splitToList(entry))
                .anyMatch(parts -> parts.size() == 3
                        && matches(parts.get(0), channel.name())
                        && matches(parts.get(1), collection.namespace().toStringUtf8())
                        && matches(parts.get(2), collection.collection().toStringUtf8()));
    }

    private static boolean matches(String part, String name) {
        return part.equals("*") || part.equals(name);
    }
}
