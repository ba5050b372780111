package dev.grapevine.ledger.pvtstore;

import dev.grapevine.proto.MspId;

/**
 * How a ledger keeps private data.
 *
 * @param organisation whose collections are kept: that of the node
 * @param retention blocks after which a pushed set goes that no transaction has claimed; up to twice as many pass until it does
 * @param logsPurgedKeys whether the log names a purged key itself, and not only its hash
 */
public record PrivateDataSettings(MspId organisation, int retention, boolean logsPurgedKeys) {

    /** Settings that keep purged keys out of the log. */
    public PrivateDataSettings(MspId organisation, int retention) {
        this(organisation, retention, false);
    }
}
