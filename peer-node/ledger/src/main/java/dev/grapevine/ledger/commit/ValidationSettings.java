package dev.grapevine.ledger.commit;

import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.index.QuerySettings;
import dev.grapevine.ledger.privatedata.OldCopies;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.HistoryMode;
import dev.grapevine.proto.ChannelId;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * How a ledger validates.
 *
 * @param database what the channel's other peers keep their state in
 * @param provider what signatures are checked with
 * @param workers where they are checked: this is most of the work
 * @param privateData how private data is kept; null for not at all
 * @param queries counts only with CouchDB
 * @param trustValidationCodes whether a replaced Go peer's validation codes are used for all of its blocks, and not
 *     only for those that this peer cannot validate
 * @param history whether the key history is written and served
 * @param releases those that the channels' Go peers run
 */
public record ValidationSettings(
        StateDatabase database,
        SignatureProvider provider,
        Executor workers,
        @Nullable PrivateDataSettings privateData,
        QuerySettings queries,
        boolean trustValidationCodes,
        HistoryMode history,
        FabricReleases releases) {
    /** For a ledger that validates a replaced Go peer's blocks again. */
    public ValidationSettings(
            StateDatabase database,
            SignatureProvider provider,
            Executor workers,
            @Nullable PrivateDataSettings privateData,
            QuerySettings queries) {
        this(database, provider, workers, privateData, queries, false, HistoryMode.ENABLED, FabricReleases.NONE);
    }

    /** With Fabric's defaults for queries. */
    public ValidationSettings(
            StateDatabase database,
            SignatureProvider provider,
            Executor workers,
            @Nullable PrivateDataSettings privateData) {
        this(database, provider, workers, privateData, QuerySettings.defaults());
    }

    /** For a ledger without private data. */
    public ValidationSettings(StateDatabase database, SignatureProvider provider, Executor workers) {
        this(database, provider, workers, null);
    }

    /** Has each erasure of purged data also delete these copies. */
    public ValidationSettings with(OldCopies copies) {
        return new ValidationSettings(
                database,
                provider,
                workers,
                privateData == null ? null : privateData.with(copies),
                queries,
                trustValidationCodes,
                history,
                releases);
    }

    public ValidationSettings withHistory(HistoryMode mode) {
        return new ValidationSettings(
                database, provider, workers, privateData, queries, trustValidationCodes, mode, releases);
    }

    public ValidationSettings with(FabricReleases named) {
        return new ValidationSettings(
                database, provider, workers, privateData, queries, trustValidationCodes, history, named);
    }

    /** The rules of a channel's reads, indexes and snapshots. Those of a block's validation are in its {@link RuleHistory}. */
    public FabricRules rules(ChannelId channel) {
        return releases.rules(channel);
    }
}
