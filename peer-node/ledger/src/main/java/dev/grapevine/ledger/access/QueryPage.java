package dev.grapevine.ledger.access;

import dev.grapevine.ledger.query.QueryExecution;
import dev.grapevine.proto.api.PublicApi;
import java.util.List;

/**
 * A page of the results of a rich query.
 *
 * @param results the matches, whose values are in normal form or projected by the query's {@code fields}
 * @param bookmark the start of the next page, or an empty string after the last result
 * @param execution the index that was used, the documents that were read, and the index that would help
 */
@PublicApi
public record QueryPage<T>(List<T> results, String bookmark, QueryExecution execution) {
    /** Omits the bookmark, which may be private. */
    @Override
    public String toString() {
        return results.size() + " results by " + execution;
    }
}
