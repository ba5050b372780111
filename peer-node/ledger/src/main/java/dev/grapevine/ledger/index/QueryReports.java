package dev.grapevine.ledger.index;

import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_QUERIES;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_QUERY_DOCUMENTS_READ;

import dev.grapevine.ledger.query.QueryExecution;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts a channel's queries, and logs once for each kind of query that an index is missing. Such a query is slow, and it is where an index that
 * only the CouchDBs of other peers have would change the order of the results.
 */
final class QueryReports {
    private static final Logger LOG = LoggerFactory.getLogger(QueryReports.class);

    /** Clients can make up any number of kinds. */
    private static final int MAX_LOGGED = 100;

    private static final int LONGEST_LOGGED = 500;

    private record Kind(Space space, String index, String betterIndex, boolean ignoresUseIndex) {}

    private final ChannelId channel;
    private final Meters meters;
    private final Set<Kind> logged = ConcurrentHashMap.newKeySet();

    QueryReports(ChannelId channel, Meters meters) {
        this.channel = channel;
        this.meters = meters;
    }

    /** Counts a query over a chaincode that does not run here. A client can make up any number of such names, so none becomes a label. */
    void countForOtherChaincode(QueryExecution execution) {
        count("_other", execution);
    }

    private void count(String chaincode, QueryExecution execution) {
        String access = execution.access().word();
        LEDGER_QUERIES.in(meters, channel.name(), chaincode, access).increment();
        LEDGER_QUERY_DOCUMENTS_READ
                .in(meters, channel.name(), chaincode, access)
                .add(execution.documentsRead());
    }

    void report(Space space, QueryExecution execution) {
        String chaincode = space.namespace().toStringUtf8();
        count(chaincode, execution);
        String better = execution
                .betterIndex()
                .filter(text -> text.length() <= LONGEST_LOGGED)
                .orElse("");
        boolean needlessScan = execution.access() == QueryExecution.Access.FULL_SCAN && !better.isEmpty();
        if ((needlessScan || execution.ignoresUseIndex())
                && logged.size() < MAX_LOGGED
                && logged.add(new Kind(space, execution.index(), better, execution.ignoresUseIndex()))) {
            LOG.warn(
                    "Query lacks an index: channel={} chaincode={} collection={} used={} use_index_ignored={} suggested={}."
                            + " If other peers have such an index in CouchDB, they return the results in another order;"
                            + " add it to the chaincode package",
                    channel,
                    chaincode,
                    space.collection().toStringUtf8(),
                    execution.index(),
                    execution.ignoresUseIndex(),
                    better);
        }
    }
}
