package dev.grapevine.ledger.access;

import dev.grapevine.ledger.query.QueryExecution;
import java.util.List;

/**
 * A page of the results of a rich query.
 *
 * @param results with their values in normal form, or projected by the query's {@code fields}
 * @param bookmark where the next page begins; empty if the results have ended
 * @param execution the index that was used, the documents that were read, and the index that would help
 */
public record QueryPage<T>(List<T> results, String bookmark, QueryExecution execution) {
    /** Without the bookmark, which may be private. */
    @Override
    public String toString() {
        return results.size() + " results by " + execution;
    }
}
